using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>What completes a class, as an instructor types it. What is empty or left out is not asked for.</summary>
/// <param name="Chapters">Least result of a chapter's quiz, by number of the chapter.</param>
/// <param name="Labs">Ids of labs.</param>
/// <param name="Evidence"><c>practice-cluster</c>, <c>own-cluster</c>, <c>self-reported</c>; null: each kind counts.</param>
/// <param name="Assignments">Least result of an assignment, by id.</param>
/// <param name="Total">Least total.</param>
/// <param name="JudgedFrom">By the clock of the class.</param>
public sealed record ClassRuleForm(
    IReadOnlyDictionary<string, string?> Chapters, IReadOnlyList<string> Labs, IReadOnlyList<string>? Evidence, IReadOnlyDictionary<string, string?> Assignments, string? Total,
    string? JudgedFrom)
{
    /// <summary>The class has no completion. All else is left aside then.</summary>
    public bool NoCompletion { get; init; }

    /// <summary>Ids of sections, and of instructors' notes. They are checked when the rule is stored.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Reads the form.</summary>
    /// <param name="assignments">Those of the class.</param>
    /// <param name="zone">That of the class.</param>
    /// <param name="errors">Takes what is wrong; the rule is not to be kept then.</param>
    internal ClassRule Read(CourseContent content, IReadOnlyList<Assignment> assignments, TimeZoneInfo zone, FormErrors errors)
    {
        if (NoCompletion) return new ClassRule { NoCompletion = true };
        var rule = new ClassRule
        {
            Chapters = Results(Chapters, errors, "chapters", number => QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, number).Any() ? T($"{number}장", $"Chapter {number}") : null),
            Labs = [.. Labs.Where(lab => !string.IsNullOrEmpty(lab)).Distinct(StringComparer.Ordinal)],
            Notes = [.. Notes.Where(note => !string.IsNullOrEmpty(note)).Distinct(StringComparer.Ordinal)],
            Evidence = [.. Enum.GetValues<LabEvidence>().Where(kind => Evidence is null || Evidence.Contains(AssignmentTexts.Key(kind)))],
            Assignments = Results(Assignments, errors, "assignments", id => assignments.FirstOrDefault(one => one.Id.ToString() == id) is { } known ? AssignmentTexts.Title(known, content) : null),
            LeastTotal = string.IsNullOrWhiteSpace(Total) ? null : Number(Total, errors, "total"),
            JudgedFrom = string.IsNullOrWhiteSpace(JudgedFrom) ? null : ClassTime.Read(JudgedFrom, zone),
        };
        if (rule.Labs.FirstOrDefault(lab => content.Lab(lab) is null) is { } unknown) errors["labs"] = T($"코스에 없는 실습입니다: {unknown}", $"The course has no such lab: {unknown}");
        if (rule.Labs.Count > 0 && rule.Evidence.Count == 0) errors["evidence"] = T("실습에서 인정할 채점 근거를 하나 이상 선택해 주세요.", "Choose at least one kind of evidence for labs.");
        if (rule.JudgedFrom is null && !string.IsNullOrWhiteSpace(JudgedFrom)) errors["judgedFrom"] = T("날짜와 시각을 2027-06-20 18:00처럼 입력해 주세요.", "Enter a date and time such as 2027-06-20 18:00.");
        else if (rule is { LeastTotal: not null, JudgedFrom: null })
            errors["judgedFrom"] = T("총점은 과제를 낼 때마다 바뀝니다. 총점이 확정되는 수료 판정 시작일을 입력해 주세요.", "The total changes with every new assignment. Enter the date on which it becomes final.");
        if (errors.Count == 0 && rule is { Chapters.Count: 0, Labs.Count: 0, Notes.Count: 0, Assignments.Count: 0, LeastTotal: null })
            errors[""] = T("조건을 하나 이상 정해 주세요.", "Set at least one requirement.");
        return rule;
    }

    /// <summary>A rule as its form shows it.</summary>
    internal static ClassRuleForm Of(ClassRule rule, TimeZoneInfo zone) => new(
        rule.Chapters.ToDictionary(one => one.Of, one => (string?)RequirementTexts.Points(one.Least), StringComparer.Ordinal), rule.Labs, [.. rule.Evidence.Select(AssignmentTexts.Key)],
        rule.Assignments.ToDictionary(one => one.Of, one => (string?)RequirementTexts.Points(one.Least), StringComparer.Ordinal), RequirementTexts.Points(rule.LeastTotal),
        ClassTime.Write(rule.JudgedFrom, zone))
    {
        NoCompletion = rule.NoCompletion,
        Notes = rule.Notes,
    };

    /// <param name="typed">Least results, by what they are asked of.</param>
    /// <param name="errors">Takes what is wrong, with the name of the line.</param>
    /// <param name="field">That of the group.</param>
    /// <param name="name">What people call it; null where there is no such thing.</param>
    private static List<LeastResult> Results(IReadOnlyDictionary<string, string?> typed, FormErrors errors, string field, Func<string, string?> name)
    {
        var results = new List<LeastResult>();
        foreach (var (of, least) in typed.Where(one => !string.IsNullOrWhiteSpace(one.Value)))
        {
            if (name(of) is not { } line) errors[field] = T($"없는 항목입니다: {of}", $"No such item: {of}");
            else if (Number(least!, errors, field) is { } number) results.Add(new(of, number));
            else errors[field] = $"{line}: {errors[field]}";
        }

        return results;
    }

    private static decimal? Number(string typed, FormErrors errors, string field)
    {
        if (TypedNumber.Points(typed) is { } number && number is > 0 and <= 100 && decimal.Round(number, 4) == number) return number;
        errors[field] = T("0보다 크고 100 이하인 점수를 입력하거나, 조건에 넣지 않으려면 비우세요.", "Enter a score greater than 0 and at most 100, or leave it empty if none is required.");
        return null;
    }
}
