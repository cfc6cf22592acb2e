using KafkaQuiz.Basics;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>What the banks say of a single node's settings file, tried on such a node: it is formatted, started, asked, and started again.</summary>
[Collection(nameof(OwnNodes))]
public sealed class NodeTests(KafkaTools tools)
{
    private const string Settings = "config/node.properties";

    /// <summary>What makes the node of the test what it is. <see cref="SettingTests"/> lets Kafka read such lines.</summary>
    private static readonly string[] OfTheTest = ["process.roles", "node.id", "listeners", "advertised.listeners", "controller.quorum.bootstrap.servers"];

    [NeedsKafka]
    public async Task Lines_that_a_bank_puts_into_a_nodes_file_are_in_force_after_a_restart()
    {
        var node = new SingleNode(tools.Folder);
        var before = await InForceAsync(node);
        var rounds = Rounds();
        Assert.NotEmpty(rounds);
        foreach (var round in rounds)
        {
            var lines = round.ToDictionary(line => line.Key, line => line.Key == "log.dirs" ? string.Join(',', line.Value.Split(',').Select(folder => node.Data + folder)) : line.Value);
            var after = await InForceAsync(node, lines.Select(line => $"{line.Key}={line.Value}"));
            Assert.All(lines, line =>
            {
                Assert.StartsWith($"{line.Value} sensitive=false synonyms={{STATIC_BROKER_CONFIG:{line.Key}={line.Value}", after[line.Key], StringComparison.Ordinal);
                Assert.NotEqual(before[line.Key], after[line.Key]);
            });
        }
    }

    [NeedsKafka]
    public async Task A_cluster_keeps_its_smallest_ISR_whatever_the_file_says_later()
    {
        var node = new SingleNode(tools.Folder);
        await InForceAsync(node);
        var after = await InForceAsync(node, "min.insync.replicas=2");
        MessageTests.AssertQuoted("5.4/changed-the-file-in-vain", "STATIC_BROKER_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}", after["min.insync.replicas"]);
        Assert.StartsWith("1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1,", after["min.insync.replicas"], StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task What_a_question_quotes_of_a_node_is_what_it_says()
    {
        var node = new SingleNode(tools.Folder);
        node.Write(Settings, "node.id=2");
        Quoted(await StartAsync(), "No readable meta.properties files found.", "6.2/not-formatted", "7.2/forgot-to-format");
        await FormatAsync();
        Quoted(await FormatAsync("4L6g3nShT-eMCtK--X86sw"), "Invalid cluster.id in:", "6.2/cluster-id-differs", "8.5/changed-cluster-id");
        node.Write(Settings, "node.id=5");
        Quoted(await StartAsync(), "Stored node id 2 doesn't match previous node id 5 in", "7.2/moved-disk");
        node.Write(Settings, "node.id=3");
        Quoted(await StartAsync(), "Stored node id 2 doesn't match previous node id 3 in", "8.3/exited-with-reason");

        // The consumer is there first, and goes on asking for a node until there is one.
        node.Write(Settings, "node.id=2");
        await tools.StartAsync("consumer", ["kafka-console-consumer", "--bootstrap-server", node.Servers, "--topic", "menu", "--group", "readers"]);
        await tools.StartAsync("node", ["kafka-server-start", Settings], "INVALID_REPLICATION_FACTOR");
        var refused = await tools.RunAsync(["kafka-topics", "--bootstrap-server", node.Servers, "--create", "--topic", "cars", "--replication-factor", "2"]);
        await tools.EndAsync("consumer");
        Quoted(
            await tools.EndAsync("node"),
            "Auto topic creation failed for __consumer_offsets with error 'INVALID_REPLICATION_FACTOR': Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 1 broker(s) are registered",
            "7.8/groups-on-one-broker");
        Quoted(
            refused,
            "Error while executing topic command : Unable to replicate the partition 2 time(s): The target replication factor of 2 cannot be reached because only 1 broker(s) are registered",
            "6.3/two-replicas-one-broker");

        Task<ToolRun> StartAsync() => tools.RunAsync(["kafka-server-start", Settings]);

        static void Quoted(ToolRun run, string message, params string[] questions) => Assert.All(questions, question => MessageTests.AssertQuoted(question, message, run.Output + run.Errors));
    }

    /// <summary>Lines of all banks for a node's file, in as few files as they fit into without contradicting one another.</summary>
    private static List<Dictionary<string, string>> Rounds()
    {
        var rounds = new List<Dictionary<string, string>>();
        foreach (var question in CourseBanks.Questions.OfType<ConfigQuestion>().Where(question => CourseBanks.ScopeOf(question) == "broker"))
        {
            foreach (var answer in ((ConfigVariant)question.Vary(0)).Answers)
            {
                var lines = JavaProperties.Load(answer).Where(line => !OfTheTest.Contains(line.Key)).ToList();
                if (lines.Count == 0)
                    continue;
                var round = rounds.FirstOrDefault(other => lines.All(line => !other.TryGetValue(line.Key, out var there) || there == line.Value));
                if (round is null)
                    rounds.Add(round = []);
                foreach (var (key, value) in lines)
                    round[key] = value;
            }
        }
        return rounds;
    }

    /// <summary>Formats what is not formatted yet.</summary>
    private Task<ToolRun> FormatAsync(string cluster = "MkU3OEVBNTcwNTJENDM2Qg") => tools.RunAsync(["kafka-storage", "format", "--standalone", "--ignore-formatted", "-t", cluster, "-c", Settings]);

    /// <summary>Starts the node with further lines in its file, and ends it. Gives the value in force of each setting, with where it comes from, as the node prints it.</summary>
    private async Task<Dictionary<string, string>> InForceAsync(SingleNode node, params IEnumerable<string> lines)
    {
        node.Write(Settings, lines);
        await FormatAsync();
        await tools.StartAsync("node", ["kafka-server-start", Settings]);
        var described = await tools.RunAsync(["kafka-configs", "--bootstrap-server", node.Servers, "--describe", "--broker", "1", "--all"]);
        var run = await tools.EndAsync("node");
        Assert.True(described.Code == 0, $"{described.Output}{described.Errors}\nThe node: {run.Errors}");
        return described.Output.Split('\n').Where(line => line.StartsWith("  ", StringComparison.Ordinal)).Select(line => line.Trim().Split('=', 2)).ToDictionary(line => line[0], line => line[1]);
    }
}
