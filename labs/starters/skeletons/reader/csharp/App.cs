using Confluent.Kafka;

static class App
{
    static void Main()
    {
        var consumerConfig = new ConsumerConfig(Lab.Connection()) { GroupId = Lab.Group };
        using var consumer = new ConsumerBuilder<string, string>(consumerConfig).Build();
        // 할 일: Lab.Input 토픽을 실습 설명대로 읽으세요. / To do: read Lab.Input as the lab describes.
        consumer.Close();
    }
}
