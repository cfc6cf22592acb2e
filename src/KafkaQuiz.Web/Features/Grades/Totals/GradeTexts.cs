using System.Globalization;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Points and totals in words, the same on every page.</summary>
internal static class GradeTexts
{
    public static string CurrentTotal => T("현재 총점", "Current total");

    public static string FinalTotal => T("최종 총점", "Final total");

    public static string FinalGrades => T("최종 성적", "Final grades");

    public static string Categories => T("평가 영역", "Categories");

    public static string NoScale => T("먼저 등급 기준을 정해 주세요.", "Choose a grading scale first.");

    /// <summary>What distinguishes the two totals.</summary>
    public static string TotalsExplained => T(
        "현재 총점은 점수가 있거나 마감된 과제만으로 계산합니다. 최종 총점은 점수가 없는 과제를 모두 0점으로 계산하며, 등급과 수료에 쓰입니다.",
        "The current total covers only work that is graded or closed. "
        + "The final total counts every blank as 0, and decides letter grades and completion.");

    /// <summary>A number with up to two decimals.</summary>
    public static string Number(decimal value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>Reads a percentage from 0 to 100 with up to two decimals, with or without its sign; null for anything else.</summary>
    public static decimal? ParsePercent(string? typed)
    {
        decimal? value = TypedNumber.Points((typed ?? "").Trim().TrimEnd('%'));
        return value is >= 0 and <= 100 && decimal.Round(value.Value, 2) == value ? value : null;
    }

    /// <summary>Whether an assignment has a maximum other than 100, so that its points differ from its percentage.</summary>
    public static bool HasOwnMaximum(Assignment assignment) => assignment.FullMarks != 100;

    /// <summary>The points of a result; null if there is no result.</summary>
    public static decimal? Points(int? result, Assignment assignment) =>
        result is { } millionths ? GradeRounding.ToPoints(millionths, assignment.FullMarks) : null;

    /// <summary>The points alone, for a table whose header states the maximum; a dash if there is no result.</summary>
    public static string PointsCell(int? result, Assignment assignment) =>
        HasOwnMaximum(assignment) && Points(result, assignment) is { } points ? Number(points) : AssignmentTexts.Score(result);

    /// <summary><c>33 / 80 (41.25 %)</c>; out of 100, <c>41.25 / 100</c>.</summary>
    public static string Result(int result, Assignment assignment) => Result(result, assignment.FullMarks);

    /// <summary>The same for any maximum.</summary>
    public static string Result(int result, decimal maximum)
    {
        string percent = AssignmentTexts.Score(result);
        if (maximum == 100) return T($"{percent} / 100점", $"{percent} / 100");
        return $"{Number(GradeRounding.ToPoints(result, maximum))} / {Number(maximum)} ({percent} %)";
    }

    /// <summary>The same inside a sentence, where "out of 100" goes without saying.</summary>
    public static string ResultInSentence(int result, Assignment assignment) =>
        HasOwnMaximum(assignment) ? Result(result, assignment) : T($"{AssignmentTexts.Score(result)}점", AssignmentTexts.Score(result));

    /// <summary>How an assignment enters the total, in a few words; null for an ordinary one in a class without categories.</summary>
    public static string? Role(Assignment assignment, IReadOnlyList<GradeCategory> categories)
    {
        if (assignment.Bonus > 0) return T("가산점 +", "Bonus +") + Number(assignment.Bonus / 100m);
        if (categories.Count == 0) return null;
        return FindCategory(assignment, categories)?.Name ?? T("영역 없음", "No category");
    }

    /// <summary>Null for extra credit and for an assignment outside the categories.</summary>
    public static GradeCategory? FindCategory(Assignment assignment, IReadOnlyList<GradeCategory> categories) =>
        assignment.Bonus > 0 ? null : categories.FirstOrDefault(category => category.Id == assignment.Category);

    /// <summary>Whether an assignment has a weight, but is left out of the total because it is in no category.</summary>
    public static bool LacksCategory(Assignment assignment, IReadOnlyList<GradeCategory> categories) =>
        categories.Count > 0 && assignment is { Bonus: 0, Weight: > 0 } && FindCategory(assignment, categories) is null;

    /// <summary>A category with its weight: <c>Quizzes 30%, lowest 1 dropped</c>.</summary>
    public static string Describe(GradeCategory category)
    {
        string text = $"{category.Name} {Number(category.Weight)}%";
        if (category.DropLowest == 0) return text;
        return text + T($"(최저 점수 {category.DropLowest}개 제외)", $" (lowest {category.DropLowest} dropped)");
    }
}
