using Confluent.Kafka;

static class App
{
    static void Main()
    {
        var producerConfig = new ProducerConfig(Lab.Connection()) { EnableIdempotence = true };
        using var producer = new ProducerBuilder<string, byte[]>(producerConfig).Build();

        foreach (var order in Lab.Orders())
        {
            producer.Produce(Lab.Output, Lab.Process(order), report =>
            {
                if (report.Error.IsError) Console.Error.WriteLine($"Order {order.Id} failed: {report.Error}");
            });
        }
    }
}
