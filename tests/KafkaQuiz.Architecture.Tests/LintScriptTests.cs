using System.Diagnostics;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>The checks of <c>eng/lint.sh</c> in an empty checkout, into which each test puts one fault.</summary>
public sealed class LintScriptTests : IDisposable
{
    private const string Assets = "src/App/obj/project.assets.json";

    private readonly string _root = Directory.CreateTempSubdirectory("kafkaquiz-lint-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("true", 1)]
    [InlineData("", 0)]
    public async Task Without_npm_the_check_of_the_scripts_fails_in_CI_only(string ci, int expectedCode)
    {
        var (code, output) = await RunAsync($"""
            for tool in bash dirname readlink; do ln -s "$(command -v $tool)" bin/; done
            printf '#!/bin/sh\necho 1000\n' >bin/id && chmod +x bin/id
            CI={ci} PATH=$PWD/bin XDG_CACHE_HOME=$PWD/cache eng/check-scripts.sh
            """);

        Assert.Equal((expectedCode, "The browser's scripts are not checked: npm is not installed."), (code, output));
    }

    [Fact]
    public async Task The_check_of_the_scripts_fails_in_CI_if_its_tools_cannot_be_installed()
    {
        var (code, output) = await RunAsync(FakeNpm("npm error 503", 1) + "CI=true XDG_CACHE_HOME=$PWD/cache eng/check-scripts.sh");

        Assert.Equal(1, code);
        Assert.Contains("the tools could not be installed", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("NU1904", 1, "The message.")]
    [InlineData("NU1903", 1, "The message.")]
    [InlineData("NU1902", 0, "")]
    [InlineData("NU1900", 0, "The advisories of NuGet cannot be read: The message.")]
    public async Task Only_a_high_or_critical_advisory_of_NuGet_fails(string warning, int expectedCode, string expectedOutput)
    {
        Write(Assets, $$"""
            {
              "logs": [
                {
                  "code": "{{warning}}",
                  "level": "Warning",
                  "message": "The message.",
                  "libraryId": "Example"
                }
              ]
            }
            """);

        var result = await RunAsync(FakeNpm("found 0 vulnerabilities", 0) + "eng/check-vulnerabilities.sh");

        Assert.Equal((expectedCode, expectedOutput), result);
    }

    [Theory]
    [InlineData("1 high severity vulnerability", 1, "1 high severity vulnerability")]
    [InlineData("npm error audit endpoint returned an error", 0, "The advisories of npm cannot be read")]
    public async Task A_failed_audit_of_npm_fails_unless_the_advisories_cannot_be_read(string report, int expectedCode, string expected)
    {
        Write(Assets, "{}");

        var (code, output) = await RunAsync(FakeNpm(report, 1) + "eng/check-vulnerabilities.sh");

        Assert.Equal(expectedCode, code);
        Assert.Contains(expected, output, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Category", "External")]
    [InlineData("src/Site/new.css", "a { colour: red; }", "property-no-unknown")]
    [InlineData("src/Site/new.py", "import os", "F401")]
    [InlineData("tests/new.py", "port: int = \"9092\"", "reportAssignmentType")]
    [InlineData("src/Site/new.py", "from itertools import pairwise\n\nprint(pairwise)", "\"pairwise\" is unknown import symbol")]
    [InlineData("src/Site/new.py", "import not_in_the_library\n\nprint(not_in_the_library)", "reportMissingImports")]
    [InlineData("labs/ch01/new/starter/node/app.js", "const unused = 1;", "no-unused-vars")]
    [InlineData("labs/ch01/new/starter/java/App.java", "class App { java.util.List raw; }", "[rawtypes]")]
    [InlineData("labs/ch01/new/starter/csharp/App.cs", "static class App { static int Read(string s) => int.Parse(s); }", "CA1305")]
    public async Task A_fault_in_a_new_file_is_found(string file, string text, string finding)
    {
        Write(file, text + "\n");

        var (code, output) = await RunAsync("""
            [ ! -d labs/ch01/new/starter/csharp ] || { mkdir labs/starters && cp -R "$0/labs/starters/csharp" labs/starters/; }
            eng/check-new-code.sh
            """);

        Assert.SkipWhen(output.Contains("are not checked", StringComparison.Ordinal), output);
        Assert.Contains(finding, output, StringComparison.Ordinal);
        Assert.Equal(1, code);
    }

    [Fact]
    public async Task A_file_that_is_older_than_the_check_is_left_alone()
    {
        Write("labs/starters/python/lab.py", "import os\n");

        Assert.Equal((0, ""), await RunAsync("CI=true eng/check-new-code.sh"));
    }

    [Fact]
    public void Every_unchecked_file_exists() => Assert.All(
        File.ReadAllLines(Path.Combine(SourceTree.Root, "eng", "scripts", "unchecked.txt")),
        file => Assert.True(File.Exists(Path.Combine(SourceTree.Root, file)), $"Remove {file} from eng/scripts/unchecked.txt."));

    /// <summary>Shell lines that put an npm on the PATH which only prints a text and exits.</summary>
    private static string FakeNpm(string text, int code) =>
        $"""printf '#!/bin/sh\necho {text}\nexit {code}\n' >bin/npm && chmod +x bin/npm && PATH=$PWD/bin:$PATH; """;

    private void Write(string file, string text)
    {
        var path = Path.Combine(_root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    /// <summary>Runs a script in the checkout; <c>$0</c> is the real repository.</summary>
    private async Task<(int Code, string Output)> RunAsync(string script)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The scripts need bash");
        const string Prepare = """
            exec 2>&1
            mkdir -p bin deploy eng labs src tests && cp -R "$0"/eng/*.sh "$0/eng/scripts" eng
            """;
        var start = new ProcessStartInfo("sh", ["-c", $"{Prepare}\n{script}", SourceTree.Root])
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
        };

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output.Trim());
    }
}
