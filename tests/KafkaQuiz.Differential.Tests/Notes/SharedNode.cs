using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>A node for the tests of a class, each of which uses topics of its own.</summary>
public sealed class SharedNode(KafkaTools tools) : IAsyncLifetime
{
    internal OwnNode Node { get; } = new(tools);

    public async ValueTask InitializeAsync() => await Node.StartAsync();

    public ValueTask DisposeAsync() => Node.DisposeAsync();
}
