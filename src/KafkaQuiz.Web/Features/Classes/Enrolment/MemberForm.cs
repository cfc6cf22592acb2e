using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>The member details that an instructor can edit.</summary>
/// <param name="Role">The role in the class.</param>
/// <param name="Name">The name on the roster; empty to use the account name.</param>
/// <param name="StudentNumber">학번.</param>
/// <param name="Department">학과.</param>
/// <param name="Group">The group within the class; empty for none.</param>
[WritesBack(typeof(MemberJson))]
public sealed record MemberForm(
    [Values(typeof(ClassRole))] string? Role, string? Name, string? StudentNumber, string? Department, string? Group)
{
    private const int MostTime = 10;

    /// <summary>The member's time multiplier for every timed assignment, such as 1.5; 1 for no extra time. Unchanged if omitted.</summary>
    public decimal? TimeFactor { get; init; }

    /// <summary>The team (조) within the group; empty for none.</summary>
    public string? Team { get; init; }

    /// <summary>True approves an account that joined with the class code as a separate learner, without a roster entry.</summary>
    public bool? Verified { get; init; }

    /// <summary>
    /// An alternative to the roster name that certificates may use; empty for none. Setting it resolves the learner's request.
    /// </summary>
    public string? CertificateName { get; init; }

    /// <summary>True declines the name that the learner requested for certificates.</summary>
    public bool? DeclineCertificateName { get; init; }

    /// <summary>True declines the learner's request to leave. To approve it, remove the member.</summary>
    public bool? DeclineLeave { get; init; }

    /// <summary>Writes the form into a member; what is left out stays as it is.</summary>
    /// <returns>What is wrong with it.</returns>
    internal FormErrors Fill(ClassMember member)
    {
        var errors = new FormErrors();
        if (Role is not null)
        {
            if (MemberTexts.ReadRole(Role) is { } role) member.Role = role;
            else errors["role"] = T("역할은 learner, assistant, instructor 중 하나입니다.", "The role must be learner, assistant or instructor.");
        }

        if (ClassForm.ReadOptional(Name ?? member.Name, out var fault) is { } name) member.Name = name;
        else errors["name"] = fault;
        if (ReadNumber(StudentNumber ?? member.StudentNumber, out fault) is { } number) member.StudentNumber = number;
        else errors["studentNumber"] = fault;
        if (ClassForm.ReadOptional(Department ?? member.Department, out fault) is { } department) member.Department = department;
        else errors["department"] = fault;
        if (ReadGroup(Group ?? member.GroupName, out fault) is { } group) member.GroupName = group;
        else errors["group"] = fault;
        if (ReadGroup(Team ?? member.Team, out fault) is { } team) member.Team = team;
        else errors["team"] = fault;
        if (ClassForm.ReadOptional(CertificateName ?? member.CertificateName, out fault) is { } certificateName) member.CertificateName = certificateName;
        else errors["certificateName"] = fault;
        if (!string.IsNullOrWhiteSpace(CertificateName) || DeclineCertificateName == true) member.RequestedCertificateName = "";
        if (TimeFactor is not { } factor) return errors;
        if (factor is >= 1 and <= MostTime && decimal.Round(factor, 2) == factor) member.MoreTime = (int)((factor - 1) * 100);
        else errors["timeFactor"] = T($"1에서 {MostTime} 사이의 숫자를 1.5처럼 입력해 주세요.", $"Enter a number from 1 to {MostTime}, such as 1.5.");
        return errors;
    }

    /// <summary>The name of a section or a team; empty where none was typed.</summary>
    /// <returns>Null where it cannot be stored, for <paramref name="fault"/>.</returns>
    internal static string? ReadGroup(string? typed, out string fault)
    {
        fault = "";
        return string.IsNullOrWhiteSpace(typed) ? "" : DisplayName.Read(typed, out fault, ClassMember.GroupMaxLength);
    }

    /// <summary>A student number as typed, also in the wide digits of a Korean keyboard; empty where none was.</summary>
    /// <returns>Null where it cannot be one, for <paramref name="fault"/>.</returns>
    internal static string? ReadNumber(string? typed, out string fault)
    {
        var number = ClassForm.ReadOptional(TypedText.Plain(typed ?? ""), out fault);
        if (number is null || number.Length <= ClassMember.StudentNumberMaxLength) return number;
        fault = T($"학번은 {ClassMember.StudentNumberMaxLength}자까지 입력할 수 있습니다.", $"A student number can have up to {ClassMember.StudentNumberMaxLength} characters.");
        return null;
    }
}
