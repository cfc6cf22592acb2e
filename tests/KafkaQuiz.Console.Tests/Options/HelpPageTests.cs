using System.Text.RegularExpressions;
using KafkaQuiz.Console.Options;
using KafkaQuiz.Console.Options.Argparse;
using KafkaQuiz.Console.Tests.Goldens;
using KafkaQuiz.Replays.LocalKafka;

namespace KafkaQuiz.Console.Tests.Options;

/// <summary>Help pages declare what Kafka's declare, in Kafka's layout and in this project's words.</summary>
public sealed class HelpPageTests
{
    /// <summary>A sentence of ours that shares this many words in a row with Kafka's page counts as copied.</summary>
    private const int CopiedWords = 7;

    /// <summary>Each page as its tool and sub-command; the sub-command is empty for the tool's own page.</summary>
    public static TheoryData<string, string> Pages
    {
        get
        {
            var pages = new TheoryData<string, string>();
            foreach (var tool in ToolTable.Names.Where(Usage.Exists))
            {
                pages.Add(tool, "");
                foreach (var command in IsArgparse(tool) ? ArgparsePage.Of(tool).Commands : [])
                    pages.Add(tool, command.Name);
            }
            return pages;
        }
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_page_declares_its_whole_outline_in_both_languages(string tool, string command)
    {
        var page = PageName(tool, command);
        var outline = PageOutline.Comparable(Usage.Resource(page));
        var korean = Render(page, ConsoleLanguage.Korean);
        var english = Render(page, ConsoleLanguage.English);

        Assert.Equal(outline, PageOutline.Comparable(PageOutline.Read(korean)));
        Assert.Equal(outline, PageOutline.Comparable(PageOutline.Read(english)));
        Assert.Matches("[가-힣]", korean);
        Assert.DoesNotMatch("[가-힣]", english);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    [Trait("Category", "External")]
    public async Task The_real_tool_declares_the_same_options_in_other_words(string tool, string command)
    {
        var home = KafkaHome.Find(out var reason);
        Assert.SkipWhen(home is null, reason);
        using var real = new RealTools(home!);
        var page = PageName(tool, command);
        // kafka-transactions wants an address before its sub-command; help does not connect to it.
        var address = tool == "kafka-transactions" && command.Length > 0 ? "--bootstrap-server 127.0.0.1:1" : "";

        var printed = await real.RunAsync($"{tool} {address} {command} --help", TestContext.Current.CancellationToken);

        var realPage = printed.Out + "\n" + printed.Error;
        var realOutline = PageOutline.Read(realPage);
        Assert.True(
            PageOutline.Comparable(realOutline).SequenceEqual(PageOutline.Comparable(Usage.Resource(page))),
            $"Options/Usage/{page}.txt differs from the real tool, which declares:\n{realOutline}");
        Assert.Empty(Phrases(Render(page, ConsoleLanguage.English)).Intersect(Phrases(realPage)).Except(Phrases(realOutline)));
    }

    [Fact]
    public void Every_description_is_in_Korean_and_in_English()
    {
        var rows = Usage.ReadFile("descriptions.tsv").Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#');

        Assert.All(rows, row => Assert.Matches(@"^kafka[a-z-]*\t[\w.-]+\t[^\t]*[가-힣][^\t]*\t[^\t가-힣]+$", row));
    }

    [Fact]
    public async Task Help_is_a_table_of_two_columns_in_the_language_of_the_session()
    {
        await using var session = new ConsoleSession(ConsoleCluster.Any("127.0.0.1:1")) { Language = ConsoleLanguage.Korean };
        using var error = new StringWriter();

        var streams = new ConsoleStreams(TextWriter.Null, error);
        await KafkaConsole.RunAsync("kafka-topics --help", session, streams, TestContext.Current.CancellationToken);

        var lines = error.ToString().Split('\n');
        Assert.Equal("토픽을 만들고, 보고, 바꾸고, 지웁니다.", lines[0]);
        var column = lines[1].IndexOf("Description", StringComparison.Ordinal);
        Assert.Contains("--list".PadRight(column) + "토픽 이름을 나열합니다.", lines);
    }

    [Fact]
    public void Hangul_counts_as_two_cells_when_lines_are_broken() =>
        Assert.Equal(["토픽 이름", "  나열"], HelpLines.Wrap("토픽 이름 나열", width: 10, hangingIndent: 2));

    private static string PageName(string tool, string command) => command.Length == 0 ? tool : $"{tool}-{command}";

    private static bool IsArgparse(string page) => Usage.Resource(page).StartsWith("usage:", StringComparison.Ordinal);

    private static string Render(string page, ConsoleLanguage language) =>
        IsArgparse(page) ? ArgparseHelp.Render(ArgparsePage.Of(page), language) : Usage.Of(page).Render(language);

    /// <summary>Runs of plain words in the column of descriptions. Names of options and configs are facts, not prose.</summary>
    private static IEnumerable<string> Phrases(string page)
    {
        var descriptions = page.Split('\n').Select(line => Regex.Split(line.TrimEnd(), @"(?<=\S) {2,}(?=\S)")[^1]);
        var words = descriptions
            .SelectMany(description => description.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Select(word => word.TrimEnd('.', ',').ToUpperInvariant())
            .ToArray();
        return Enumerable.Range(0, Math.Max(0, words.Length - CopiedWords + 1))
            .Select(start => words[start..(start + CopiedWords)])
            .Where(run => run.All(word => word.All(char.IsAsciiLetter)))
            .Select(run => string.Join(' ', run));
    }
}
