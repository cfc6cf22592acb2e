using System.Text.RegularExpressions;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Playground;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>The runnable examples of the study notes, on the practice cluster that each note prepares.</summary>
public sealed partial class NoteCommandTests
{
    private static readonly Dictionary<string, string> NothingToObserve = new()
    {
        ["6.1"] = "installing Docker: no Kafka runs yet",
        ["8.1"] = "installing Docker Compose: no Kafka runs yet",
        ["8.2"] = "fetching and reading a Compose file: no Kafka runs yet",
        ["8.5"] = "what Compose keeps of containers and volumes, which a practice cluster does not have",
        ["9.1"] = "the speed of disks and the page cache: a practice cluster keeps its records in memory",
        ["9.2"] = "the kinds, limits and prices of disks",
    };

    /// <summary>The Korean note is a row of its own only where its examples differ from the English ones.</summary>
    public static TheoryData<string, Language> Notes => new(
        from note in Course.Full.Notes
        from language in note.Ko.Commands.SequenceEqual(note.En.Commands) ? [Language.En] : Enum.GetValues<Language>()
        where note.In(language).Commands.Count > 0
        select (note.Section, language));

    private static CourseContent Course => ShippedCourse.Loaded.Content!;

    [Theory]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    [MemberData(nameof(Notes))]
    public async Task Every_example_prints_what_its_note_shows(string section, Language language)
    {
        var note = Course.Note(section)!.In(language);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Patience.Limit);
        await using var bench = await LabEnvironment.StartAsync(NoteDriver.GetOptions(note.Setup), timeout.Token);
        await NoteDriver.PrepareAsync(bench, note.Setup, timeout.Token);

        var differences = new List<string>();
        foreach (var example in note.Commands)
        {
            long start = bench.Terminal.Transcript.End;
            Assert.Null((await NoteDriver.RunAsync(bench, example)).Problem);
            await NoteDriver.SettleAsync(bench, timeout.Token);

            string printed = string.Concat(bench.Terminal.Transcript.From(start)
                .Where(chunk => chunk.Kind is ConsoleChunkKind.Output or ConsoleChunkKind.Error)
                .Select(chunk => chunk.Text));
            if (example.Input.Count > 0) printed = Prompts().Replace(printed, "");
            if (!Matches(example.Output, printed)) differences.Add($"$ {example.Line}\n{printed}");
        }

        Assert.True(differences.Count == 0, $"Note {section} shows something else than this:\n{string.Concat(differences)}");
    }

    [Theory]
    [InlineData("Leader: 1\n  Isr: 1,2", "\tLeader: 1\tIsr: 1,2\n", true)]
    [InlineData("Id: … Count: 3\n…", "Id: x-Y Count: 3\nmore\nlines\n", true)]
    [InlineData("", "", true)]
    [InlineData("Isr: 1,2", "Isr: 1,2,3\n", false)]
    [InlineData("Isr: 1,2 …", "Isr: 1,2,3 Elr:\n", false)]
    [InlineData("ORDERED", "Offset:0\tORDERED\n", false)]
    [InlineData("", "Error while executing topic command\n", false)]
    public void Shown_output_may_differ_only_in_white_space_and_at_an_ellipsis(string shown, string printed, bool matches) =>
        Assert.Equal(matches, Matches(shown, printed));

    [Fact]
    public void Every_section_has_an_example_or_a_scene_unless_it_has_nothing_to_observe()
    {
        var without = Course.Course.Sections.Select(section => section.Id)
            .Where(id => Course.Note(id)!.En.Commands.Count == 0 && Course.Scenes.All(scene => scene.Section != id));

        Assert.Equal(NothingToObserve.Keys, without);
    }

    [Theory]
    [InlineData(Language.Ko)]
    [InlineData(Language.En)]
    public void Every_block_with_a_Kafka_command_can_be_run_except_for_a_tool_that_the_console_lacks(Language language)
    {
        var shownOnly =
            from note in Course.Notes.Concat(Course.OptionalNotes.Select(optional => optional.Text))
            from text in note.In(language).Paragraphs.Select(paragraph => paragraph.Body).Prepend(note.In(language).Intro)
            from part in NoteCommands.Split(text)
            from block in part.Markdown.Split("```").Where((_, index) => index % 2 == 1)
            from tool in KafkaTool().Matches(block)
            select $"{note.Section} {tool.Value}";

        // It reads segment files, and those of a practice cluster have no contents.
        Assert.Equal(["5.3 kafka-dump-log.sh"], shownOnly);
    }

    private static bool Matches(string shown, string printed)
    {
        string pattern = string.Join(".*", InOneLine(shown).Split('…').Select(Regex.Escape));
        return Regex.IsMatch(InOneLine(printed), $"^{pattern}$");

        static string InOneLine(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>The note shows the producer's prompts in front of the input.</summary>
    [GeneratedRegex("^>+", RegexOptions.Multiline)]
    private static partial Regex Prompts();

    [GeneratedRegex(@"kafka-[a-z-]+\.sh")]
    private static partial Regex KafkaTool();
}
