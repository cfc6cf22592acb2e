using Confluent.Kafka;

static class App
{
    static void Main()
    {
        using var producer = new ProducerBuilder<string, string>(new ProducerConfig(Lab.Connection())).Build();
        // 할 일: 레코드를 Lab.Output에 보내세요. / To do: send the records to Lab.Output.
        producer.Flush();
    }
}
