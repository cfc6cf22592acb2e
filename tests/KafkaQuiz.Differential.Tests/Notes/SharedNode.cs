namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>A node for the tests of a class, each of which uses topics of its own.</summary>
public sealed class SharedNode(KafkaTools tools) : IAsyncLifetime
{
    internal OwnNode Node { get; } = new(tools);

    /// <summary>The node writes down every second, not every minute, how far each log is flushed.</summary>
    public async ValueTask InitializeAsync() => await Node.StartAsync("log.flush.offset.checkpoint.interval.ms=1000");

    public ValueTask DisposeAsync() => Node.DisposeAsync();
}
