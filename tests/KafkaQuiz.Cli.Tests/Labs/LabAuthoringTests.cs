using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Cli.Tests.Labs;

/// <summary>What an author or a learner with a machine of their own runs: lab new, lint, test, try, check.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LabAuthoringTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("kafkaquiz-authoring-").FullName;

    private string? _proxy;

    public LabAuthoringTests()
    {
        Directory.CreateDirectory(Path.Combine(_root, "questions"));
        Directory.CreateDirectory(Path.Combine(_root, "labs"));
        File.Copy(Path.Combine(CliProgram.Repository, "questions", "course.yaml"), Path.Combine(_root, "questions", "course.yaml"));
        // The course names labs that it requires, begins with or ends chapters with; this one has none.
        var course = Path.Combine(_root, "questions", "course.yaml");
        var text = File.ReadAllText(course).Replace("first-lab:", "# first-lab:", StringComparison.Ordinal);
        var labs = text.IndexOf("  labs:", StringComparison.Ordinal);
        File.WriteAllText(course, text.Remove(labs, text.IndexOf("\nchapters:", labs, StringComparison.Ordinal) - labs));
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task A_new_lab_lints_and_replays_as_it_stands()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "share-work", "--section", "4.2")).Code);
        var lint = await RunAsync("lab", "lint");
        Assert.True(lint.Code == 0, lint.Output);
        var test = await RunAsync("lab", "test", "share-work", "--cluster", "practice", "--json", "--strict");
        Assert.True(test.Code == 0, test.Output);
        Assert.Contains("\"solutionAccepted\": true", test.Output, StringComparison.Ordinal);
        Assert.Contains("\"passesWithoutPage\": true", test.Output, StringComparison.Ordinal);
        Assert.Contains("\"cluster\": \"practice\"", test.Output, StringComparison.Ordinal);
        Assert.Contains("\"task\": \"topic\"", test.Output, StringComparison.Ordinal);
        Assert.Matches("\"lower-partitions-[0-9a-f]{4}\",\\s+\"outcome\": \"caught\"", test.Output);
        Assert.Contains("\"counts\":{\"right\":1,\"rightAccepted\":1,\"wrong\":3,\"wrongRejected\":3}", string.Concat(test.Output.Where(c => !char.IsWhiteSpace(c))), StringComparison.Ordinal);
        Assert.Equal(2, (await RunAsync("lab", "new", "share-work", "--section", "4.2")).Code);
        Assert.Equal(2, (await RunAsync("lab", "new", "Share_Work", "--section", "4.2")).Code);
        Assert.Equal(2, (await RunAsync("lab", "new", "other", "--section", "4.99")).Code);
    }

    [Fact]
    public async Task The_test_prints_scores_and_fails_if_a_task_that_was_left_out_earns_points()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "two-steps", "--section", "4.2")).Code);
        string file = Path.Combine(_root, "labs", "ch04", "two-steps", "lab.yaml");
        string scaffold = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);
        const string Tasks = """
            tasks:
              - { id: one, points: 2, ask: { ko: 만드세요., en: Create it. }, check: { topic-exists: { topic: "{topic}" } } }
              - id: two
                points: 2
                ask: { ko: 둘 더 만드세요., en: Create two more. }
                check: { all: [ { topic-exists: { topic: "{topic}-a" } }, { topic-exists: { topic: "{topic}-b" } } ] }
            solution:
              - create-topic: { topic: "{topic}-a" }
              - create-topic: { topic: "{topic}" }
              - create-topic: { topic: "{topic}-b" }
            wrong:
              - { name: only-one, does: [ { create-topic: { topic: "{topic}" } } ], fails: two }
              - { name: half, does: [ { create-topic: { topic: "{topic}-a" } } ], fails: [ one, two ] }
              - { name: other, does: [ { create-topic: { topic: "{topic}-c" } } ], fails: [ one, two ] }
            """;
        string head = scaffold[..scaffold.IndexOf("\ntasks:", StringComparison.Ordinal)];
        await File.WriteAllTextAsync(file, $"{head}\n{Tasks}\n", TestContext.Current.CancellationToken);

        var test = await RunAsync("lab", "test", "two-steps", "--cluster", "practice");

        Assert.True(test.Code == 1, test.Output);
        Assert.Contains("'two' 단계를 건너뛰어도 1/2점을 받습니다.", test.Output, StringComparison.Ordinal);
        Assert.Contains("이 작업을 건너뜀 [3/4 (75%)]", test.Output, StringComparison.Ordinal);
        Assert.Contains("잘못된 시도의 최고 점수: 2/4 (50%), two-steps/only-one", test.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("my-lab", false, 0, "경고")]
    [InlineData("my-lab", true, 1, "오류")]
    [InlineData("capacity", false, 1, "오류")]
    public async Task Trivial_answers_are_an_error_in_the_course_and_a_warning_elsewhere(string id, bool strict, int code, string kind)
    {
        Assert.Equal(0, (await RunAsync("lab", "new", id, "--section", "4.2")).Code);
        string file = Path.Combine(_root, "labs", "ch04", id, "lab.yaml");
        string scaffold = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);
        const string Tasks = """
            answers: [ { id: count, kind: number, ask: { ko: 몇 개인가요?, en: How many? } } ]
            tasks:
              - { id: one, points: 4, ask: { ko: 만드세요., en: Create it. }, check: { topic-exists: { topic: "{topic}" } } }
              - { id: two, points: 1, ask: { ko: 답하세요., en: Answer. }, check: { answer-number: { answer: count, equals: 1 } } }
            solution: [ { create-topic: { topic: "{topic}" } }, { answer: { answer: count, value: "1" } } ]
            wrong:
              - { name: two, does: [ { answer: { answer: count, value: "2" } } ], fails: two }
              - { name: three, does: [ { answer: { answer: count, value: "3" } } ], fails: two }
              - { name: four, does: [ { answer: { answer: count, value: "4" } } ], fails: two }
            """;
        string head = scaffold[..scaffold.IndexOf("\ntasks:", StringComparison.Ordinal)];
        await File.WriteAllTextAsync(file, $"{head}\n{Tasks}\n", TestContext.Current.CancellationToken);

        string option = strict ? "--strict" : "--no-mutants";
        var test = await RunAsync("lab", "test", id, "--cluster", "practice", "--attempt", "untouched", option);

        Assert.True(test.Code == code, test.Output);
        Assert.Contains($"{id}: {kind}: 실습을 하지 않고 답만 채워도 점수가 1/5 (20%)입니다", test.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_test_fails_for_a_score_below_or_above_its_range()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "ranges", "--section", "4.2")).Code);
        string file = Path.Combine(_root, "labs", "ch04", "ranges", "lab.yaml");
        string yaml = (await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken))
            .Replace("[30, 50]", "[10, 39]", StringComparison.Ordinal)
            .Replace("[0, 20]", "[1, 20]", StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, yaml, TestContext.Current.CancellationToken);

        var test = await RunAsync("lab", "test", "ranges", "--cluster", "practice", "--no-mutants");

        Assert.True(test.Code == 1, test.Output);
        Assert.Contains("one-too-few: 받아야 할 점수는 10–39%인데 실제 점수는 0.4/1 (40%)", test.Output, StringComparison.Ordinal);
        Assert.Contains("similar-name: 받아야 할 점수는 1–20%인데 실제 점수는 0/1 (0%)", test.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_test_writes_each_status_line_once_in_both_languages()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "read-me", "--section", "4.2")).Code);
        string file = Path.Combine(_root, "lines.md");

        var refused = await RunAsync("lab", "test", "read-me", "--status-lines", Path.Combine(_root, "missing", "lines.md"));
        var test = await RunAsync("lab", "test", "read-me", "--cluster", "practice", "--no-mutants", "--status-lines", file);

        Assert.Equal((2, 0), (refused.Code, test.Code));
        string[] lines = await File.ReadAllLinesAsync(file, TestContext.Current.CancellationToken);
        Assert.Contains(lines, line => line.StartsWith("- Expected: ", StringComparison.Ordinal));
        Assert.Contains(lines, line => line.EndsWith("야 합니다.", StringComparison.Ordinal));
        string[] observed = [.. lines.Where(line => line.StartsWith("- Observed", StringComparison.Ordinal))];
        Assert.NotEmpty(observed);
        Assert.Distinct(observed);
    }

    [Fact]
    public async Task A_lab_is_tried_by_hand_and_ticks_after_each_line()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "share-work", "--section", "4.2")).Code);
        var first = await RunAsync(["lab", "try", "share-work"], "quit\n");
        Assert.Equal(1, first.Code);
        var topic = System.Text.RegularExpressions.Regex.Match(first.Output, "orders-[0-9a-z]{4}").Value;
        var tried = await RunAsync(["lab", "try", "share-work"], string.Concat(Enumerable.Range(3, 4).Select(n => $"kafka-topics.sh --create --topic {topic} --partitions {n} --bootstrap-server localhost:9092\nkafka-topics.sh --delete --topic {topic} --bootstrap-server localhost:9092\n")) + "quit\n");
        Assert.Contains("[ ] topic", tried.Output, StringComparison.Ordinal);
        Assert.Contains($"Created topic {topic}.", tried.Output, StringComparison.Ordinal);
        Assert.Contains("[x] topic", tried.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_of_ones_own_is_checked_without_a_server()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "share-work", "--section", "4.2")).Code);
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions(), TestContext.Current.CancellationToken);
        var servers = await bench.ServersAsync([]);
        var open = await RunAsync("lab", "check", "share-work", "--bootstrap-server", servers!);
        Assert.Equal(1, open.Code);
        Assert.Contains("[ ]", open.Output, StringComparison.Ordinal);
        // A port that is taken, and at which nobody listens.
        using var silent = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        silent.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var nowhere = await RunAsync("lab", "check", "share-work", "--bootstrap-server", $"{silent.LocalEndPoint}");
        Assert.Equal(2, nowhere.Code);
        Assert.Contains($"{silent.LocalEndPoint}", nowhere.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_token_never_leaves_unencrypted()
    {
        Assert.Equal(0, (await RunAsync("lab", "new", "share-work", "--section", "4.2")).Code);
        // Whatever the command sends goes through a proxy of the test's own, so that nothing leaves even where the guard fails.
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        _proxy = $"http://{proxy.LocalEndpoint}";
        var (code, output) = await RunAsync("lab", "check", "share-work", "--server", "http://kafka.example.com");
        Assert.Equal(2, code);
        Assert.Contains("https", output, StringComparison.Ordinal);
        Assert.False(proxy.Pending());
    }

    private Task<(int Code, string Output)> RunAsync(params string[] args) => RunAsync(args, "");

    private async Task<(int Code, string Output)> RunAsync(string[] args, string input)
    {
        var start = CliProgram.Start(args);
        start.Environment["KAFKAQUIZ_ROOT"] = _root;
        start.Environment["KAFKAQUIZ_TOKEN"] = "kq_test";
        if (_proxy is not null) start.Environment["http_proxy"] = _proxy;
        return await CliProgram.RunAsync(start, input);
    }
}
