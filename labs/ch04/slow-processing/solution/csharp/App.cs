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
            MaxPollIntervalMs = 6000,
            SessionTimeoutMs = 6000,
            HeartbeatIntervalMs = 1000,
        };
        using var consumer = new ConsumerBuilder<string, byte[]>(consumerConfig).Build();
        consumer.Subscribe(Lab.Input);

        var backlog = new Queue<ConsumeResult<string, byte[]>>();
        while (true)
        {
            var record = backlog.Count > 0 ? backlog.Dequeue() : consumer.Consume();
            var work = Task.Run(() => producer.ProduceAsync(Lab.Output, Lab.Process(Order.Parse(record.Message.Value))));
            if (!work.Wait(1000))
            {
                consumer.Pause(consumer.Assignment);
                while (!work.IsCompleted)
                {
                    if (consumer.Consume(200) is { } next) backlog.Enqueue(next);
                }
                consumer.Resume(consumer.Assignment);
            }
            await work;
            consumer.Commit(record);
        }
    }
}
