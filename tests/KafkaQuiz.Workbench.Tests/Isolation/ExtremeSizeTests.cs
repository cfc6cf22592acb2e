using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using KafkaQuiz.Console;
using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Workbench.Tests.Isolation;

/// <summary>One learner's largest commands, beside another learner. KAFKAQUIZ_FUZZ_SEED draws other sizes.</summary>
public sealed class ExtremeSizeTests
{
    private const long HeapLimit = 256 * 1024 * 1024;
    private const string PerfTest = $"kafka-producer-perf-test.sh {ExtremeCommands.Server} --topic t --num-records 1000000 --throughput -1";

    /// <summary>The CPU time after which the learner presses Ctrl+C, so that a command gets as far on a busy machine.</summary>
    private static readonly TimeSpan WorkBeforeInterrupt = TimeSpan.FromMilliseconds(400);

    /// <summary>The same in real time, for commands that wait.</summary>
    private static readonly TimeSpan WaitBeforeInterrupt = TimeSpan.FromSeconds(5);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task Every_command_stops_when_asked_and_fits_a_small_heap_while_another_lab_works()
    {
        if (GC.GetGCMemoryInfo().TotalAvailableMemoryBytes > HeapLimit)
        {
            await RunUnderHeapLimitAsync(nameof(Every_command_stops_when_asked_and_fits_a_small_heap_while_another_lab_works));
            return;
        }

        var host = new ConsoleHost(HeapLimit, cores: 1);
        var failures = new ConcurrentQueue<CommandFailure>();
        host.CommandFailed += failures.Enqueue;
        await using var other = await LabEnvironment.StartAsync(new() { Budget = new() { Host = host } }, Cancel);
        await RunAsync(other, ExtremeCommands.Setup, Cancel);

        int seed = int.Parse(Environment.GetEnvironmentVariable("KAFKAQUIZ_FUZZ_SEED") ?? "1", CultureInfo.InvariantCulture);
        foreach (string line in new ExtremeCommands(new Random(seed)).Generate())
        {
            var budget = new ConsoleBudget { Host = host, Owner = line };
            await using var bench = await LabEnvironment.StartAsync(new() { Budget = budget }, Cancel);
            Assert.Equal(0, (await RunAsync(bench, ExtremeCommands.Setup, Cancel)).Code);

            using var interrupt = new CancellationTokenSource(WaitBeforeInterrupt);
            var enoughWork = Environment.CpuUsage.TotalTime + WorkBeforeInterrupt;
            var running = RunAsync(bench, line, interrupt.Token);
            Assert.Equal((0, "orders\n"), await RunAsync(other, $"kafka-topics {ExtremeCommands.Server} --list", Cancel));
            await Patience.UntilAsync(() => running.IsCompleted || Environment.CpuUsage.TotalTime > enoughWork, line);
            await interrupt.CancelAsync();
            var (code, output) = await running;

            TestContext.Current.TestOutputHelper!.WriteLine($"{code}: {line}: {output[..Math.Min(output.Length, 100)]}");
            Assert.True(budget.MemoryUsed == 0, $"{line} still holds {budget.MemoryUsed} bytes");
            Assert.Null(bench.Machine.LastFault);
        }

        // The host hears of a command that was abandoned, ran out of heap or threw.
        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }

    [Theory]
    [InlineData("--record-size 2000000", "RecordTooLargeException: The message is 2000088 bytes when serialized which is larger than 1048576")]
    [InlineData("--record-size 400000000 --command-property max.request.size=2000000000", "with the buffer.memory configuration")]
    [InlineData("--record-size 2000000000", "java.lang.OutOfMemoryError: Java heap space")]
    [InlineData("--record-size 9 --command-property batch.size=1000000000", "Attempt to allocate 1000000000 bytes, but there is a hard limit")]
    [InlineData("--record-size 9 --command-property batch.size=3000000000", "Not a number of type INT")]
    [InlineData("--record-size 30000000 --command-property max.request.size=2000000000", "memory limit of 64 MiB")]
    public async Task An_oversized_performance_test_ends_with_the_reason(string options, string reason)
    {
        await using var bench = await LabEnvironment.StartAsync(new() { Language = ConsoleLanguage.English }, Cancel);

        var (code, output) = await RunAsync(bench, $"{PerfTest} {options}", Cancel);

        // Where only its records fail, the tool exits with 0, as Kafka's does.
        Assert.True(code != 0 || output.Contains("Further records that failed", StringComparison.Ordinal), output);
        Assert.Contains(reason, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_that_fills_the_shared_memory_leaves_room_for_a_small_one()
    {
        var options = new LabEnvironmentOptions { Shared = new(3_000_000) { Reserve = 1_000_000 } };
        await using var large = await LabEnvironment.StartAsync(options, Cancel);
        await using var small = await LabEnvironment.StartAsync(options, Cancel);
        string write = $"kafka-producer-perf-test {ExtremeCommands.Server} --topic t --record-size 100000 --throughput -1 --num-records";
        string create = $"kafka-topics {ExtremeCommands.Server} --create --topic wide --partitions";

        Assert.Contains("3000000 bytes together", (await RunAsync(large, $"{write} 40", Cancel)).Output, StringComparison.Ordinal);
        Assert.Contains("no memory for so many", (await RunAsync(large, $"{create} 5000", Cancel)).Output, StringComparison.Ordinal);

        Assert.Contains("5 records sent", (await RunAsync(small, $"{write} 5", Cancel)).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await RunAsync(small, $"{create} 100", Cancel)).Code);
    }

    private static async Task<(int Code, string Output)> RunAsync(LabEnvironment bench, string line, CancellationToken interrupt)
    {
        using var output = new StringWriter();
        int code = await KafkaConsole.RunAsync(line, bench.Terminal.Session, new ConsoleStreams(output, output), interrupt);
        return (code, output.ToString());
    }

    /// <summary>A heap limit applies to a whole process, so the test runs itself in another.</summary>
    private static async Task RunUnderHeapLimitAsync(string test)
    {
        var start = new ProcessStartInfo("dotnet", [typeof(ExtremeSizeTests).Assembly.Location, "-method", $"*.{test}", "-noColor"])
        {
            Environment = { ["DOTNET_GCHeapHardLimit"] = HeapLimit.ToString("X", CultureInfo.InvariantCulture) },
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        using var kill = Cancel.Register(process.Kill);
        string output = await process.StandardOutput.ReadToEndAsync(Cancel);
        await process.WaitForExitAsync(Cancel);
        Assert.True(process.ExitCode == 0 && output.Contains("Total: 1,", StringComparison.Ordinal), output);
    }
}
