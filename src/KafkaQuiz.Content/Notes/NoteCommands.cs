using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Faults;

namespace KafkaQuiz.Content.Notes;

/// <summary>An example that a reader can run: a <c>```bash run</c> block, and the <c>```text output</c> block after it.</summary>
/// <param name="Code">The block as it is shown. Lines that begin with <c>&gt;</c> are typed into the command.</param>
/// <param name="Output">What it prints, where <c>…</c> stands for any text; empty if it prints nothing.</param>
public sealed record NoteCommand(string Code, string Output)
{
    /// <summary>The block's commands as one line for the terminal.</summary>
    public string Line => string.Join(" && ", NoteCommands.JoinLines(Code).Where(line => !line.StartsWith('>')));

    /// <summary>The lines to type once the command runs.</summary>
    public IReadOnlyList<string> Input => [.. NoteCommands.JoinLines(Code).Where(line => line.StartsWith('>')).Select(line => line[1..])];
}

/// <summary>The cluster on which the examples of a note run: its <c>```bash setup</c> block, which is not shown.</summary>
/// <param name="Brokers">How many nodes run at the start. With 0 there is only a machine with Kafka's sample files.</param>
/// <param name="Commands">What runs before the first example.</param>
public sealed record NoteSetup(int Brokers, IReadOnlyList<string> Commands)
{
    /// <summary>For a note without such a block.</summary>
    public static NoteSetup Default { get; } = new(3, []);
}

/// <summary>A part of a note's text: Markdown, or an example that can be run.</summary>
/// <param name="Markdown">Empty for an example.</param>
/// <param name="Command">Null for Markdown.</param>
public sealed record NoteCommandPart(string Markdown, NoteCommand? Command);

/// <summary>Finds the runnable examples and the setup in the Markdown of a note.</summary>
public static partial class NoteCommands
{
    private const RegexOptions Blocks = RegexOptions.Multiline | RegexOptions.Singleline;

    /// <summary>The text cut at its runnable examples, in order.</summary>
    public static IReadOnlyList<NoteCommandPart> Split(string markdown)
    {
        var parts = new List<NoteCommandPart>();
        int position = 0;
        foreach (Match block in RunBlock().Matches(markdown))
        {
            parts.Add(new(markdown[position..block.Index], null));
            parts.Add(new("", new(block.Groups["code"].Value, block.Groups["output"].Value)));
            position = block.Index + block.Length;
        }

        parts.Add(new(markdown[position..], null));
        return parts.FindAll(part => part.Command is not null || !string.IsNullOrWhiteSpace(part.Markdown));
    }

    /// <summary>The text without its runnable examples and its setup.</summary>
    internal static string Prose(string markdown) => RunBlock().Replace(WithoutSetup(markdown), "");

    public static string WithoutSetup(string markdown) => SetupBlock().Replace(markdown, "");

    /// <summary>The setup of an instructor's note, and its blocks that were meant to run but would only be shown.</summary>
    public static (NoteSetup Setup, IReadOnlyList<NoteProblem> Problems) ReadOwnSetup(string text)
    {
        var faults = new FaultList("note");
        return (ReadSetup(text, faults), [.. faults.All.Select(fault => new NoteProblem(fault.Place.Line, fault.Message))]);
    }

    /// <summary>Reads the setup, and reports blocks that were meant to run but would only be shown.</summary>
    internal static NoteSetup ReadSetup(string text, FaultList faults)
    {
        var setup = SetupBlock().Match(text);
        Match[] understood = [.. RunBlock().Matches(text).Prepend(setup)];
        foreach (var fence in MarkedFence().Matches(text).Where(fence => !understood.Any(block => Contains(block, fence))))
        {
            faults.Add(FaultSeverity.Error, text.AsSpan(0, fence.Index).Count('\n') + 1, 1, "bad-example", new(
                "예제는 `bash run` 블록, 출력은 그 바로 뒤의 `text output` 블록, 준비는 `bash setup brokers=0~5` 블록 하나로 씁니다.",
                "Write an example as `bash run`, its output as `text output` right after it, and at most one `bash setup brokers=0…5`."));
        }

        int brokers = setup.Groups["brokers"] is { Success: true } count
            ? int.Parse(count.Value, CultureInfo.InvariantCulture)
            : NoteSetup.Default.Brokers;
        return new(brokers, [.. JoinLines(setup.Groups["code"].Value)]);

        static bool Contains(Match block, Match fence) => fence.Index >= block.Index && fence.Index < block.Index + block.Length;
    }

    /// <summary>The lines of a block without comments, with those that end in a backslash joined to the next.</summary>
    internal static IEnumerable<string> JoinLines(string code) => Continuation().Replace(code, "")
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Where(line => !line.StartsWith('#'));

    [GeneratedRegex(@"^```bash run *\n(?<code>.*?)\n``` *$(\n+```text output *\n(?<output>.*?)\n``` *$)?", Blocks)]
    private static partial Regex RunBlock();

    [GeneratedRegex(@"^```bash setup( brokers=(?<brokers>[0-5]))? *\n(?<code>.*?)^``` *$", Blocks)]
    private static partial Regex SetupBlock();

    [GeneratedRegex(@"^```\w* +(run|output|setup)\b", RegexOptions.Multiline)]
    private static partial Regex MarkedFence();

    [GeneratedRegex(@"(?<= )\\\n *|\\\n")]
    private static partial Regex Continuation();
}
