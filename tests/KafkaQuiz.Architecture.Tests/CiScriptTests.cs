using System.Diagnostics;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>What <c>.ci/run</c> runs, in a git checkout of three test projects with a script in place of <c>dotnet</c>.</summary>
[Trait("Category", "Slow")]
public sealed class CiScriptTests : IDisposable
{
    /// <summary>It reports the project's methods in the file <c>methods</c> that the filters select, with the result given there.</summary>
    private const string Runner = """
        #!/bin/sh
        case "$1" in
          build | restore | pack | *EndToEnd.dll) exit ;;
          msbuild) echo 1.0.0; exit ;;
          *TestReport.dll) shift; PATH=${PATH#*:} exec dotnet "$REPORT" "$@" ;;
        esac
        options=" $* "
        while [ "$1" != -result-xml ]; do shift; done
        echo '<assembly>' >"$2"
        while read -r project method category result reason; do
          query='(Category!=External)&(Category!=Long)' && [ "$category" = External ] && query=Category=External
          case "$options" in *"KafkaQuiz.$project.Tests.dll"*" /[$query] "*) ;; *) continue ;; esac
          echo "$method${KAFKA_HOME:+-on-Kafka}" >>artifacts/ran
          echo "<test name=\"$method\" result=\"$result\"><reason>$reason</reason></test>"
        done <methods >>"$2"
        echo '</assembly>' >>"$2"
        """;

    /// <summary>Nothing is installed, built or packed.</summary>
    private const string Prepare = """
        exec 2>&1
        export KAFKAQUIZ_TEST_JOBS=1
        mkdir -p .ci artifacts bin eng/archives labs src
        cp "$0/test" . && cp "$0/.ci/run" .ci && cp -R "$0"/eng/*.sh "$0/eng/tests" eng && : >eng/archives/build.sh
        echo 'prepare_tests() { echo "$1" >>artifacts/prepared; lint=${LINT:-0} packaging=0; }' >eng/test-preparation.sh
        echo 'prepare_conformance() { echo "$@" >>artifacts/prepared; }' >>eng/test-preparation.sh
        cp runner bin/dotnet && chmod +x bin/dotnet && PATH="$PWD/bin:${KAFKAQUIZ_TEST_BASH:+$KAFKAQUIZ_TEST_BASH:}$PATH"
        for name in KafkaQuiz.Data.Tests KafkaQuiz.Labs.Tests KafkaQuiz.Protocol.Tests; do
          mkdir -p tests/$name && touch tests/$name/$name.csproj
        done
        printf '[Trait("%s", "External")]' Category | tee tests/KafkaQuiz.Labs.Tests/A.cs >tests/KafkaQuiz.Protocol.Tests/A.cs
        printf 'artifacts\nmethods\n' >.gitignore
        printf '%s Pass\n' 'Data One -' 'Labs Two Slow' 'Labs Three External' 'Protocol Four External' >methods
        commit() { git add -A && git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -qm change; }
        git -c init.defaultBranch=main init -q && commit
        ran() { rm -f artifacts/ran; "$@" >artifacts/output 2>&1; cat artifacts/ran 2>/dev/null; }
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("kafkaquiz-ci-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("true")]
    [InlineData(".ci/run")]
    [InlineData(".ci/run --all")]
    [InlineData("rm -rf .git")]
    public async Task The_gate_runs_the_same_tests_whatever_passed_before(string before) =>
        Assert.Equal("One Two", await RunJoinedAsync($"({before}) >/dev/null 2>&1; ran .ci/run"));

    [Fact]
    public async Task The_gate_gets_no_real_Kafka() =>
        Assert.Equal("One Two Three-on-Kafka Four-on-Kafka", await RunJoinedAsync("export KAFKA_HOME=kafka; ran .ci/run --all"));

    [Fact]
    public async Task Conformance_prepares_once_and_runs_every_test_once() => Assert.Equal(
        ["One", "Two", "Three", "Four", "gate", "Labs Protocol"], await RunAsync("ran .ci/run --all; cat artifacts/prepared"));

    [Fact]
    public async Task The_report_of_conformance_names_its_skips_counts_and_commit()
    {
        var output = await RunAsync("""
            echo 'Labs Five External Skip No engine' >>methods; .ci/run --all >/dev/null 2>&1
            git rev-parse HEAD; cat artifacts/conformance/report.txt
            """);

        Assert.Equal(
            ["Skipped:", "  Five: No engine", "4 passed, 0 failed, 1 skipped", $"Conformance passed on {output[0]}."], output[1..]);
    }

    [Theory]
    [InlineData(".ci/run --part=gate", "Three Four")]
    [InlineData(".ci/run --part=Labs", "One Two Four")]
    [InlineData(".ci/run --all", "")]
    [InlineData("cp methods artifacts; echo 'Labs Five External Fail' >>methods; .ci/run --all; cp artifacts/methods .", "Three")]
    [InlineData("LINT=1 .ci/run --all", "One Two")]
    [InlineData(".ci/run --all; echo x >src/Start.cs", "One Two Three Four")]
    [InlineData(".ci/run --all; echo x >src/Start.cs && commit", "One Two Three Four")]
    [InlineData("echo x >src/Start.cs; .ci/run --all; rm src/Start.cs", "One Two Three Four")]
    public async Task Conformance_resumes_with_the_parts_that_have_not_passed_on_this_commit(string before, string methods)
    {
        var output = await RunAsync($"({before}) >/dev/null 2>&1; ran .ci/run --all; tail -2 artifacts/output");

        Assert.Equal((methods, "4 passed, 0 failed, 0 skipped"), (string.Join(' ', output[..^2]), output[^2]));
    }

    [Theory]
    [InlineData("LINT=1 .ci/run")]
    [InlineData("LINT=1 .ci/run --all")]
    [InlineData("echo 'Data Five - Fail' >>methods; .ci/run")]
    [InlineData("echo 'Labs Five External Fail' >>methods; .ci/run --all")]
    [InlineData("echo 'Data Five - Skip Chromium is not installed' >>methods; CI=true .ci/run")]
    [InlineData(".ci/run --part=Data")]
    [InlineData(".ci/run --base=HEAD")]
    public async Task A_failed_linter_or_test_and_an_unknown_part_or_option_fail_the_run(string run) =>
        Assert.Equal(["1"], await RunAsync($"{run} >/dev/null 2>&1; echo $?"));

    [Theory]
    [InlineData(".ci/run --all", "0")]
    [InlineData(".ci/run", "1")]
    [InlineData(".ci/run --part=Labs", "1")]
    [InlineData("LINT=1 .ci/run --all", "1")]
    [InlineData(".ci/run --all; echo x >src/Start.cs", "1")]
    [InlineData(".ci/run --all; echo x >src/Start.cs && commit", "1")]
    public async Task A_release_requires_that_conformance_passed_on_its_commit(string before, string code) =>
        Assert.Equal([code], await RunAsync($"({before}) >/dev/null 2>&1; eng/release.sh >/dev/null 2>&1; echo $?"));

    private async Task<string> RunJoinedAsync(string script) => string.Join(' ', await RunAsync(script));

    private async Task<string[]> RunAsync(string script)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need bash");
        var cancel = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(Path.Combine(_root, "runner"), Runner + "\n", cancel);
        var start = new ProcessStartInfo("sh", ["-c", $"{Prepare}\n{script}", SourceTree.Root])
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
            Environment = { ["REPORT"] = TestScriptTests.ReportProgram },
        };
        foreach (var name in TestScriptTests.SettingsOfThisRun) start.Environment.Remove(name);

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(cancel);
        await process.WaitForExitAsync(cancel);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
