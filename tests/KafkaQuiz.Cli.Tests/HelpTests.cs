namespace KafkaQuiz.Cli.Tests;

public sealed class HelpTests
{
    [Theory]
    [InlineData("--help")]
    [InlineData("content export --help")]
    public async Task Korean_help_has_no_english_headings_or_descriptions(string line)
    {
        var (code, output) = await CliProgram.RunAsync(line.Split(' '));

        Assert.Equal(0, code);
        Assert.Contains("사용법:", output, StringComparison.Ordinal);
        Assert.DoesNotMatch("Description:|Usage:|Options:|Commands:|Show|default:|REQUIRED", output);
    }

    [Fact]
    public async Task English_help_has_no_korean_on_a_korean_system()
    {
        var start = CliProgram.Start("--help", "--lang", "en");
        start.Environment["LC_ALL"] = "ko_KR.UTF-8";
        var (_, output) = await CliProgram.RunAsync(start);

        Assert.Contains("Usage:", output, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"\p{IsHangulSyllables}", output);
    }
}
