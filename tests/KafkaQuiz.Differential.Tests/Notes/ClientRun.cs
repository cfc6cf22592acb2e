using System.Globalization;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>One run of <c>Notes/Java/ClientClaims.java</c>, which the tests of a class share, and the node that it wrote to.</summary>
public sealed class ClientRun(KafkaTools tools) : IAsyncLifetime
{
    private string[] _lines = [];

    internal OwnNode Node { get; } = new(tools);

    /// <summary>What the program last printed under a name.</summary>
    internal string this[string name] =>
        _lines.LastOrDefault(line => line.StartsWith(name + "=", StringComparison.Ordinal))?[(name.Length + 1)..]
        ?? throw new InvalidOperationException($"The program did not get to '{name}':\n{string.Join('\n', _lines.Distinct())}");

    public async ValueTask InitializeAsync()
    {
        await Node.StartAsync(
            "auto.create.topics.enable=false", "group.consumer.min.heartbeat.interval.ms=100", "group.consumer.heartbeat.interval.ms=100",
            "group.consumer.assignment.interval.ms=0", "group.share.min.heartbeat.interval.ms=100", "group.share.heartbeat.interval.ms=100",
            "share.coordinator.state.topic.num.partitions=1", "share.coordinator.state.topic.replication.factor=1",
            "share.coordinator.state.topic.min.isr=1", "group.consumer.max.session.timeout.ms=3600000",
            "group.consumer.session.timeout.ms=3600000");
        string seconds = (Patience.Limit * 0.9).TotalSeconds.ToString("0", CultureInfo.InvariantCulture);
        _lines = await JavaProgram.RunAsync(CourseNotes.Program("ClientClaims"), [], Node.BootstrapServers, seconds);
    }

    public ValueTask DisposeAsync() => Node.DisposeAsync();
}
