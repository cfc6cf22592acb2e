using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.LocalKafka;

/// <summary>The Compose files that learners start: a grader sees their brokers, and the commands on the labs' pages work on them.</summary>
public sealed partial class ComposeFileTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Every_container_that_a_page_names_is_started_by_it_or_in_the_file_that_it_downloads()
    {
        var named = (
            from lab in ShippedCourse.Loaded.Content!.Labs
            from page in new[] { lab.PageTemplate.Ko, lab.PageTemplate.En }
            from Capture container in NamedContainer().Matches(page).SelectMany(match => match.Groups["name"].Captures)
            where !page.Contains($" --name {container.Value} ", StringComparison.Ordinal)
            select (lab.Id, Chapter: DownloadedChapter().Match(page).Groups[1].Value, Container: container.Value)).ToList();

        Assert.NotEmpty(named);
        Assert.All(named, use => Assert.Contains(
            $"container_name: {use.Container}\n", ComposeProject.ReadFile(use.Chapter), StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task The_broker_of_chapter_6_is_reached_on_KAFKA_PORT_from_the_host_and_inside_its_container()
    {
        await using var project = await ComposeProject.StartAsync("ch06", "KAFKA_PORT");
        Assert.Equal(1, await SeenAsync(project.Servers, 1));

        await AssertRoundTripAsync(project, ToolPrefix(Page("cli-roundtrip")));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task The_host_reaches_each_node_of_chapter_8_and_the_commands_of_a_page_work_while_one_is_stopped()
    {
        await using var project = await ComposeProject.StartAsync("ch08", "KAFKA_PORT_1", "KAFKA_PORT_2", "KAFKA_PORT_3");
        Assert.Equal(3, await SeenAsync(project.Servers, 3));
        string page = PrintedServers.Fill(Page("controller-failover"), project.Servers);
        string prefix = ToolPrefix(page);
        await AssertRoundTripAsync(project, prefix);

        await project.RunAsync(Command(page, "docker compose stop"));

        // The command fails until the two other nodes have elected a leader.
        await project.RunUntilAsync(prefix + Command(page, "kafka-metadata-quorum.sh") + " | grep -E 'LeaderId:.*[23]'");
    }

    private static string Page(string lab) => ShippedCourse.Loaded.Content!.Lab(lab)!.PageTemplate.En;

    /// <summary>The first command on a page that begins with the given words.</summary>
    private static string Command(string page, string start) =>
        page.Split('`', '\n').First(text => text.StartsWith(start, StringComparison.Ordinal));

    /// <summary>What the page says to put before a tool, without the terminal that a test does not have.</summary>
    private static string ToolPrefix(string page) => Command(page, "docker exec").Replace(" -it ", " -i ", StringComparison.Ordinal);

    /// <summary>With three partitions, a consumer has to reach every broker of a cluster of three.</summary>
    private static async Task AssertRoundTripAsync(ComposeProject project, string prefix)
    {
        string options = $"--bootstrap-server {project.Servers} --topic greetings";
        await project.RunAsync($"{prefix}kafka-topics.sh {options} --create --partitions 3");
        await project.RunAsync($"echo hello | {prefix}kafka-console-producer.sh {options}");
        string read = await project.RunAsync($"{prefix}kafka-console-consumer.sh {options} --from-beginning --max-messages 1");
        Assert.Contains("hello", read, StringComparison.Ordinal);
    }

    /// <summary>Brokers that a grader sees and reaches at the addresses that they advertise.</summary>
    private static async Task<int> SeenAsync(string servers, int brokers)
    {
        var began = TimeProvider.System.GetTimestamp();
        for (var reached = 0; ; await Task.Delay(TimeSpan.FromMilliseconds(500), Cancel))
        {
            try
            {
                await using var connection = await ClusterConnection.OpenAsync(new ClusterTarget(ClusterTarget.ParseBootstrap(servers, out _)!), new EgressPolicy(), TimeProvider.System, Cancel);
                var needs = new EvidenceNeeds();
                needs.NeedListeners();
                var evidence = await connection.CollectAsync(needs, null, null, Cancel);
                reached = evidence.Listeners?.Value?.Listeners.Count(listener => listener.Name == "HOST" && listener.ClusterId is not null) ?? 0;
            }
            catch (NotGradableException)
            {
                // Not up yet.
            }
            if (reached == brokers || TimeProvider.System.GetElapsedTime(began) > Patience.Limit) return reached;
        }
    }

    [GeneratedRegex(@"docker (exec -it|compose st(op|art))( (?<name>kafka[\w-]*))+")]
    private static partial Regex NamedContainer();

    [GeneratedRegex(@"/labs/compose/(\w+)\.yaml")]
    private static partial Regex DownloadedChapter();
}
