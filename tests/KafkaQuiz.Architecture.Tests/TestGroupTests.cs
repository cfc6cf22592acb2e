using System.Diagnostics;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>Which tests CI runs, in a git checkout of one test project with a script in place of <c>dotnet</c>.</summary>
[Trait("Category", "Slow")]
public sealed class TestGroupTests : IDisposable
{
    /// <summary>It lists the methods in the file <c>methods</c>, and reports those that the options select with the result given there.</summary>
    private const string Runner = """
        #!/bin/sh
        case "$*" in *"-list methods"*) cut -d ' ' -f 1 methods; exit ;; build* | restore*) exit ;; esac
        options=" $* "
        while [ "$1" != -xml ]; do shift; done
        while read -r method result reason; do
          case "$options" in *" -method- $method "*) continue ;; *" -method $method "*) ;; *" -method "*) continue ;; esac
          echo "$method" >>artifacts/ran
          echo "<test name=\"$method\" result=\"$result\" type=\"${method%.*}\" method=\"${method##*.}\"><reason>$reason</reason></test>"
        done <methods >"$2"
        """;

    private const string Table = """
        group always
          tests   Durability
        group browsers
          passed  FIRST
          watches src/*.razor
          tests   Journeys
        group labs
          passed  FIRST
          watches labs
          tests   *ReplayTests
        group releases
          tests   Releases
        """;

    private const string Prepare = """
        exec 2>&1
        mkdir -p .ci artifacts bin eng labs src/Quiz tests/App && cp "$0/test" . && cp "$0/.ci/run" .ci && cp -R "$0"/eng/*.sh "$0/eng/tests" eng
        cp runner bin/dotnet && chmod +x bin/dotnet && PATH="$PWD/bin:${KAFKAQUIZ_TEST_BASH:+$KAFKAQUIZ_TEST_BASH:}$PATH"
        touch labs/lab.yaml src/Quiz/Page.razor src/Quiz/Start.cs tests/App/App.csproj
        printf 'artifacts\nmethods\n' >.gitignore
        printf 'App.%s Pass\n' Durability.KillTests.One Journeys.QuizTests.Two LabReplayTests.Three Releases.OldTests.Four >methods
        commit() { git add -A && git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -qm change; }
        git -c init.defaultBranch=main init -q && commit
        sed "s/FIRST/$(git rev-parse --short=8 HEAD)/" table >eng/tests/groups.txt && commit
        due() { .ci/run --list | awk '{ print $2 }'; }
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("kafkaquiz-groups-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("true", "")]
    [InlineData("echo x >src/Quiz/Start.cs && commit", "")]
    [InlineData("echo x >src/Quiz/Page.razor && commit", "browsers")]
    [InlineData("echo x >src/Quiz/Page.razor", "browsers")]
    [InlineData("touch labs/new.yaml", "labs")]
    [InlineData("git mv labs/lab.yaml src/lab.yaml && commit", "labs")]
    [InlineData("rm -rf .git && git init -q 2>/dev/null && commit", "browsers labs")]
    [InlineData("rm -rf .git", "browsers labs")]
    [InlineData("grep -v passed table >eng/tests/groups.txt", "browsers labs")]
    public async Task A_group_is_due_if_its_paths_changed_or_its_history_is_unknown(string change, string groups) =>
        Assert.Equal(groups, string.Join(' ', await RunAsync($"{change}; due")));

    [Theory]
    [InlineData("default,always", "One")]
    [InlineData("default,always,labs", "One Three")]
    [InlineData("browsers,releases", "Two Four")]
    public async Task Only_the_tests_of_the_chosen_groups_run(string groups, string methods)
    {
        var ran = await RunAsync($"./test --groups={groups} >/dev/null 2>&1; sed 's/.*[.]//' artifacts/ran");

        Assert.Equal(methods, string.Join(' ', ran));
    }

    [Fact]
    public async Task An_edited_test_runs_without_its_group()
    {
        var ran = await RunAsync("""
            echo 'public sealed class QuizTests(Chromium chromium)' >tests/App/Quiz.cs
            ./test --groups=default >/dev/null 2>&1; cat artifacts/ran
            """);

        Assert.Equal(["App.Journeys.QuizTests.Two"], ran);
    }

    [Fact]
    public async Task The_run_ends_with_the_groups_that_it_left_out_and_the_counts()
    {
        var output = await RunAsync("./test --groups=default,always,browsers");

        Assert.Matches("^  labs +1 test methods, last passed at [0-9a-f]{8}$", output[^3]);
        Assert.Matches("^  releases +1 test methods, no pass recorded$", output[^2]);
        Assert.Equal("2 passed, 0 failed, 0 skipped", output[^1]);
    }

    [Fact]
    public async Task A_test_in_no_group_fails_the_run()
    {
        var output = await RunAsync("echo 'App.NewTests.Five Pass' >>methods; ./test --groups=default; echo $?");

        Assert.Equal(["  App.NewTests.Five", "1"], output[^2..]);
    }

    [Theory]
    [InlineData("Pass", "")]
    [InlineData("Skip set KAFKAQUIZ_MEASURE=1", "")]
    [InlineData("Fail", "browsers")]
    [InlineData("Skip Chromium is not installed", "browsers")]
    [InlineData("Skip Needs a container engine, and none answers", "browsers")]
    public async Task A_pass_is_recorded_for_each_group_whose_tests_ran_and_passed(string result, string stillDue)
    {
        var due = await RunAsync($"""
            echo x | tee labs/lab.yaml >src/Quiz/Page.razor && commit
            echo 'App.Journeys.QuizTests.Five {result}' >>methods
            ./test --groups=browsers,labs >/dev/null 2>&1; due
            """);

        Assert.Equal(stillDue, string.Join(' ', due));
    }

    [Theory]
    [InlineData("echo x >src/Quiz/Start.cs; ./test --groups=labs")]
    [InlineData("./test --no-build --groups=labs")]
    public async Task No_pass_is_recorded_for_code_that_may_differ_from_the_commit(string run) =>
        Assert.Equal(["labs"], await RunAsync($"echo x >labs/lab.yaml && commit; {run} >/dev/null 2>&1; due"));

    [Fact]
    public async Task A_watched_path_without_files_is_named() =>
        Assert.Equal(["labs: labs"], await RunAsync("git rm -rq labs; bash -c '. eng/test-groups.sh; unknown_watched_paths'"));

    private async Task<string[]> RunAsync(string script)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need bash");
        var cancel = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(Path.Combine(_root, "runner"), Runner, cancel);
        await File.WriteAllTextAsync(Path.Combine(_root, "table"), Table + "\n", cancel);
        var start = new ProcessStartInfo("sh", ["-c", $"{Prepare}\n{script}", SourceTree.Root])
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
            Environment = { ["KAFKAQUIZ_TEST_LOOK"] = "1" },
        };
        foreach (var name in TestScriptTests.SettingsOfThisRun) start.Environment.Remove(name);

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(cancel);
        await process.WaitForExitAsync(cancel);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
