using System.Diagnostics;
using KafkaQuiz.Console;

namespace KafkaQuiz.Cli.Tests.Cluster;

/// <summary>What `cluster start` says when nothing more fits into its memory.</summary>
public sealed class FullMemoryTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_full_memory_is_told_with_the_option_that_raises_it()
    {
        using var process = Process.Start(CliProgram.Start("cluster", "start", "--brokers", "1", "--memory", "1", "--lang", "en"))!;
        try
        {
            var servers = (await process.StandardOutput.ReadLineAsync(Cancel))!;
            using var output = new StringWriter();
            await using var console = new ConsoleSession(ConsoleCluster.AsTyped(servers));
            var sent = KafkaConsole.RunAsync(
                $"kafka-producer-perf-test.sh --bootstrap-server {servers} --topic full --num-records 300 --record-size 10000 --throughput -1", console, new ConsoleStreams(output, output), Cancel);
            Assert.Equal(
                "The memory limit of 1 MiB is reached and new data is rejected, which producers report as \"Policy violation\". Delete a topic or lower its retention. To start with more, use --memory, such as --memory 2.",
                await process.StandardError.ReadLineAsync(Cancel));
            await sent;
            // Hundreds of records were refused; it is told once.
            await process.StandardInput.WriteAsync("quit\n");
            Assert.Equal("", await process.StandardError.ReadToEndAsync(Cancel));
        }
        finally
        {
            if (!process.HasExited) process.Kill();
        }
    }
}
