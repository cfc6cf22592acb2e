using KafkaQuiz.Data.Classes;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Operations.Regrades;

/// <summary>A verdict's <see cref="LabVerdict.LossCap"/> as evaluations and regradings store it.</summary>
internal static class StoredLossCap
{
    /// <summary>In millionths. It is rounded like the points, so that a verdict at its cap has exactly that share.</summary>
    public static int? From(LabVerdict verdict)
    {
        if (verdict.LossCap is not { } cap || verdict.MaxPoints == 0) return null;
        decimal points = Math.Round(cap * verdict.MaxPoints, 2, MidpointRounding.ToZero);
        return (int)(points / verdict.MaxPoints * AssignmentStanding.Whole);
    }
}
