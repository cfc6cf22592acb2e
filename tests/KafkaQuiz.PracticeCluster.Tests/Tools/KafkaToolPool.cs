using System.Collections.Concurrent;
using KafkaQuiz.Practice.Tests.Tools;
using KafkaQuiz.TestKit;

[assembly: AssemblyFixture(typeof(KafkaToolPool))]

namespace KafkaQuiz.Practice.Tests.Tools;

/// <summary>Reuses JVMs for Kafka's tools, because starting one takes far more CPU time than a command does.</summary>
public sealed class KafkaToolPool : IAsyncDisposable
{
    private readonly ConcurrentStack<KafkaTools> _idle = new();

    public async Task<ToolRun> RunAsync(IReadOnlyList<string> words, string? input)
    {
        var tools = _idle.TryPop(out var idle) ? idle : new KafkaTools();
        try
        {
            var run = await tools.RunAsync(words, input).WaitAsync(TestContext.Current.CancellationToken);
            _idle.Push(tools);
            return run;
        }
        catch
        {
            // The tool may still be running.
            await tools.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        while (_idle.TryPop(out var tools)) await tools.DisposeAsync();
    }
}
