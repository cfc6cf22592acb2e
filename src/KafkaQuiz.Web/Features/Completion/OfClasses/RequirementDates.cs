using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>
/// Dates a requirement by the work since which it has been met. The rule itself knows only the best result and the time of its evaluation,
/// by which a better retake, or a late release of results, would make a learner late.
/// </summary>
internal static class RequirementDates
{
    public static Requirement Date(this WorkHistory history, Requirement requirement)
    {
        if (requirement is not { MetAt: { } judgedAt, Least: { } least }) return requirement;
        var since = requirement switch
        {
            _ when FindAssignment(requirement) is { } id => DateAssignment(history.Timelines.GetValueOrDefault(id), least, judgedAt),
            { Kind: RequirementKind.Total } => DateTotal(history, least, judgedAt),
            _ => DateChapter(history, requirement.Of, least),
        };
        return since < judgedAt ? requirement with { MetAt = since } : requirement;
    }

    /// <summary>The assignment whose result decides a requirement; null if none does.</summary>
    public static Guid? FindAssignment(Requirement requirement) =>
        requirement.Kind == RequirementKind.Assignment ? Guid.Parse(requirement.Of) : requirement.AssignmentId;

    private static DateTimeOffset? DateChapter(WorkHistory history, string chapter, decimal least)
    {
        var from = history.Class.NeedsNewWork ? history.Class.TermStart(history.Member) : DateTimeOffset.MinValue;
        return history.Quizzes.Find(quiz => quiz.Scope == chapter && quiz.At >= from && Reaches(quiz.Percent, least))?.At;
    }

    private static DateTimeOffset? DateAssignment(ResultTimeline? timeline, decimal least, DateTimeOffset judgedAt) =>
        timeline is null ? null : FindSince([timeline], timeline.GetResult, least, judgedAt);

    private static DateTimeOffset? DateTotal(WorkHistory history, decimal least, DateTimeOffset judgedAt)
    {
        var policy = history.Class.GetTotalPolicy();
        var counted = history.Assignments.FindAll(assignment =>
            history.Standings.GetValueOrDefault(assignment.Id) is not { Excused: true }
            && (assignment.IsFor(history.Member) || history.Timelines.ContainsKey(assignment.Id)));
        return FindSince(history.Timelines.Values, GetTotal, least, judgedAt);

        int? GetTotal(DateTimeOffset at) => policy.Final(counted.ConvertAll(work => work.ToTotalItem(GetReleased(work, at)))).Value;

        int? GetReleased(Assignment assignment, DateTimeOffset at) =>
            assignment.HoldsResults(history.Now) ? null : history.Timelines.GetValueOrDefault(assignment.Id)?.GetResult(at);
    }

    /// <summary>Goes back in time while the minimum is reached: where the last attempt or the mean counts, a pass can be lost.</summary>
    private static DateTimeOffset? FindSince(
        IEnumerable<ResultTimeline> timelines, Func<DateTimeOffset, int?> getResult, decimal least, DateTimeOffset judgedAt) => timelines
        .SelectMany(timeline => timeline.Steps.Select(step => step.At))
        .Where(at => at <= judgedAt)
        .OrderDescending()
        .TakeWhile(at => Reaches(AssignmentTexts.Exact(getResult(at)), least))
        .Min(at => (DateTimeOffset?)at);

    private static bool Reaches(decimal? percent, decimal least) =>
        percent is { } value && GradeRounding.Round(value) >= GradeRounding.Round(least);
}
