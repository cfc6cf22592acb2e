using System.Diagnostics;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>How <c>./test</c> reads what xunit's runner wrote (eng/test-results.sh).</summary>
public sealed class TestResultsTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("kafkaquiz-results-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void A_test_that_fails_twice_stays_failed_and_one_that_passes_alone_is_named()
    {
        Write("first.xml", ("Pass", "Good", ""), ("Fail", "Spoilt", "(n: 1)"), ("Pass", "Spoilt", "(n: 2)"), ("Fail", "Wrong", ""), ("Fail", "Left_out", ""));
        Write("again.xml", ("Pass", "Spoilt", "(n: 1)"), ("Pass", "Spoilt", "(n: 2)"), ("Fail", "Wrong", ""), ("Skip", "Left_out", ""));

        var merged = Run("results first.xml >first; results again.xml >again; merged first again | cut -f 1,3");

        Assert.Equal(["Pass\tC.Good", "Alone\tC.Spoilt(n: 1)", "Pass\tC.Spoilt(n: 2)", "Fail\tC.Wrong", "Fail\tC.Left_out"], merged);
    }

    [Fact]
    public void A_skip_tells_its_reason_as_it_was_written()
    {
        File.WriteAllText(Path.Combine(folder, "one.xml"), """<test name="C.Skips(&quot;a&quot;)" result="Skip" type="C" method="Skips"><reason><![CDATA[Needs a "cluster" & <b>]]></reason></test>""");

        Assert.Equal(["Skip\tC.Skips\tC.Skips(\"a\")\tNeeds a \"cluster\" & <b>"], Run("results one.xml | cut -f 1-4"));
    }

    [Fact]
    public void Tests_that_have_begun_and_not_ended_are_running_whatever_else_stands_in_the_log()
    {
        File.WriteAllText(Path.Combine(folder, "log"), """
                C.Ends(text: "a [b]") [STARTING]
            a server's line without an end    C.Hangs [STARTING]
                C.Ends(text: "a [b]") [FINISHED] Time: 0.1s
            info: something else
            """);

        Assert.Equal(["C.Hangs"], Run("running log"));
    }

    [Theory]
    [InlineData("C.Ends [FINISHED] Time: 01:02:03", "0")]
    [InlineData("[D::C] [Long Running Test] 'C.Slow(n: 99)', Elapsed: 00:09:59", "9")]
    [InlineData("[Long Running Test] 'C.Hangs', Elapsed: 01:08:00\n[Long Running Test] 'C.Slow', Elapsed: 00:01:00", "68")]
    public void The_longest_test_is_the_one_that_the_runner_reports(string log, string minutes)
    {
        File.WriteAllText(Path.Combine(folder, "log"), log + "\n");

        Assert.Equal([minutes], Run("longest_minutes log"));
    }

    [Theory]
    [InlineData("C.Rows(n: 1)", "20")]
    [InlineData("C.Other(n: 1)", "30")]
    public void Each_row_of_a_theory_is_timed_by_itself(string finished, string minutes)
    {
        File.WriteAllText(Path.Combine(folder, "log"), $"""
                [D::C] [Long Running Test] 'C.Rows', Elapsed: 00:10:00
                {finished} [FINISHED] Time: 600s
                [D::C] [Long Running Test] 'C.Rows', Elapsed: 00:30:00
            """);

        Assert.Equal([minutes], Run("longest_minutes log"));
    }

    private void Write(string file, params (string Result, string Method, string Arguments)[] tests) => File.WriteAllText(
        Path.Combine(folder, file),
        $"<assemblies><assembly><collection>{string.Concat(tests.Select(test => $"""<test id="1" name="C.{test.Method}{test.Arguments}" result="{test.Result}" type="C" method="{test.Method}" />"""))}</collection></assembly></assemblies>");

    private string[] Run(string script)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need bash");
        var start = new ProcessStartInfo("bash", ["-c", $". \"$0\"; {script}", Path.Combine(SourceTree.Root, "eng", "test-results.sh")]) { WorkingDirectory = folder, RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var printed = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return printed.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
