using Confluent.Kafka;

static class App
{
    static async Task Main()
    {
        var producerConfig = new ProducerConfig(Lab.Connection()) { EnableIdempotence = true };
        using var producer = new ProducerBuilder<string, byte[]>(producerConfig).Build();

        var consumerConfig = new ConsumerConfig(Lab.Connection())
        {
            GroupId = Lab.Group,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        var processed = new Dictionary<TopicPartition, long>();
        using var consumer = new ConsumerBuilder<string, byte[]>(consumerConfig)
            .SetPartitionsRevokedHandler((member, _) => Commit(member, processed))
            .Build();
        consumer.Subscribe(Lab.Input);

        var committedAt = DateTime.UtcNow;
        while (true)
        {
            if (consumer.Consume(200) is { } record)
            {
                var order = Order.Parse(record.Message.Value);
                await producer.ProduceAsync(Lab.Output, Lab.Process(order));
                processed[record.TopicPartition] = record.Offset + 1;
            }
            if (DateTime.UtcNow - committedAt > TimeSpan.FromSeconds(4))
            {
                Commit(consumer, processed);
                committedAt = DateTime.UtcNow;
            }
        }
    }

    static void Commit(IConsumer<string, byte[]> consumer, Dictionary<TopicPartition, long> processed)
    {
        if (processed.Count == 0) return;
        consumer.Commit(processed.Select(entry => new TopicPartitionOffset(entry.Key, entry.Value)));
        processed.Clear();
    }
}
