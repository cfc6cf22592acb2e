using System.Text.RegularExpressions;
using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Bench.Tests;

/// <summary>The commands in the labs' pages, tasks and hints, as a learner sees them.</summary>
public sealed partial class PrintedCommandsTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_printed_command_has_the_options_that_its_tool_requires()
    {
        await using var bench = await Workbench.StartAsync(new WorkbenchOptions { Brokers = 3 }, Cancel);
        var commands = ShippedCourse.Loaded.Content!.Labs
            .Where(lab => lab.Kind == LabKind.Standard)
            .SelectMany(definition => Commands(definition.For(1)))
            .Distinct()
            .ToList();

        var failures = new List<string>();
        foreach (string command in commands)
        {
            var output = new StringWriter();
            var writer = TextWriter.Synchronized(output);
            int code = await KafkaConsole.RunAsync(Shortened(command), bench.Terminal.Session, new ConsoleStreams(writer, writer), Cancel);
            // Nobody has done the labs, so their topics, groups and files are missing.
            if (code != 0 && !MissingState().IsMatch(output.ToString()))
                failures.Add($"{command}: {output.ToString().Split('\n')[0]}");
        }

        Assert.InRange(commands.Count, 100, int.MaxValue);
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    /// <summary>Leaves out commands with a blank to fill in, and those that start a server from a file that the learner writes.</summary>
    private static IEnumerable<string> Commands(Lab lab) => lab.Tasks
        .SelectMany(task => task.Hints.Select(hint => hint.Say).Append(task.Ask).Append(task.Shows!))
        .Concat(lab.Answers.Select(answer => answer.Ask))
        .Append(lab.Page)
        .SelectMany(text => new[] { text.Ko, text.En })
        .SelectMany(text => Command().Matches(PrintedServers.AddAddress(text).Replace("\\\n", "", StringComparison.Ordinal)))
        .Select(match => Address().Replace(match.Value.Trim(), "--bootstrap-server localhost:9092"))
        .Where(command => !NotRunnable().IsMatch(command));

    /// <summary>A consumer would wait for records, and a performance test would write megabytes.</summary>
    private static string Shortened(string command) =>
        command.StartsWith("kafka-console-consumer", StringComparison.Ordinal)
            ? Timeout().Replace(command, "") + " --timeout-ms 1"
            : RecordCount().Replace(command, "--num-records 1");

    [GeneratedRegex(@"\bkafka-[a-z-]+\.sh [-a-z][^`|&\n]*")]
    private static partial Regex Command();

    [GeneratedRegex(@"--bootstrap-server \S+")]
    private static partial Regex Address();

    [GeneratedRegex("…|--help|^kafka-(storage|server-)")]
    private static partial Regex NotRunnable();

    [GeneratedRegex(@" --timeout-ms \d+")]
    private static partial Regex Timeout();

    [GeneratedRegex(@"--num-records \d+")]
    private static partial Regex RecordCount();

    [GeneratedRegex(
        "does not exist|doesn't exist|already exists|not found|Could not match|NoSuchFile|UnknownTopic", RegexOptions.IgnoreCase)]
    private static partial Regex MissingState();
}
