using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>A later due time for one member. The assignment stays open for them until then.</summary>
internal static class Extension
{
    /// <summary>Reads the due time of an extension, and checks that it gives the member time.</summary>
    /// <param name="dueAt">In the class's time zone; empty withdraws the extension.</param>
    /// <param name="standing">The member's; null if it is for several.</param>
    /// <param name="zone">That of the class.</param>
    /// <param name="errors">Gets what is wrong with it.</param>
    public static DateTimeOffset? Parse(
        string dueAt, Assignment assignment, AssignmentStanding? standing, TimeZoneInfo zone, FormErrors errors)
    {
        if (string.IsNullOrWhiteSpace(dueAt)) return null;

        // A form or a script sends back what it was shown, without the seconds.
        var grants = standing.GetGrants();
        if (dueAt == ClassTime.Write(grants.ExtendedTo, zone) || dueAt == ClassTime.Write(standing?.DueAt, zone)) return grants.ExtendedTo;

        var extendedTo = ClassTime.Read(dueAt, zone);
        if (extendedTo is null)
            errors["dueAt"] = T("날짜와 시각을 2027-03-02 23:59처럼 입력해 주세요.", "Enter a date and time such as 2027-03-02 23:59.");
        else if (extendedTo <= assignment.DueAt || extendedTo < (grants with { ExtendedTo = null }).Derive().DueAt)
            errors["dueAt"] = T("연장한 마감은 원래 마감보다 늦어야 합니다.", "An extension must end after the original due date.");
        return extendedTo;
    }
}
