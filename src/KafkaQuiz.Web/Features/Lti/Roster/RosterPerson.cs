using System.Text.Json;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Roster;

/// <summary>An active member of an LMS course. Name, address and number are empty where the LMS does not share them.</summary>
internal sealed record RosterPerson(string Subject, ClassRole Role, string Name, string Email, string StudentNumber)
{
    /// <summary>Reads a member of Names and Role Provisioning Services 2.0.</summary>
    /// <returns>Null for a test user, and for somebody who is inactive or neither learns nor teaches in the course.</returns>
    public static RosterPerson? Parse(JsonElement member)
    {
        if (member.MemberText("user_id") is not { Length: > 0 and <= LtiRegistration.IdMaxLength } subject || subject.Any(char.IsControl))
            throw new LmsException(LmsProblem.InvalidResponse, "A member has no usable user_id");
        if (!string.Equals(member.MemberText("status") ?? "Active", "Active", StringComparison.OrdinalIgnoreCase)) return null;
        string[] roles = member.MemberTexts("roles");
        if (LtiRoles.IsTestUser(roles) || LtiRoles.ToClassRole(roles) is not { } role) return null;

        string? email = member.MemberText("email");
        string? number = member.MemberText("lis_person_sourcedid");
        bool hasNumber = number is { Length: <= ClassMember.StudentNumberMaxLength } && !LtiText.IsUnexpanded(number);
        return new RosterPerson(
            subject,
            role,
            LtiText.ReadName(member.MemberText("name")
                ?? FullName.Join(member.MemberText("family_name"), member.MemberText("given_name"))),
            LtiText.IsUnexpanded(email) ? "" : EmailAddress.Read(email) ?? "",
            hasNumber ? LtiText.Clip(number, ClassMember.StudentNumberMaxLength) : "");
    }
}
