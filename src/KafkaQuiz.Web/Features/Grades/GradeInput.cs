using System.Globalization;
using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>The three fields in which every route takes a grade. <c>points</c> and <c>percent</c> mean the same on all of them.</summary>
/// <param name="Grade">As it is typed.</param>
/// <param name="Points">Out of the maximum.</param>
/// <param name="Percent">From 0 to 100.</param>
internal readonly record struct GradeInput(string? Grade, decimal? Points, decimal? Percent)
{
    /// <summary>The grade as it would be typed; null if none is given.</summary>
    public string? Text => Grade ?? (Percent is { } percent ? Format(percent) + "%" : Points is { } points ? Format(points) : null);

    /// <summary>What is wrong with the numbers, if anything. A typed grade is checked where it is read.</summary>
    public (string Field, string Message)? Check(decimal outOf)
    {
        if (Grade is not null) return null;
        if (Percent is < 0 or > 100) return ("percent", T("percent는 0에서 100 사이여야 합니다.", "percent must be from 0 to 100."));
        if (Points < 0 || Points > outOf)
            return ("points", T($"points는 0에서 {outOf:0.##} 사이여야 합니다.", $"points must be from 0 to {outOf:0.##}."));

        // A gradebook cell that is sent back has both, with the points rounded.
        if (Points is not { } points || Percent is null || TypedGrade.Read(Text!, outOf) is not { } result) return null;
        if (GradeRounding.ToPoints(result, outOf) == points || TypedGrade.Read(Format(points), outOf) == result) return null;
        return ("points", T("points와 percent가 서로 다른 점수입니다. 하나만 보내세요.", "points and percent are different grades. Send only one of them."));
    }

    /// <summary>Whether it is a result that was read and sent back, which has both numbers. That must not become a manual grade.</summary>
    public bool RepeatsResult(int? result) => Points is not null && Percent is not null && TypedGrade.Read(Text!, 100) == result;

    private static string Format(decimal number) => number.ToString(CultureInfo.InvariantCulture);
}
