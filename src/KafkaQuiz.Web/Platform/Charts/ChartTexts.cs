using System.Globalization;

namespace KafkaQuiz.Web.Platform.Charts;

/// <summary>Numbers and dates as charts and dashboards write them.</summary>
internal static class ChartTexts
{
    /// <summary>In a smaller group one person is more than five percentage points, so a percentage would overstate what is known.</summary>
    public const int MinGroupForPercent = 20;

    /// <summary><c>3/7</c> for a small group, else <c>43%</c>. It is rounded down, so that 100% means everybody.</summary>
    public static string Share(int count, int total) => total < MinGroupForPercent ? $"{count}/{total}" : $"{count * 100 / total}%";

    /// <summary>The same for the mean score of some answers, from 0 to 1. With partial credit the count may be <c>4.5/12</c>.</summary>
    public static string Score(double mean, int answers) =>
        answers < MinGroupForPercent ? $"{Number(mean * answers)}/{answers}" : $"{(int)Math.Floor(Math.Round(mean * 100, 6))}%";

    public static string Day(DateOnly day) => T($"{day.Month}월 {day.Day}일", day.ToString("d MMM", CultureInfo.InvariantCulture));

    /// <summary>With its year, for a day that may be far off.</summary>
    public static string Date(DateOnly day) => T($"{day.Year}년 {Day(day)}", $"{Day(day)} {day.Year}");

    /// <summary>With at most one decimal; a dash for no value.</summary>
    public static string Number(double? value) => value?.ToString("0.#", CultureInfo.InvariantCulture) ?? "–";
}
