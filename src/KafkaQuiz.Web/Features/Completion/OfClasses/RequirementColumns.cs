using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Deadlines;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>
/// The columns that the completion export has for an auditor: the pace, and each requirement's score, date, supervision and attempt.
/// Learners who completed under an earlier rule bring that rule's columns along.
/// </summary>
internal sealed class RequirementColumns(ClassCompletionTable table, CourseContent content, TimeZoneInfo zone)
{
    private readonly List<Requirement> _requirements =
    [
        .. table.Rows.SelectMany(row => row.Details)
            .Where(requirement => requirement.Kind is not (RequirementKind.Day or RequirementKind.Letter))
            .DistinctBy(GetKey)
            .OrderBy(requirement => requirement.Kind),
    ];

    public IEnumerable<string> Titles => Names
        .SelectMany(asked => new[] { T($"{asked} (점수)", $"{asked} (score)"), T($"{asked} (충족 일시)", $"{asked} (met on)") })
        .Prepend(T("진도", "Pace"))
        .Concat(Names.SelectMany(asked => new[]
        {
            T($"{asked} (평가 방식)", $"{asked} (supervision)"), T($"{asked} (시도 차수)", $"{asked} (attempt)"),
        }))
        .Concat(Class.HasDeadline ? [DeadlineTexts.ColumnTitle] : []);

    private Classroom Class => table.Seat.Class;

    private IEnumerable<string> Names => _requirements.Select(
        requirement => RequirementTexts.Asked(requirement with { AssignmentId = null }, content, table.Assignments, zone));

    public IEnumerable<SheetValue> GetValues(ClassCompletionRow row)
    {
        yield return row.Pace is { } pace ? DeadlineTexts.DescribeState(pace.State, row.IsLate(Class), Class).Text : "";
        var own = row.Details.Select(row.Review.Correct).ToLookup(GetKey);
        foreach (var column in _requirements)
        {
            var requirement = own[GetKey(column)].FirstOrDefault();

            // A lab is passed or not, so the evidence stands in place of a score.
            yield return requirement?.Evidence is { } evidence
                ? (SheetValue)T($"통과 ({AssignmentTexts.Of(evidence)})", $"Passed ({AssignmentTexts.Of(evidence)})")
                : (SheetValue)requirement?.Result;
            yield return requirement?.MetAt;
        }

        // These come last, so that programs find the other columns where they always were.
        foreach (var requirement in _requirements.Select(column => own[GetKey(column)].FirstOrDefault()))
        {
            yield return RequirementTexts.Describe(requirement?.Supervision);
            yield return (decimal?)requirement?.Attempt;
        }

        if (Class.HasDeadline) yield return row.GetDeadline(Class);
    }

    private static (RequirementKind Kind, string Of, decimal? Least) GetKey(Requirement requirement) =>
        (requirement.Kind, requirement.Of, requirement.Least);
}
