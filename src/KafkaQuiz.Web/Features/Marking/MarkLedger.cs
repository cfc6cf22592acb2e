using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Data.Marking;

namespace KafkaQuiz.Web.Features.Marking;

/// <summary>What a mark earns, the same for a new mark and for one whose rubric has changed.</summary>
internal static class MarkLedger
{
    /// <summary>Sets the items that apply, and with them the share that the mark gives.</summary>
    public static void Apply(this EssayMark mark, IReadOnlyList<RubricEntry> items)
    {
        var points = items.Select(item => item.Points).Append(mark.Adjustment / 100m);
        mark.Items = RubricEntry.WriteList(items);
        mark.Fraction = EssayGrading.Share(points, mark.OutOf / 100m).ToString();
    }
}
