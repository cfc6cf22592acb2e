using KafkaQuiz.Assessment;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>
/// An assignment counts a lab's best score, but data that was lost before the pass limits the whole attempt, including its earlier scores.
/// The attempt's last grading decides, so an undo lifts the limit. A restart is another attempt.
/// </summary>
internal static class LostDataRule
{
    /// <param name="gradings">One member's gradings that count for an assignment, oldest first.</param>
    /// <param name="getCredit">The share of its points that a grading keeps under the late policy.</param>
    /// <returns>The gradings as they count, in the same order.</returns>
    public static List<LabGradingRow> Apply(List<LabGradingRow> gradings, Func<LabGradingRow, Fraction> getCredit)
    {
        if (gradings.TrueForAll(grading => grading.LossCap is null)) return gradings;

        var lastOfAttempt = gradings.GroupBy(grading => grading.Session)
            .Where(attempt => attempt.All(grading => grading.Work.Share < Fraction.One))
            .ToDictionary(attempt => attempt.Key, attempt => attempt.Last());
        var counted = new List<LabGradingRow>();
        foreach (var grading in gradings)
        {
            if (lastOfAttempt.GetValueOrDefault(grading.Session) is not { LossCap: { } cap } last
                || grading == last || grading.Work.Share <= cap)
            {
                counted.Add(grading);
                continue;
            }

            // Where the last grading earns as much, it is the one that counts, because it shows the loss.
            bool isReplaced = last.Work.Share * getCredit(last) >= cap * getCredit(grading);
            if (!isReplaced) counted.Add(grading with { Work = grading.Work with { Share = cap } });
        }

        return counted;
    }
}
