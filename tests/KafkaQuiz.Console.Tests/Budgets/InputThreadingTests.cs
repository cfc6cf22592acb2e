using System.Threading.Channels;
using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Tests.Budgets;

/// <summary>Pipes have no lock. A command that read one on another thread could leave its writer waiting for ever.</summary>
public sealed class InputThreadingTests
{
    [Theory]
    [InlineData("cat")]
    [InlineData("sed s/a/b/")]
    [InlineData("grep a")]
    [InlineData("sort")]
    [InlineData("uniq")]
    [InlineData("tail -n +1")]
    [InlineData("wc -l")]
    [InlineData("awk '{print $1}'")]
    [InlineData("diff - /dev/null")]
    public async Task A_command_that_waited_for_input_reads_it_on_the_command_loop(string line)
    {
        var cluster = ConsoleCluster.Through("none:1", (_, _) => throw new IOException("This test has no cluster."));
        await using var session = new ConsoleSession(cluster);
        var input = new SlowInput(lines: 3);

        await KafkaConsole.RunAsync(line, session, new(TextWriter.Null, TextWriter.Null, input), TestContext.Current.CancellationToken);

        Assert.Equal([true, true, true], input.WasReadOnLoop);
    }

    /// <summary>Makes its reader wait for every line.</summary>
    private sealed class SlowInput(int lines) : ChannelReader<string>
    {
        private bool _hasLine;

        public List<bool> WasReadOnLoop { get; } = [];

        public override async ValueTask<bool> WaitToReadAsync(CancellationToken cancellationToken = default)
        {
            await Task.Yield();
            _hasLine = WasReadOnLoop.Count < lines;
            return _hasLine;
        }

        public override bool TryRead(out string item)
        {
            item = "a";
            if (!_hasLine) return false;
            _hasLine = false;
            WasReadOnLoop.Add(SynchronizationContext.Current is CommandProcess);
            return true;
        }
    }
}
