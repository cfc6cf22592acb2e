using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.Replays.LocalKafka;

namespace KafkaQuiz.EndToEnd.Durability;

/// <summary>The server and the Kafka that it tells what learners do die without a warning.</summary>
public sealed class EventKillsTests
{
    [Fact]
    [Trait("Category", "External")]
    public async Task Every_submission_reaches_Kafka_in_its_order_though_server_and_broker_are_killed()
    {
        var cancel = TestContext.Current.CancellationToken;
        var home = KafkaHome.Find(out var reason);
        Assert.SkipWhen(home is null, $"Needs a real broker that can be killed: {reason}");
        await using var kafka = await LocalCluster.StartAsync(home!, 1, cancel);
        using var folder = new TemporaryFolder();
        var environment = new Dictionary<string, string> { ["KAFKAQUIZ_EVENTS"] = kafka.BootstrapServers };
        int port = ServerProcess.FreePort();
        var attempts = new List<string>();

        await using var first = await ServerProcess.StartAsync(folder.Path, cancel, port, environment);
        using var learner = await AccountHolder.SignUpAsync(first.Address, cancel);
        await TakeAsync(learner, attempts, cancel);
        await first.KillAsync();

        await using var second = await ServerProcess.StartAsync(folder.Path, cancel, port, environment);
        await TakeAsync(learner, attempts, cancel);
        await kafka.SignalAsync(1, "KILL", cancel);
        // The learner notices nothing.
        await TakeAsync(learner, attempts, cancel);
        await kafka.RestartAsync(1, cancel);
        await TakeAsync(learner, attempts, cancel);

        Assert.Equal(attempts, Read(kafka.BootstrapServers, attempts.Count, cancel));
    }

    private static async Task TakeAsync(AccountHolder learner, List<string> attempts, CancellationToken cancel)
    {
        for (int i = 0; i < 4; i++) attempts.Add(await learner.TakeQuizAsync(4, cancel));
    }

    /// <summary>The attempts that were told, each the first time that it was: what comes again has the same id.</summary>
    private static List<string> Read(string servers, int count, CancellationToken cancel)
    {
        var config = new ConsumerConfig { BootstrapServers = servers, GroupId = "reader", EnableAutoCommit = false };
        using var consumer = new ConsumerBuilder<string, string>(config).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();
        consumer.Assign(new TopicPartitionOffset("kafkaquiz.events", 0, Offset.Beginning));
        var began = TimeProvider.System.GetTimestamp();
        var known = new HashSet<string>(StringComparer.Ordinal);
        var attempts = new List<string>();
        while (attempts.Count < count)
        {
            cancel.ThrowIfCancellationRequested();
            Assert.True(TimeProvider.System.GetElapsedTime(began) < Patience.Limit, $"Only {attempts.Count} of {count} submissions came.");
            if (Next(consumer) is not { } text) continue;
            var told = JsonSerializer.Deserialize<JsonElement>(text);
            if (told.GetProperty("type").GetString() == "io.kafkaquiz.attempt.submitted.v1" && known.Add(told.GetProperty("id").GetString()!))
                attempts.Add(told.GetProperty("data").GetProperty("attempt").GetString()!);
        }

        return attempts;
    }

    private static string? Next(IConsumer<string, string> consumer)
    {
        try
        {
            return consumer.Consume(TimeSpan.FromSeconds(1))?.Message.Value;
        }
        catch (ConsumeException)
        {
            // The topic is not there before its first event.
            return null;
        }
    }
}
