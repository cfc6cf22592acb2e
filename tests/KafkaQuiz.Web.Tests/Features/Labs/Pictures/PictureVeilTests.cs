using System.Net;
using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Labs.Pictures.Snapshots;

namespace KafkaQuiz.Web.Tests.Features.Labs.Pictures;

/// <summary>The picture never reveals what a task asks the learner to find.</summary>
[Trait("Category", "Slow")]
public sealed class PictureVeilTests(TestSite site) : IClassFixture<TestSite>
{
    /// <summary>For each fact that the picture can show, a cluster whose answer depends on a number, 1 or 2.</summary>
    private static readonly Dictionary<string, Func<int, ClusterSnapshot>> Drawn = new(StringComparer.Ordinal)
    {
        ["cluster-id"] = n => Cluster(Partition()) with { ClusterId = $"id-{n}" },
        ["brokers"] = n => n == 1 ? Cluster(Partition()) : Cluster(Partition(4, replicas: [4, 1, 2])).WithNode(Node(4)),
        ["active-controller"] = n => Cluster(Partition()) with { Controller = n },
        ["voters"] = WithObserver,
        ["observers"] = WithObserver,
        ["partitions"] = n => Cluster([.. Enumerable.Repeat(Partition(), n)]).WithCommit(1, partition: n - 1),
        // Also where the leader is the only replica in sync, or the only one.
        ["partition-leader"] = n => Cluster(Partition(n, replicas: [n, 3 - n, 3]), Partition(n, isr: [n]), Partition(n, replicas: [n])),
        ["preferred-leader"] = n => Cluster(Partition(n, replicas: [n, 3 - n, 3])),
        ["in-sync-replicas"] = n => Cluster(Partition(isr: n == 1 ? [1, 2, 3] : [1, 3])),
        // Which partition a record went to, after a group has read it.
        ["end-offset"] = n => Cluster(Partition(end: n - 1), Partition(end: 2 - n)).WithCommit(1, partition: 2 - n),
        ["earliest-offset"] = n => Cluster(Partition(start: n)),
        ["committed-offset"] = n => Cluster(Partition()).WithCommit(n),
        ["group-lag"] = n => Cluster(Partition()).WithCommit(n),
        ["offset-at"] = n => Cluster(Partition()).WithCommit(n),
    };

    private static readonly string[] InRecords = ["producer-id", "log-size", "bytes-per-record", "growth-rate", "offset-at", "end-offset"];

    private static readonly string[] NeverDrawn =
        ["quorum-epoch", "coordinator", "topic-id", "leader-epoch", "topic-config", "broker-config", "feature-level", "log-dir"];

