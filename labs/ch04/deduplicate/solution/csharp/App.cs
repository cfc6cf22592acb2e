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
        using var consumer = new ConsumerBuilder<string, byte[]>(consumerConfig).Build();
        consumer.Subscribe(Lab.Input);

        var seen = ReadProcessedIds();
        while (true)
        {
            var record = consumer.Consume();
            var order = Order.Parse(record.Message.Value);
            if (seen.Add(order.Id)) await producer.ProduceAsync(Lab.Output, Lab.Process(order));
            consumer.Commit(record);
        }
    }

    static HashSet<int> ReadProcessedIds()
    {
        var config = new ConsumerConfig(Lab.Connection()) { GroupId = "restore", EnableAutoCommit = false, EnablePartitionEof = true };
        using var reader = new ConsumerBuilder<string, byte[]>(config).Build();
        reader.Assign(new TopicPartitionOffset(Lab.Output, 0, Offset.Beginning));
        var ids = new HashSet<int>();
        while (reader.Consume() is { IsPartitionEOF: false } record)
            ids.Add(Order.Parse(record.Message.Value).Id);
        return ids;
    }
}
