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

        while (true)
        {
            var record = consumer.Consume();
            var order = Order.Parse(record.Message.Value);
            await producer.ProduceAsync(Lab.Output, Lab.Process(order));
            consumer.Commit(record);
        }
    }
}