    public static TheoryData<string> DrawnFacts => [.. Drawn.Keys];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Every_fact_that_a_lab_can_ask_for_is_considered() =>
        Assert.Equal(Fact.Names.Order(StringComparer.Ordinal), Drawn.Keys.Union(InRecords).Union(NeverDrawn).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(DrawnFacts))]
    public async Task Clusters_that_differ_in_the_answer_give_the_same_page_and_no_sentence(string fact)
    {
        var (first, second) = (Drawn[fact](1), Drawn[fact](2));
        Assert.NotEqual(await RenderAsync(first), await RenderAsync(second));
        Assert.Equal(await RenderAsync(first, fact), await RenderAsync(second, fact));

        var veil = Veil(fact);
        Assert.True(veil.HidesSomething);
        Assert.Null(ChangeExplanation.Between(veil.Apply(first), veil.Apply(second)));
        Assert.Null(ChangeExplanation.Between(veil.Apply(second), veil.Apply(first)));
    }

    [Theory]
    [MemberData(nameof(DrawnFacts))]
    public void Clusters_that_differ_in_the_answer_are_the_same_in_the_API(string fact)
    {
        var (first, second) = (Drawn[fact](1), Drawn[fact](2));

        Assert.NotEqual(Serialize(first), Serialize(second));
        Assert.Equal(Serialize(first, fact), Serialize(second, fact));
        Assert.DoesNotMatch($@"[:,\[]{PracticePicture.Asked}\b", Serialize(first, fact));
    }

    [Fact]
    public void The_API_gives_no_leader_epoch_while_a_task_asks_for_it()
    {
        var cluster = Cluster(Partition() with { LeaderEpoch = 7 });

        Assert.Contains("\"LeaderEpoch\":7,", Serialize(cluster), StringComparison.Ordinal);
        Assert.Contains("\"LeaderEpoch\":-1,", Serialize(cluster, "leader-epoch"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_API_lists_no_commits_from_which_an_asked_lag_could_be_computed()
    {
        var work = await PracticeSession.StartAsync(site, "reset-to-timestamp");
        await work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic notes");
        await work.RunAsync(
            "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --group readers --topic notes --reset-offsets --to-earliest --execute");

        var cluster = await site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!.Bench.ClusterAsync();
        Assert.NotEmpty(Assert.Single((await cluster!.LookAsync()).Groups).Offsets);
        var shown = Assert.Single((await work.LookAsync()).GetProperty("cluster").GetProperty("groups").EnumerateArray());
        Assert.Empty(shown.GetProperty("offsets").EnumerateArray());
    }

    [Theory]
    [InlineData("partition-leader")]
    [InlineData("in-sync-replicas")]
    [InlineData("earliest-offset")]
    public async Task The_length_of_each_replicas_log_is_hidden_with_what_it_would_give_away(string fact)
    {
        var first = Cluster(Partition() with { ReplicaEnds = [7, 5, 7] });
        var second = Cluster(Partition() with { ReplicaEnds = [7, 7, 5] });
        Assert.NotEqual(await RenderAsync(first), await RenderAsync(second));
        Assert.Equal(await RenderAsync(first, fact), await RenderAsync(second, fact));
    }

    [Fact]
    public async Task Hidden_leaders_are_question_marks_with_a_reason_until_they_are_uncovered()
    {
        var work = await PracticeSession.StartAsync(site, "lose-a-leader");
        var page = work.Browser.Page;
        Assert.Equal(6, page.QuerySelectorAll(".picture-partition .picture-replica.asked").Length);
        Assert.Contains("가렸습니다: 리더", page.QuerySelector(".picture-hint")!.TextContent, StringComparison.Ordinal);
        Assert.Empty(page.QuerySelectorAll(".diagram-log:not(.asked), .diagram-replica.leader, .picture-partition .leader"));
        Assert.NotEmpty(page.QuerySelectorAll(".diagram-log.asked"));
        // The lab's setup writes records without a key.
        Assert.StartsWith("오프셋 29, 키 없음", page.QuerySelectorAll("a.picture-record")[^1].GetAttribute("title"), StringComparison.Ordinal);

        site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!.Asked = new HashSet<string>();
        var picture = await site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!.LookAsync();
        Assert.Empty(picture.Drawing!.Hidden);
        Assert.Equal(18, picture.Drawing.ReplicaRecords!.Count);
    }

    [Fact]
    public async Task The_lab_on_metrics_shows_no_partition_in_the_drawing_its_table_or_the_API()
    {
        var work = await PracticeSession.StartAsync(site, "read-the-alerts");
        var page = work.Browser.Page;

        Assert.Equal(3, page.QuerySelectorAll("#picture [data-node]").Length);
        Assert.Empty(page.QuerySelectorAll(".picture-partition, .diagram-replica, .picture-table tbody tr"));

        // The client whose write was rejected would mark the topic of the second alert.
        Assert.All(page.QuerySelectorAll(".picture-client"), client => Assert.Equal("kafkaquiz", client.TextContent));
        Assert.DoesNotMatch("(리더|복제본) [0-9]", page.QuerySelector(".picture-table")!.TextContent);
        var topics = (await work.LookAsync()).GetProperty("cluster").GetProperty("topics").EnumerateArray().ToList();
        Assert.NotEmpty(topics);
        Assert.All(topics, topic => Assert.Empty(topic.GetProperty("partitions").EnumerateArray()));
    }

    [Fact]
    public async Task Epochs_coordinators_and_topic_ids_are_not_drawn()
    {
        Assert.Equal(await RenderAsync(With(1)), await RenderAsync(With(2)));

        static ClusterSnapshot With(int n)
        {
            var cluster = Cluster(Partition() with { LeaderEpoch = n }).WithCommit(1);
            return cluster with
            {
                ControllerEpoch = n,
                Topics = [cluster.Topics[0] with { Id = $"id-{n}" }, new("__consumer_offsets", "id", true, [Partition(n)])],
                Groups = [cluster.Groups[0] with { Coordinator = n }],
            };
        }
    }

    [Fact]
    public void Records_are_hidden_while_a_fact_that_they_show_is_asked_for()
    {
        Assert.All(InRecords, fact => Assert.True(Veil(fact).HidesRecords, fact));
        Assert.All(NeverDrawn, fact => Assert.False(Veil(fact).HidesRecords, fact));
    }

    [Fact]
    public void Records_are_hidden_in_every_lab_with_a_secret_in_its_setup_and_in_incidents_and_programming_labs()
    {
        var labs = TestSite.RealCourse.Labs.Select(definition => definition.For(1))
            .Where(lab => lab.Incident is not null || lab.Program is not null || lab.Setup.Any(step => step.HoldsSecret))
            .ToList();
        Assert.NotEmpty(labs);
        Assert.All(labs, lab => Assert.True(new PictureVeil(OpenFacts.Of(lab, LabMemory.Empty)).HidesRecords, lab.Definition.Id));
    }

    [Theory]
    [InlineData("who-is-who")]
    [InlineData("grow-partitions")]
    [InlineData("manual-commit")]
    [InlineData("reset-to-timestamp")]
    [InlineData("share-the-load")]
    [InlineData("clean-up")]
    [InlineData("measure-growth")]
    public async Task A_lab_whose_answer_is_in_its_records_neither_draws_nor_serves_them(string lab)
    {
        var work = await PracticeSession.StartAsync(site, lab);
        var page = work.Browser.Page;
        string topic = page.QuerySelector(".picture-topic-name code")!.TextContent;
        Assert.Empty(page.QuerySelectorAll("a.picture-record, .picture-record:not(.plain), .picture-record:not(:empty)"));
        Assert.Empty(page.QuerySelectorAll("a.diagram-record, .diagram-record:not(.plain), .diagram-record:not(:empty)"));

        await work.Browser.OpenAsync(RecordEndpoint.Address(work.Path, topic, 0, 0));
        Assert.Equal(HttpStatusCode.NotFound, work.Browser.Status);
    }

    [Fact]
    public async Task An_open_page_is_sent_what_an_answer_uncovers()
    {
        var work = await PracticeSession.StartAsync(site, "manual-commit");
        var bench = site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!;
        var stream = site.Services.GetRequiredService<PracticeStream>();
        await using var pictures = stream.PicturesAsync(bench, work.Path, null, site.Services, Cancel).GetAsyncEnumerator(Cancel);
        Assert.True(await pictures.MoveNextAsync());
        Assert.DoesNotContain("/record?", pictures.Current.Data, StringComparison.Ordinal);

        bench.Asked = new HashSet<string>();
        Assert.True(await pictures.MoveNextAsync().AsTask().WaitAsync(Patience.Limit, Cancel));
        Assert.Contains("/record?", pictures.Current.Data, StringComparison.Ordinal);
    }

    private static ClusterSnapshot WithObserver(int n) =>
        Cluster(Partition()).WithNode(Node(4) with { Roles = n == 1 ? NodeRoles.Combined : NodeRoles.Broker, IsVoter = n == 1 })
            .WithNode(Node(5) with { Roles = n == 1 ? NodeRoles.Controller : default, IsVoter = n == 1 });

    private static PictureVeil Veil(params string[] asked) => new(asked.ToHashSet(StringComparer.Ordinal));

    private static string Serialize(ClusterSnapshot cluster, params string[] asked) =>
        JsonSerializer.Serialize(ClusterJson.Of(Veil(asked).Apply(cluster)));

    private Task<string> RenderAsync(ClusterSnapshot cluster, params string[] asked)
    {
        string servers = string.Join(',', cluster.Nodes.Select(node => $"localhost:{node.Id}"));
        var picture = new PracticePicture(PracticePicture.Without(cluster, asked.ToHashSet(StringComparer.Ordinal)), servers, [], null)
        {
            Drawing = new(Veil(asked).Apply(cluster)),
        };
        return Fragment.RenderAsync(site.Services, PicturePanel.Of(picture, "/lab", live: true));
    }
}
