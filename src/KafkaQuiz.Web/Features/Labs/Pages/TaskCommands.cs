using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Languages;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>
/// The commands that stand beside a task. They are taken from the lab's story, which the learner can read anyway; the task's hints only
/// decide which of them are relevant.
/// </summary>
internal static partial class TaskCommands
{
    private const int MaxCommands = 2;

    /// <summary>Not --list, which helps with any task.</summary>
    private static readonly HashSet<string> Actions = ["--create", "--describe", "--alter", "--delete", "--reset-offsets"];

    public static IReadOnlyList<string> Find(LabRun run, LabTask task)
    {
        var texts = task.Hints.Select(hint => hint.Say).Prepend(task.Ask).Append(task.Shows);
        return Find(run.Told(run.Lab.Page), string.Join('\n', texts.Select(text => text?.Shown())));
    }

    /// <summary>
    /// The story's commands whose tool the task names, and whose action too if it names any. Those with the fewest options that it does not
    /// name come first.
    /// </summary>
    /// <param name="story">Markdown.</param>
    /// <param name="taskText">Everything that the lab says about the task.</param>
    internal static IReadOnlyList<string> Find(string story, string taskText)
    {
        var named = Words(taskText).ToHashSet(StringComparer.Ordinal);
        named.Add("--bootstrap-server");
        return
        [
            .. Command().Matches(ContinuedLine().Replace(story, " "))
                .Select(match => match.Groups["command"].Value.Trim())
                .Distinct(StringComparer.Ordinal)
                // A command with a variable works only together with the lines before it.
                .Where(command => !command.Contains('$', StringComparison.Ordinal))
                .Where(command => named.Contains(Words(command).First()))
                .Where(command => !named.Overlaps(Actions) || Words(command).Where(Actions.Contains).All(named.Contains))
                .OrderBy(command => Words(command).Count(word => !named.Contains(word)))
                .Take(MaxCommands),
        ];
    }

    private static IEnumerable<string> Words(string text) => ToolOrOption().Matches(text).Select(match => match.Value);

    /// <summary>A tool with arguments, as inline code or as a line of a code block.</summary>
    [GeneratedRegex(@"`(?<command>kafka-[a-z-]+(\.sh)? [^`\n]+)`|^ *(?<command>kafka-[a-z-]+(\.sh)? .+)$", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex(@" *\\\r?\n *")]
    private static partial Regex ContinuedLine();

    [GeneratedRegex(@"kafka-[a-z-]+(?=\.sh| )|--[a-z-]+")]
    private static partial Regex ToolOrOption();
}
