using KafkaQuiz.Console.Tests.Goldens;

namespace KafkaQuiz.Console.Tests.Machine;

/// <summary>diff, du and grep -r, in the formats of the GNU tools.</summary>
public sealed class FileInspectionTests
{
    private const string Files = "mkdir -p d/e; seq 12 > d/a; seq 13 | sed 's/^2$/two/' | sed '/^4$/d' > d/e/b; touch empty";

    [Theory]
    [InlineData("diff d/a d/a", 0, "")]
    [InlineData("diff d/a d/e/b", 1, "2c2\n< 2\n---\n> two\n4d3\n< 4\n12a12\n> 13\n")]
    [InlineData(
        "diff -u d/a d/e/b",
        1,
        "--- d/a\n+++ d/e/b\n@@ -1,7 +1,6 @@\n 1\n-2\n+two\n 3\n-4\n 5\n 6\n 7\n@@ -10,3 +9,4 @@\n 10\n 11\n 12\n+13\n")]
    [InlineData("seq 2 | diff empty -", 1, "0a1,2\n> 1\n> 2\n")]
    [InlineData("diff -q d/a empty", 1, "Files d/a and empty differ\n")]
    [InlineData("diff d/a missing", 2, "")]
    [InlineData("grep -rn 12 d/", 0, "d/a:12:12\nd/e/b:11:12\n")]
    [InlineData("grep -r two", 0, "d/e/b:two\n")]
    [InlineData("grep -r two d/e/b", 0, "two\n")]
    [InlineData("grep -r nothing d", 1, "")]
    [InlineData("du -b d", 0, "30\td/e\n57\td\n")]
    [InlineData("du -ab --max-depth=1 d", 0, "27\td/a\n30\td/e\n57\td\n")]
    [InlineData("seq 500 > big; du -sh big d | sort -h", 0, "57\td\n1.9K\tbig\n")]
    [InlineData("du missing", 1, "")]
    [InlineData("df -h", 1, "")]
    public async Task A_command_prints_and_exits_as_expected(string line, int exitCode, string output)
    {
        await using var console = new OurConsole("127.0.0.1:1");
        await console.RunAsync(Files, TestContext.Current.CancellationToken);

        var printed = await console.RunAsync(line, TestContext.Current.CancellationToken);

        Assert.Equal(output, printed.Out);
        Assert.Equal(exitCode, printed.Exit);
    }
}
