using System.Diagnostics;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>
/// <c>./test</c> in a checkout of one test project, with a script in place of <c>dotnet</c> that reports prepared results.
/// KAFKAQUIZ_TEST_BASH names a folder with another bash, such as the 3.2 of macOS.
/// </summary>
[Trait("Category", "Slow")]
public sealed class TestScriptTests : IDisposable
{
    private const string Project = "KafkaQuiz.Web.Tests";

    /// <summary>
    /// It reports run-1.xml, or run-2.xml on PostgreSQL. It notes its arguments and its database, and runs the file
    /// <c>during</c> if there is one, which stands for a hanging test.
    /// </summary>
    private const string Runner = """
        #!/bin/sh
        case "$1" in *TestReport.dll) shift; PATH=${PATH#*:} exec dotnet "$REPORT" "$@" ;; esac
        echo "${KAFKAQUIZ_TEST_DATABASE:-sqlite} $*" >>calls
        case "$*" in */first/*) report=run-1.xml ;; *) report=run-2.xml ;; esac
        [ ! -f during ] || . ./during
        while [ "$1" != -result-xml ]; do shift; done
        cp "$report" "$2" && ! grep -q 'result="Fail"' "$report"
        """;

    /// <summary>Variables that a script under test must not inherit.</summary>
    internal static readonly string[] SettingsOfThisRun =
        ["KAFKAQUIZ_TEST_DATABASE", "KAFKAQUIZ_TEST_SEED", "KAFKAQUIZ_TEST_INSTALLED", "KAFKAQUIZ_TEST_UNTIL", "KAFKA_HOME", "CI"];

    internal static readonly string ReportProgram = Path.Combine(AppContext.BaseDirectory, "KafkaQuiz.TestReport.dll");

    private readonly string _root = Directory.CreateTempSubdirectory("kafkaquiz-script-").FullName;

