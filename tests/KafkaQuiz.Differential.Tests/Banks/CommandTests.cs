using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Notes;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>Commands that learners are told to write work on a real Kafka.</summary>
[Collection(nameof(CourseBanks))]
public sealed class CommandTests(ClusterPair clusters, KafkaTools tools)
{
    /// <summary>
    /// The commands that each note teaches. Other runnable examples only make an idea visible, and depend on the cluster that their note
    /// prepares. <c>NoteCommandTests</c> compares the output of them all on a practice cluster.
    /// </summary>
    private static readonly Dictionary<string, string> Taught = new()
    {
        ["1.4"] = "--create|console-producer|console-consumer(?!.*--group)",
        ["3.1"] = "console-producer",
        ["3.2"] = "topics",
        ["3.3"] = "--alter",
        ["4.3"] = "consumer-groups",
        ["4.5"] = "consumer-groups",
        ["5.2"] = "storage",
        ["5.3"] = "log-dirs",
        ["5.5"] = "leader-election",
        ["5.7"] = "leader-election",
        ["6.2"] = "storage|server-start",
        ["6.3"] = "--create|console-producer",
        ["6.4"] = "--delete",
        ["7.1"] = "server-start",
        ["7.2"] = "storage",
        ["7.5"] = "metadata-quorum",
        ["7.7"] = "configs",
        ["7.9"] = "storage|metadata-quorum",
    };

    [NeedsKafka]
    public async Task Every_command_that_a_bank_calls_right_does_what_it_says()
    {
        var servers = await CourseBanks.ServersAsync(clusters);
        var (run, others) = (0, 0);
        var faults = new List<string>();
        foreach (var question in CourseBanks.Questions.OfType<CommandQuestion>())
        {
            foreach (var text in CourseBanks.RightTexts(question))
            {
                // Commands of the operating system (docker, systemctl, fio) are not Kafka's.
                if (ToolLine.Read(text) is not { } line)
                {
                    others++;
                    continue;
                }
                run++;
                if (await FaultAsync(line, servers) is { } fault)
                    faults.Add($"{question.Id}: {text}\n{fault}");
            }
        }
        TestContext.Current.TestOutputHelper!.WriteLine($"{run} commands of Kafka's tools were run, {others} others left out.");
        Assert.True(faults.Count == 0, $"{faults.Count} of {run} commands do not do what they say:\n{string.Join("\n\n", faults)}");
        Assert.True(run > 100, $"Only {run} commands were found.");
    }

    [NeedsKafka]
    public async Task Every_Kafka_command_in_a_note_does_what_it_says()
    {
        var servers = await CourseBanks.ServersAsync(clusters);
        var commands = CourseNotes.Blocks("bash")
            .SelectMany(block => Commands(block.Code).Select(text => (block.Section, Text: text))).Distinct()
            .Where(command => Taught.TryGetValue(command.Section, out string? pattern) && Regex.IsMatch(command.Text, pattern))
            .ToList();
        Assert.Equal(Taught.Keys, commands.Select(command => command.Section).Distinct());
        var run = 0;
        var faults = new List<string>();
        foreach (var (section, text) in commands)
        {
            if (ToolLine.Read(text) is not { } line)
            {
                faults.Add($"Note {section}: {text}\nThis cannot be read as a command.");
                continue;
            }
            run++;
            if (await FaultAsync(line, servers) is { } fault)
                faults.Add($"Note {section}: {text}\n{fault}");
        }
        Assert.True(faults.Count == 0, $"{faults.Count} of {run} commands do not do what they say:\n{string.Join("\n\n", faults)}");
        Assert.True(run > 20, $"Only {run} commands were found.");
    }

    /// <summary>The commands of a note's block, each on one line, with values in place of its placeholders.</summary>
    private static string[] Commands(string block)
    {
        string text = block.Replace("\\\n", "", StringComparison.Ordinal);
        text = Regex.Replace(text, @"ID=\$\((.*)\)", "$1");
        text = Regex.Replace(text, @"(?<=-t )\S+", "MkU3OEVBNTcwNTJENDM2Qg");
        text = Regex.Replace(text, @"(?<=:9093:)\$ID_(\d)", "${1}kU3OEVBNTcwNTJENDM2Qg");

        // The proofs end a consumer themselves, and -daemon is an option of the start script, not of the class that runs here.
        text = Regex.Replace(text, @" --max-messages \d+| -daemon", "");
        return text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>What is wrong with a command; null where it did what it says.</summary>
    private async Task<string?> FaultAsync(ToolLine line, string servers)
    {
        var command = line.Meaning;
        if (CommandProof.Of(command) is not { } proof)
            return "CommandProof has nothing yet that would show whether such a command worked.";
        servers = WriteFiles(line) ?? servers;
        foreach (var before in proof.Before)
        {
            var prepared = await RunAsync(before);
            if (prepared.Code != 0)
                return $"What has to come before it failed: {CommandProof.Line(before, command)}\n{prepared.Output}{prepared.Errors}";
            await MetadataBarrier.PassAsync(clusters);
        }
        if (proof.Beside is not null)
            await tools.StartAsync("beside", Words(proof.Beside), CommandProof.LastRecord);
        var run = proof.GoesOn
            ? await tools.StartAsync("command", line.At(servers))
            : await tools.RunAsync(line.At(servers), CommandProof.Line(proof.Input ?? "", command), proof.Until);
        await MetadataBarrier.PassAsync(clusters);
        var expected = CommandProof.Expression(proof.Shows, command);
        var shown = proof.After is null ? run : await RunAsync(proof.After);
        // Groups and a node that has just started take a moment of their own.
        for (int again = 0; again < 50 && proof.After is not null && !IsShown(); again++)
            shown = await RunAsync(proof.After);
        if (proof.Beside is not null)
            await tools.EndAsync("beside");
        if (proof.GoesOn)
            run = await tools.EndAsync("command");
        if (proof.Undo is not null)
            await RunAsync(proof.Undo);

        if (run.Code != (proof.GoesOn || proof.Until is not null ? 130 : 0))
            return $"It ended with {run.Code}:\n{run.Output}{run.Errors}";
        return IsShown() ? null : $"/{expected}/ is not in this:\n{shown.Output}{shown.Errors}";

        bool IsShown() => Regex.IsMatch(shown.Output, expected, RegexOptions.Multiline);

        string[] Words(string template) => ToolLine.Read(CommandProof.Line(template, command))!.At(servers);

        Task<ToolRun> RunAsync(string template) => tools.RunAsync(Words(template), template.StartsWith("kafka-console-producer", StringComparison.Ordinal) ? CommandProof.Records : null);
    }

    /// <summary>Writes the settings files that a command names. One that formats or starts a node gets a node of its own: then this gives where that will serve.</summary>
    private string? WriteFiles(ToolLine line)
    {
        var isLocal = line.Meaning.Tool is "kafka-storage" or "kafka-server-start";
        var isController = line.Meaning.Tool == "kafka-server-start" || line.Meaning.Options.ContainsKey("--standalone")
            || line.Meaning.Options.ContainsKey("--initial-controllers");
        var node = new SingleNode(tools.Folder);
        foreach (var file in CommandProof.Files(line.Meaning))
        {
            if (isLocal && !isController)
                node.WriteBroker(file);
            else if (isLocal)
                node.Write(file);
            else
                File.WriteAllText(Path.Combine(tools.Folder, file), "");
        }
        return isLocal ? node.Servers : null;
    }
}
