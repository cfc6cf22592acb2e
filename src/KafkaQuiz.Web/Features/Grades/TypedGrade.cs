using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>Grades as people type them and files have them: <c>37</c> out of the full marks, <c>37/40</c> out of others, <c>92.5%</c>.</summary>
internal static class TypedGrade
{
    /// <summary>Most points that an assignment can have.</summary>
    private const int MostPoints = 1000;

    /// <summary>What is said of full marks that cannot be: of a number that <see cref="CanBeFullMarks"/> refuses, and of what is no number.</summary>
    public static string FullMarksFault => T($"만점은 0보다 크고 {MostPoints} 이하여야 합니다.", $"Full marks must be greater than 0 and at most {MostPoints}.");

    public static bool CanBeFullMarks(decimal points) => points is > 0 and <= MostPoints;

    /// <param name="typed">As it was typed.</param>
    /// <param name="outOf">The full marks of the assignment.</param>
    /// <returns>In whole millionths, a half up; null where it is no grade between nothing and full marks.</returns>
    public static int? Read(string typed, decimal outOf)
    {
        var text = TypedText.Plain(typed).Trim();
        if (text.EndsWith('%')) (text, outOf) = (text[..^1], 100);
        else if (text.Split('/') is [var earned, var all]) (text, outOf) = (earned, TypedNumber.Points(all) ?? 0);
        return outOf > 0 && TypedNumber.Points(text) is { } points && points >= 0 && points <= outOf
            ? AssignmentResults.Millionths(Fraction.Of(points) / Fraction.Of(outOf))
            : null;
    }

    /// <summary>A grade as a form shows it; empty for none. Out of 100 it is exact, out of other full marks it has two digits after the point.</summary>
    public static string Write(int? grade, decimal outOf) => grade is { } millionths
        ? Math.Round(millionths * outOf / AssignmentStanding.Whole, outOf == 100 ? 4 : 2, MidpointRounding.AwayFromZero).ToString("0.####", CultureInfo.InvariantCulture)
        : "";
}
