using Confluent.Kafka;

static class App
{
    static void Main()
    {
        using var producer = new ProducerBuilder<string, string>(new ProducerConfig(Lab.Connection())).Build();

        var consumerConfig = new ConsumerConfig(Lab.Connection())
        {
            GroupId = Lab.Group,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        using var consumer = new ConsumerBuilder<string, string>(consumerConfig).Build();
        consumer.Subscribe(Lab.Input);

        while (true)
        {
            var record = consumer.Consume();
            Console.WriteLine($"{record.Message.Key} {record.Message.Value}");
            // 할 일: 결과를 Lab.Output에 쓰고 커밋하세요. / To do: write the results to Lab.Output, and commit.
        }
    }
}
