using System.Globalization;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Training time is typed and printed in hours, and stored in minutes.</summary>
internal static class TrainingHours
{
    private const int MaxHours = 10_000;

    public static decimal? FromMinutes(int? minutes) => minutes is { } value ? Math.Round(value / 60m, 2) : null;

    public static string? Format(int? minutes) => FromMinutes(minutes)?.ToString("0.##", CultureInfo.InvariantCulture);

    /// <returns>Null if nothing was typed, or if an error was added for the field <c>hours</c>.</returns>
    public static int? ParseMinutes(string? typed, FormErrors errors)
    {
        if (string.IsNullOrWhiteSpace(typed)) return null;
        if (TypedNumber.Read(typed) is >= 0.1m and <= MaxHours and decimal hours) return (int)Math.Round(hours * 60);
        errors["hours"] = T($"시간을 0.1에서 {MaxHours} 사이의 수로 적거나 비워 두세요.", $"Enter hours from 0.1 to {MaxHours}, or leave it empty.");
        return null;
    }
}
