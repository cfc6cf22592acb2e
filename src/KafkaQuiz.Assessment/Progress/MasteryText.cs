using System.Globalization;
using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How mastery is shown. It is an estimate, so decimals would suggest a precision that it does not have.</summary>
public static class MasteryText
{
    /// <summary>A share (0 to 1) as a whole percentage. It is rounded down, so that it never shows a threshold it has missed.</summary>
    public static string Format(Fraction mastery) =>
        decimal.Floor(GradeRounding.ToPercent(mastery)).ToString("0", CultureInfo.InvariantCulture) + "%";
}
