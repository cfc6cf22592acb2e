using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>The days and weeks of a class, in its time zone. Weeks begin on the weekday of its first day, or else on Monday.</summary>
internal sealed class ClassCalendar(Classroom classroom)
{
    private const string DayFormat = "yyyy-MM-dd";

    public TimeZoneInfo Zone { get; } = ReaderZone.Find(classroom.TimeZone)!;

    /// <summary>The first day of week 1; null if weeks are not numbered.</summary>
    public DateOnly? FirstDay => classroom.TermStartsAt is { } start ? GetDay(start) : null;

    /// <returns>Null, with an error for the field, if the text is not a date.</returns>
    public static DateOnly? ParseDay(string field, string? typed, FormErrors errors)
    {
        string text = TypedText.Plain(typed ?? "").Trim();
        bool isDate = DateOnly.TryParseExact(text, DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day);
        // Any other year is a typing error.
        if (isDate && day.Year is >= 2000 and < 2200) return day;
        errors[field] = T("날짜를 2027-03-02처럼 입력해 주세요.", "Enter a date such as 2027-03-02.");
        return null;
    }

    /// <summary>The value of a date field; empty for none.</summary>
    public static string WriteDay(DateOnly? day) => day?.ToString(DayFormat, CultureInfo.InvariantCulture) ?? "";

    /// <summary>A day with its weekday, in the reader's language: <c>Tue 2 Mar</c>.</summary>
    public static string Describe(DateOnly day) =>
        T($"{day.Month}월 {day.Day}일({"일월화수목금토"[(int)day.DayOfWeek]})", day.ToString("ddd d MMM", CultureInfo.InvariantCulture));

    /// <summary>The same with the time of day.</summary>
    public string Describe(DateTimeOffset moment) => Describe(moment, Zone);

    public static string Describe(DateTimeOffset moment, TimeZoneInfo zone) =>
        Describe(CalendarDay.At(moment, zone)) + TimeZoneInfo.ConvertTime(moment, zone).ToString(" HH:mm", CultureInfo.InvariantCulture);

    public DateOnly GetDay(DateTimeOffset moment) => CalendarDay.At(moment, Zone);

    public DateTimeOffset GetStart(DateOnly day) => ToInstant(day.ToDateTime(TimeOnly.MinValue));

    /// <summary>23:59, the usual due time.</summary>
    public DateTimeOffset GetEnd(DateOnly day) => ToInstant(day.ToDateTime(new TimeOnly(23, 59)));

    public DateOnly GetWeekStart(DateTimeOffset moment)
    {
        var day = GetDay(moment);
        int daysIntoWeek = (day.DayOfWeek - (FirstDay?.DayOfWeek ?? DayOfWeek.Monday) + 7) % 7;
        return day.AddDays(-daysIntoWeek);
    }

    /// <summary>From 1; null before the first day, and if the class has none.</summary>
    public int? GetWeekNumber(DateOnly day) => FirstDay is { } first && day >= first ? ((day.DayNumber - first.DayNumber) / 7) + 1 : null;

    private DateTimeOffset ToInstant(DateTime local) => new DateTimeOffset(local, Zone.GetUtcOffset(local)).ToUniversalTime();
}
