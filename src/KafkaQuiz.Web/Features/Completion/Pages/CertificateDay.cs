using System.Globalization;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Pages;

/// <summary>A day as certificates write it. It does not depend on the reader's time zone.</summary>
internal static class CertificateDay
{
    public static string Of(DateOnly day) => day.ToString(T("yyyy년 M월 d일", "d MMMM yyyy"), CultureInfo.InvariantCulture);

    /// <summary>The zone of a certificate's dates: that of its class when it was issued, or else Korea's.</summary>
    public static TimeZoneInfo GetZone(string? stored) => ReaderZone.Find(stored) ?? ReaderZone.Find("Asia/Seoul")!;

    /// <summary>A file writes all its times in one zone. This moves a time so that it reads there as it does on its certificate.</summary>
    public static DateTimeOffset? Shift(DateTimeOffset? time, TimeZoneInfo? certificate, TimeZoneInfo file)
    {
        if (time is not { } at || certificate is null || certificate.Id == file.Id) return time;

        var local = TimeZoneInfo.ConvertTime(at, certificate).DateTime;
        return new DateTimeOffset(local, file.GetUtcOffset(local));
    }
}