    private string[] Calls => File.ReadAllLines(Path.Combine(_root, "calls"));

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("A measurement for an idle machine: set KAFKAQUIZ_MEASURE=1", 0, "1 passed, 0 failed, 0 skipped")]
    [InlineData("Needs a container engine, and none answers", 0, "1 passed, 0 failed, 1 skipped")]
    [InlineData("Chromium is not installed", 1, "1 passed, 1 failed, 0 skipped")]
    [InlineData("", 1, "1 passed, 1 failed, 0 skipped")]
    public async Task A_strict_run_accepts_only_the_listed_skips(string reason, int expectedCode, string counts)
    {
        Report(1, Test("Pass", "One"), Test("Skip", "Two", reason: reason));

        var (code, output) = await RunAsync("--strict");

        Assert.Equal((expectedCode, counts), (code, output[^1]));
    }

    [Fact]
    public async Task The_logs_of_a_Kafka_beside_the_results_are_no_test_projects()
    {
        Report(1, Test("Pass", "One"));
        await File.WriteAllTextAsync(
            Path.Combine(_root, "during"),
            "mkdir -p artifacts/tests/data && touch artifacts/tests/kafka-classes.log artifacts/tests/data/00.log",
            TestContext.Current.CancellationToken);

        var (code, output) = await RunAsync();

        Assert.Equal((0, "1 passed, 0 failed, 0 skipped"), (code, output[^1]));
    }

    [Fact]
    public async Task A_test_that_fails_only_on_PostgreSQL_fails_the_run_and_is_named_so()
    {
        Report(1, Test("Pass", "One"));
        Report(2, Test("Fail", "One"));

        var (code, output) = await RunAsync("--postgresql");

        Assert.Equal((1, "1 passed, 1 failed, 0 skipped"), (code, output[^1]));
        Assert.Equal(["sqlite", "postgresql"], Calls.Select(call => call.Split(' ')[0]).OrderDescending(StringComparer.Ordinal));
        Assert.Contains("  C.One [on PostgreSQL]: ", output);
    }

    [Fact]
    public async Task A_project_that_reports_nothing_fails_the_run()
    {
        var (code, output) = await RunAsync();

        Assert.Equal((1, "0 passed, 1 failed, 0 skipped"), (code, output[^1]));
    }

    [Theory]
    [InlineData("trap 'exit 1' INT")]
    [InlineData("trap '' INT")]
    public async Task A_project_that_hangs_is_stopped_and_named_even_if_it_ignores_the_interrupt(string trap)
    {
        Write("during", $"{trap}; for second in $(seq 120); do sleep 1; done");

        var (code, output) = await RunAsync();

        Assert.StartsWith($"  {Project}: stopped because no test had finished", output[^2], StringComparison.Ordinal);
        Assert.Equal((1, "0 passed, 1 failed, 0 skipped"), (code, output[^1]));
    }

    [Theory]
    [InlineData(3, 0, "1 passed, 0 failed, 3 skipped")]
    [InlineData(4, 1, "1 passed, 4 failed, 0 skipped")]
    public async Task A_strict_run_accepts_only_a_few_scenarios_that_were_not_compared(int skips, int expectedCode, string counts)
    {
        var skipped = Enumerable.Range(0, skips).Select(index => Test("Skip", $"Scenario{index}", reason: "Not compared: timed out"));
        Report(1, [Test("Pass", "One"), .. skipped]);

        var (code, output) = await RunAsync("--strict");

        Assert.Equal((expectedCode, counts), (code, output[^1]));
    }

    [Fact]
    public async Task A_failed_test_gets_no_second_try()
    {
        Report(1, Test("Pass", "One"), Test("Fail", "Two"));

        var (code, output) = await RunAsync();

        Assert.Equal((1, "1 passed, 1 failed, 0 skipped"), (code, output[^1]));
        Assert.Single(Calls);
    }

    [Theory]
    [InlineData("--quick", "Quick Roster")]
    [InlineData("--shuffle", "Quick Roster Journey Lab")]
    [InlineData("--gate", "Quick Roster Slow Race Journey Lab Replay Nested")]
    [InlineData("--conformance", "Lab Kafka Upgrade Term")]
    [InlineData("--all", "Quick Roster Slow Race Journey Lab Kafka Upgrade Term Replay Nested")]
    [InlineData("Web", "Quick Roster Slow Race Journey Lab Kafka Upgrade Term Replay Nested")]
    [InlineData("Web --quick", "Quick Roster")]
    [InlineData("--quick --filter=/*/*/ReplayTests", "Quick Roster Replay")]
    [InlineData("--filter=/*/*/ReplayTests+*", "Nested")]
    public async Task The_filters_select_tests_by_their_categories(string arguments, string expected)
    {
        FilteredTest[] tests =
        [
            new("Quick", "RuleTests"),
            new("Roster", "RosterTests", "Category=BothDatabases"),
            new("Slow", "PageTests", "Category=Slow"),
            new("Race", "RaceTests", "Category=PostgreSql"),
            new("Journey", "JourneyTests", "Category=Slow", "Category=Smoke"),
            new("Lab", "KafkaTests", "Category=External", "Category=Smoke"),
            new("Kafka", "KafkaTests", "Category=External"),
            new("Upgrade", "UpgradeTests", "Category=Slow", "Category=External"),
            new("Term", "TermTests", "Category=Slow", "Category=Long"),
            new("Replay", "ReplayTests", "Category=Slow"),
            new("Nested", "ReplayTests+FirstHalf", "Category=Slow"),
        ];
        Report(1, Test("Pass", "One"));

        await RunAsync(arguments.Split(' '));

        Assert.Equal(expected, FilteredTest.Select(tests, Calls.Single(call => call.StartsWith("sqlite", StringComparison.Ordinal))));
    }

    [Theory]
    [InlineData("--gate", "Race")]
    [InlineData("--conformance", "Race Roster")]
    [InlineData("--postgresql", "Race Roster")]
    public async Task The_run_on_PostgreSQL_repeats_the_marked_tests_that_ran_on_SQLite(string argument, string expected)
    {
        FilteredTest[] tests =
        [
            new("Page", "PageTests"),
            new("Race", "RaceTests", "Category=BothDatabases"),
            new("Roster", "RosterTests", "Category=BothDatabases", "Category=Slow"),
            new("Native", "RosterTests", "Category=BothDatabases", "Category=PostgreSql"),
            new("Kafka", "RosterTests", "Category=BothDatabases", "Category=External"),
        ];
        Report(1, Test("Pass", "One"));
        Report(2, Test("Pass", "One"));

        await RunAsync(argument);

        string call = Calls.Single(call => call.StartsWith("postgresql", StringComparison.Ordinal));
        Assert.Equal(expected, FilteredTest.Select(tests, call));
    }

    [Fact]
    public async Task An_unknown_option_is_refused()
    {
        var (code, output) = await RunAsync("--groups=browsers");

        Assert.Equal(1, code);
        Assert.Contains("unknown option", Assert.Single(output), StringComparison.Ordinal);
    }

    private static string Test(string result, string method, string reason = "") => $"""
        <test name="C.{method}" result="{result}" type="C" method="{method}">
          <reason><![CDATA[{reason}]]></reason>
        </test>
        """;

    private void Report(int run, params string[] tests) =>
        Write($"run-{run}.xml", $"""<assembly errors="0"><collection>{string.Concat(tests)}</collection></assembly>""");

    private void Write(string file, string text)
    {
        var path = Path.Combine(_root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private async Task<(int Code, string[] Output)> RunAsync(params string[] arguments)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need bash");
        Write($"tests/{Project}/{Project}.csproj", "<Project />");
        Write("runner", Runner);

        // The shell makes the executable files: one that this process had open for writing could be busy when another test starts a program.
        const string Script = """
            mkdir eng bin && cp "$0/test" . && cp -R "$0"/eng/*.sh "$0/eng/tests" eng && cp runner bin/dotnet && chmod +x bin/dotnet &&
              PATH="$PWD/bin:${KAFKAQUIZ_TEST_BASH:+$KAFKAQUIZ_TEST_BASH:}$PATH" ./test --no-build "$@" 2>&1
            """;
        var start = new ProcessStartInfo("sh", ["-c", Script, SourceTree.Root, .. arguments])
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
            Environment = { ["REPORT"] = ReportProgram },
        };
        foreach (var name in SettingsOfThisRun) start.Environment.Remove(name);
        if (File.Exists(Path.Combine(_root, "during"))) start.Environment["KAFKAQUIZ_TEST_HANG_SECONDS"] = "2";

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }
}
