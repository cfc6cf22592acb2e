using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Kinds;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>
/// The answers to the open questions of an instructor's lab. A check's subject may be one: "Which topic is the largest?", then "Shorten
/// its retention". So may what the check observes: "How many partitions does it have?"
/// </summary>
/// <param name="lab">The graded lab.</param>
/// <param name="open">All checks of the tasks that still ask a question.</param>
/// <param name="scene">The cluster that was graded.</param>
internal sealed partial class AskedValues(Lab lab, IReadOnlyList<Check> open, Scene scene)
{
    private readonly List<string> _fixedAnswers = [.. open.SelectMany(ListFixedAnswers).Where(answer => answer.Length > 0)];

    /// <summary>The topics and groups that are both checked and the answer to a question.</summary>
    private readonly HashSet<string> _names = ListAskedNames(lab, open);

    /// <returns>Null in a lab of the course, and once every question is answered.</returns>
    public static AskedValues? Find(Lab lab, IReadOnlyList<TaskVerdict> verdicts, Scene scene)
    {
        if (lab.Answers.Count == 0 || !OwnLab.IsOwn(lab.Definition.Id)) return null;
        var open = lab.Tasks
            .Where((task, index) => verdicts[index].DoneAt is null && task.Check.NeedsAnswer())
            .SelectMany(task => task.Check.Everything())
            .ToList();
        return open.Count == 0 ? null : new(lab, open, scene);
    }

    /// <summary>Also masks a partition, which is written as its topic, a hyphen and its number.</summary>
    public string MaskNames(string text) => MaskNames(text, _names);

    public static string MaskNames(string text, HashSet<string> names) => Name().Replace(
        text, name => names.Contains(name.Value) || names.Contains(PartitionSuffix().Replace(name.Value, "")) ? "?" : name.Value);

    public bool AreRevealedBy(Check check, Phrase report, TemplateReader learner)
    {
        // An answer's verdict only quotes the learner. Withholding it would tell them that they are right.
        var observers = check.Everything().Where(part => part.Within.Count == 0 && part.Answers.Count == 0).ToList();
        if (observers.Count == 0) return false;

        var facts = open.OfType<AnswerFact>().Select(question => question.Fact);
        if (facts.Any(fact => observers.Exists(observer => CheckKinds.For(observer).States(observer, fact)) && Exists(fact))) return true;

        // A fixed answer does not say what it is about, so any value that the observation shows counts.
        var (korean, english) = (learner.ListValues(report.Ko).ToList(), learner.ListValues(report.En).ToList());
        return _fixedAnswers.Exists(answer => AreAnswer(korean, english, answer));
    }

    private static IEnumerable<string> ListFixedAnswers(Check check) => check switch
    {
        AnswerNumber { EqualTo: { } number } => [number.ToString(CultureInfo.InvariantCulture)],
        AnswerText { Text: var text } => text.OneOf ?? [text.EqualTo ?? text.Contains ?? ""],
        _ => [],
    };

    public static HashSet<string> ListAskedNames(Lab lab, IEnumerable<Check> open)
    {
        var subjects = ListSubjects(EvidenceNeeds.Of(lab));
        return [.. subjects.Intersect(open.OfType<AnswerText>().SelectMany(ListFixedAnswers), StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>The topics and groups that checks are about.</summary>
    public static IEnumerable<string> ListSubjects(EvidenceNeeds needs) =>
        needs.Topics.Concat(needs.Configs.Keys).Concat(needs.Groups).Concat(needs.Commits);

    public static IEnumerable<string> ListTextAnswers(Check check) => check.Everything().OfType<AnswerText>().SelectMany(ListFixedAnswers);

    /// <summary>A value may be a list, or have a unit: <c>1, 2, 3</c>, <c>3 partitions</c>.</summary>
    private static bool AreAnswer(List<string> korean, List<string> english, string answer)
    {
        if (ParseNumber(answer) is { } number)
            return english.SelectMany(value => Number().Matches(value)).Any(match => ParseNumber(match.Value) == number);

        // What comes from the cluster is the same in both languages, unlike its unit.
        string word = $"(?<![A-Za-z0-9_-]){Regex.Escape(answer)}(?![A-Za-z0-9_-])";
        bool HasAnswer(string value) => Regex.IsMatch(value, word, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        return korean.Exists(HasAnswer) && english.Exists(HasAnswer);
    }

    private static decimal? ParseNumber(string text) =>
        decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal number) ? number : null;

    [GeneratedRegex(@"[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*")]
    private static partial Regex Name();

    [GeneratedRegex(@"-[0-9]+\z")]
    private static partial Regex PartitionSuffix();

    // Not the digits within a name, such as orders-3.
    [GeneratedRegex(@"(?<![A-Za-z0-9_.-])-?[0-9]+(,[0-9]{3})*(\.[0-9]+)?(?![A-Za-z0-9_-])")]
    private static partial Regex Number();

    /// <summary>Without a value there is nothing to hide, and the learner needs to read that the topic or the commit is missing.</summary>
    private bool Exists(Fact fact) => FactReading.TryRead(fact, scene, AnswerChecks.Expected, out _, out _);
}
