using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>
/// The values that a task's own text gives the learner. Its <c>expects</c> and the tasks that it comes after may give a name or a text,
/// but their numbers mean other things.
/// </summary>
internal sealed partial class TaskStatement(Lab lab, LabTask task)
{
    private readonly string _text =
        string.Join('\n', [task.Expects?.Ko, task.Expects?.En, .. ListWithPrerequisites(lab, task).Select(ReadText)]);

    private readonly HashSet<decimal> _numbers =
        [.. Number().Matches(ReadText(task)).Select(match => ParseNumber(match.Value)).OfType<decimal>()];

    /// <summary>The names of the facts that the task asks for.</summary>
    public IReadOnlyList<string> AskedFacts { get; } = [.. task.Check.Everything().OfType<AnswerFact>().Select(check => check.Fact.Name)];

    /// <summary>Zero always counts as stated, because nobody has to work it out.</summary>
    public bool States(string value) => ParseNumber(value) is { } number ? number == 0 || _numbers.Contains(number) : Contains(value);

    /// <summary>"13 days" does not say "3 days".</summary>
    private bool Contains(string value) => _text.Contains(value, StringComparison.Ordinal)
        && (value is not [>= '0' and <= '9', ..]
            || Regex.IsMatch(_text, "(?<![0-9][.,]?)" + Regex.Escape(value), RegexOptions.None, TimeSpan.FromSeconds(1)));

    private static string ReadText(LabTask task) => task.Ask.Ko + "\n" + task.Ask.En;

    public static List<LabTask> ListWithPrerequisites(Lab lab, LabTask task)
    {
        List<LabTask> found = [task];
        for (int index = 0; index < found.Count; index++)
            found.AddRange([.. lab.Tasks.Where(other => found[index].After.Contains(other.Id) && !found.Contains(other))]);
        return found;
    }

    private static decimal? ParseNumber(string text) =>
        decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal number) ? number : null;

    // Not the digits within a name: payments-7f3k says no number.
    [GeneratedRegex(@"(?<![A-Za-z0-9_.-])[0-9][0-9,]*(\.[0-9]+)?(?![A-Za-z0-9_-])")]
    private static partial Regex Number();
}
