using Confluent.Kafka;

static class App
{
    static void Main()
    {
        var producerConfig = new ProducerConfig(Lab.Connection()) { TransactionalId = "billing-1" };
        using var producer = new ProducerBuilder<string, byte[]>(producerConfig).Build();

        var consumerConfig = new ConsumerConfig(Lab.Connection())
        {
            GroupId = Lab.Group,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
            IsolationLevel = IsolationLevel.ReadCommitted,
        };
        using var consumer = new ConsumerBuilder<string, byte[]>(consumerConfig).Build();
        consumer.Subscribe(Lab.Input);

        var timeout = TimeSpan.FromSeconds(30);
        producer.InitTransactions(timeout);
        while (true)
        {
            var record = consumer.Consume();
            var order = Order.Parse(record.Message.Value);
            producer.BeginTransaction();
            producer.Produce(Lab.Output, Lab.Process(order));
            try
            {
                var next = new TopicPartitionOffset(record.TopicPartition, record.Offset + 1);
                producer.SendOffsetsToTransaction([next], consumer.ConsumerGroupMetadata, timeout);
                producer.CommitTransaction(timeout);
            }
            catch (KafkaTxnRequiresAbortException)
            {
                producer.AbortTransaction(timeout);
                consumer.Seek(record.TopicPartitionOffset);
            }
        }
    }
}
