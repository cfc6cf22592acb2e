using System.Text.RegularExpressions;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Tells by a roster's column of statuses who has left, or whose account is switched off.</summary>
internal static partial class Statuses
{
    /// <summary>The titles under which "True" rules a person out. Under all others, "False" does.</summary>
    public static readonly string[] BlockingTitles = ["blockcredential", "signinblocked", "suspended", "disabled", "accountdisabled", "로그인차단"];

    /// <summary>Null if the status does not rule the person out.</summary>
    public static RosterNote? Doubt(string title, string status)
    {
        string off = BlockingTitles.Contains(RosterTitles.WordBeforeBrackets(title)) ? "true yes" : "false no";
        if (off.Split(' ').Contains(status, StringComparer.OrdinalIgnoreCase))
            return new(RosterCause.NotEnrolled, RosterField.Status, status, title);
        return NotEnrolled().IsMatch(status) ? new(RosterCause.NotEnrolled, RosterField.Status, status) : null;
    }

    [GeneratedRegex(
        "휴학|철회|취소|포기|자퇴|퇴학|제적|퇴사|퇴직|휴직|^졸업$|withdr[ae]w|dropped|inactive|suspended|cancell?ed|on leave|leave of absence"
        + "|^(disabled|deactivated|deprovisioned|unavailable|tobedeleted)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NotEnrolled();
}
