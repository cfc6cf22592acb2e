namespace KafkaQuiz.Data.Classes;

/// <summary>The part of a member that says who the person is, as opposed to the account and its work.</summary>
internal sealed record RosterIdentity(
    string Name, string Number, string Department, string Email, string Group, string Team, string CertificateName, int MoreTime, bool IsUnverified)
{
    /// <summary>An account about which the class knows nothing.</summary>
    public static RosterIdentity Unknown { get; } = new("", "", "", "", "", "", "", 0, IsUnverified: true);

    /// <summary>When the person was enrolled. A relative deadline counts from it, whichever account they turn out to have.</summary>
    public DateTimeOffset? EnrolledAt { get; init; }

    /// <summary>Null unless the person's completion deadline was ever moved.</summary>
    public MovedDeadline? Deadline { get; init; }

    public static RosterIdentity FromMember(ClassMember member) => new(
        member.Name,
        member.StudentNumber,
        member.Department,
        member.Email,
        member.GroupName,
        member.Team,
        member.CertificateName,
        member.MoreTime,
        member.IsUnverified)
    {
        EnrolledAt = member.ListedAt ?? member.AddedAt,
        Deadline = member.CompleteByChangedAt is { } changedAt ? new(member.CompleteBy, changedAt, member.CompleteByChangedBy) : null,
    };

    public void WriteTo(ClassMember member)
    {
        member.Name = Name;
        member.StudentNumber = Number;
        member.Department = Department;
        member.Email = Email;
        member.GroupName = Group;
        member.Team = Team;
        member.CertificateName = CertificateName;
        member.MoreTime = MoreTime;
        member.IsUnverified = IsUnverified;
        member.ListedAt = EnrolledAt == member.AddedAt ? null : EnrolledAt;
        member.CompleteBy = Deadline?.CompleteBy;
        member.CompleteByChangedAt = Deadline?.ChangedAt;
        member.CompleteByChangedBy = Deadline?.ChangedBy;
    }

    /// <summary>Empty for a number that was only typed. On a roster entry, it would draw the grades of whoever really has it.</summary>
    internal string VerifiedNumber => IsUnverified ? "" : Number;

    /// <summary>This identity, with its blanks filled from another one of the same person.</summary>
    public RosterIdentity FilledFrom(RosterIdentity other) => new(
        Either(Name, other.Name),
        Either(Number, IsUnverified ? other.Number : other.VerifiedNumber),
        Either(Department, other.Department),
        Either(Email, other.Email),
        Either(Group, other.Group),
        Either(Team, other.Team),
        Either(CertificateName, other.CertificateName),
        Math.Max(MoreTime, other.MoreTime),
        IsUnverified && other.IsUnverified)
    {
        EnrolledAt = new[] { EnrolledAt, other.EnrolledAt }.Min(),
        Deadline = new[] { Deadline, other.Deadline }.MaxBy(deadline => deadline?.ChangedAt),
    };

    private static string Either(string first, string second) => first.Length > 0 ? first : second;

    internal sealed record MovedDeadline(DateTimeOffset? CompleteBy, DateTimeOffset ChangedAt, Guid? ChangedBy);
}
