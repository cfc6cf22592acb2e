using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Statistics.Items;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>Picks the few questions and tasks that the staff should act on: those that may be wrong, then those that were missed.</summary>
internal static class ActionItems
{
    public const int MaxItems = 5;

    /// <summary>Below this mean score, a sound question is worth going through again.</summary>
    private const double TeachAgainBelow = 0.5;

    public static List<ItemLine> Find(IEnumerable<AssignmentFigures> assignments, AttemptRule rule)
    {
        var found =
            from figures in assignments
            let findings = figures.Questions.Select(question => question.Finding).Concat(figures.Tasks.Select(task => task.Finding))
            from pair in ItemLines.Of(figures, rule).Zip(findings)
            let line = pair.First with { Assignment = figures.Assignment }
            where line.Item is { N: >= Findings.MinAnswersForTentative }
            let isDoubtful = pair.Second is Finding.RunsBackwards or Finding.UnderGuessing or Finding.TooHard
            where isDoubtful || line.Item!.Facility.Value < TeachAgainBelow
            orderby isDoubtful descending, Findings.HasEnough(line.Item!) descending, line.Item!.Facility.Value
            select isDoubtful || Findings.Tentative(line.Item!) is not null ? line : line with { Advice = TeachAgain, IsFaulty = false };
        return [.. found.Take(MaxItems)];
    }

    private static string TeachAgain =>
        T("평균 득점이 절반에 못 미칩니다. 수업에서 다시 다루세요.", "The class earned less than half of its points. Go through it again.");
}
