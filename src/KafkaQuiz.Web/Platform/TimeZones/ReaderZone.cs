using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Platform.TimeZones;

/// <summary>The time zone in which the current request's reader sees times.</summary>
/// <param name="Zone">Its identifier is of the IANA database: <c>Asia/Seoul</c>.</param>
/// <param name="From">How the server came to know it.</param>
internal sealed partial record ReaderZone(TimeZoneInfo Zone, ReaderZone.Origin From)
{
    internal enum Origin
    {
        /// <summary>Nobody said: Korean time for readers of Korean, UTC for others.</summary>
        Assumed,

        /// <summary>The browser's own, told by a script.</summary>
        Browser,

        /// <summary>Chosen by hand.</summary>
        Chosen,
    }

    // Korea has no daylight saving time; the system's list of zones may be missing.
    private static readonly TimeZoneInfo Korea = TimeZoneInfo.CreateCustomTimeZone("Asia/Seoul", TimeSpan.FromHours(9), null, null);
    private static readonly TimeZoneInfo Universal = TimeZoneInfo.CreateCustomTimeZone("UTC", TimeSpan.Zero, null, null);
    private static readonly AsyncLocal<ReaderZone?> Ambient = new();

    /// <summary>That of the request; also for what is rendered for it later, such as the live parts of a page.</summary>
    public static ReaderZone Current
    {
        get => Ambient.Value ?? Default;
        set => Ambient.Value = value;
    }

    public static ReaderZone Default => new(Language.Current == Language.Korean ? Korea : Universal, Origin.Assumed);

    /// <summary>The zone of an identifier, or null if this machine knows none of that name.</summary>
    public static TimeZoneInfo? Find(string? id) => id switch
    {
        null or "" => null,
        "Asia/Seoul" => Korea,
        "UTC" => Universal,
        _ => IsIdentifier().IsMatch(id) && TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : null,
    };

    /// <summary>The zones that this machine knows, by name, with their distance from UTC at a time.</summary>
    /// <param name="chosen">The zone in force. It is offered even if it is an alias that the system does not list, such as Etc/UTC.</param>
    public static IEnumerable<(string Id, string Offset)> Choices(DateTimeOffset at, string? chosen = null) =>
        GetIanaIds(TimeZoneInfo.GetSystemTimeZones())
            .Concat(["Asia/Seoul", "UTC", Current.Zone.Id, Find(chosen) is null ? "UTC" : chosen!])
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Select(id => (id, Offset(Find(id)!, at)));

    /// <summary>The IANA identifiers of the zones that name a place. Windows lists zones by names of its own, which are converted.</summary>
    internal static IEnumerable<string> GetIanaIds(IEnumerable<TimeZoneInfo> systemZones)
    {
        foreach (var zone in systemZones)
        {
            var id = zone.Id;
            if (!zone.HasIanaId && !TimeZoneInfo.TryConvertWindowsIdToIanaId(zone.Id, out id)) continue;
            if (!id.StartsWith("Etc/", StringComparison.Ordinal) && id.Contains('/', StringComparison.Ordinal) && Find(id) is not null) yield return id;
        }
    }

    // Systems keep zones as files of these names: nothing else may be looked up by a name that a request gives.
    [GeneratedRegex("^[A-Za-z]{2,20}(/[A-Za-z0-9_+-]{1,30}){1,2}$", RegexOptions.CultureInvariant)]
    private static partial Regex IsIdentifier();

    /// <summary>A zone as it is shown: <c>Asia/Seoul (GMT+9)</c>, or just <c>UTC</c>.</summary>
    public static string Label(string id, string offset) => id == offset ? id : $"{id.Replace('_', ' ')} ({offset})";

    /// <summary>Distance from UTC at a time: <c>GMT+9</c>, <c>GMT-3:30</c>, <c>UTC</c>.</summary>
    public static string Offset(TimeZoneInfo zone, DateTimeOffset at)
    {
        var offset = zone.GetUtcOffset(at);
        if (offset == TimeSpan.Zero) return "UTC";
        var minutes = offset.Minutes == 0 ? "" : offset.ToString("\\:mm", CultureInfo.InvariantCulture);
        return string.Create(CultureInfo.InvariantCulture, $"GMT{(offset < TimeSpan.Zero ? '-' : '+')}{Math.Abs(offset.Hours)}{minutes}");
    }
}
