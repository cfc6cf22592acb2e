using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Accounts;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Assignments;

/// <summary>Later times for one member.</summary>
internal static class Extension
{
    /// <summary>Writes a later due time into how a member stands. The assignment then stays open until it.</summary>
    /// <param name="standing">The member's.</param>
    /// <param name="dueAt">By the clock of the class; empty takes the extension back.</param>
    /// <param name="assignment">The assignment.</param>
    /// <param name="zone">That of the class.</param>
    /// <param name="errors">Told what is wrong with it.</param>
    public static void Fill(AssignmentStanding standing, string dueAt, Assignment assignment, TimeZoneInfo zone, FormErrors errors)
    {
        // A form sends back what it showed, without the seconds.
        if (dueAt == ClassTime.Write(standing.DueAt, zone)) return;
        standing.DueAt = string.IsNullOrWhiteSpace(dueAt) ? null : ClassTime.Read(dueAt, zone);
        if (standing.DueAt is null && !string.IsNullOrWhiteSpace(dueAt)) errors["dueAt"] = T("날짜와 시각을 2027-03-02 23:59처럼 입력해 주세요.", "Enter a date and time such as 2027-03-02 23:59.");
        else if (standing.DueAt <= assignment.DueAt || standing.DueAt < standing.SittingEndsAt)
            errors["dueAt"] = T("연장한 마감은 원래 마감보다 늦어야 합니다.", "An extension must end after the original due date.");
        standing.SetExtension(standing.DueAt, standing.DueAt > assignment.ClosesAt ? standing.DueAt : null);
    }

    /// <summary>Moves the member's own times where an attempt that got minutes of its own goes on beyond them: those make it neither late nor closed.</summary>
    /// <param name="standing">The member's.</param>
    /// <param name="hadTimes">Theirs before.</param>
    /// <param name="end">When the attempt would have ended.</param>
    /// <param name="more">How much later it ends now.</param>
    public static void KeepOpen(AssignmentStanding standing, AssignmentTimes hadTimes, DateTimeOffset end, TimeSpan more)
    {
        // Minutes that the member has come on top of their own times.
        var given = TimeSpan.FromMinutes(standing.MoreMinutes);
        if (hadTimes.DueAt < end + more) standing.DueAt = (hadTimes.DueAt < end ? hadTimes.DueAt : end) + more - given;
        if (hadTimes.ClosesAt < end + more) standing.ClosesAt = end + more - given;
    }
}
