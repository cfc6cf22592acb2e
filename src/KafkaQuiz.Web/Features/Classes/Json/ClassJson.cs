using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Classes.Json;

/// <summary>A class.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">The class name.</param>
/// <param name="Term">The class's term; may be empty.</param>
/// <param name="TimeZone">An IANA time zone identifier.</param>
/// <param name="Role">Your role in the class.</param>
/// <param name="ArchivedAt">UTC; null unless the class is archived.</param>
/// <param name="JoinCode">The class code that learners join with. Returned only to class staff; null while joining is disabled.</param>
/// <param name="DropLowest">The maximum number of lowest results dropped from a learner's total.</param>
/// <param name="TimeFactor">Your time limit multiplier for every exam, as a learner; normally 1.</param>
internal sealed record ClassJson(
    Guid Id,
    string Name,
    string Term,
    string TimeZone,
    [Values(typeof(ClassRole))] string Role,
    DateTimeOffset? ArchivedAt,
    string? JoinCode,
    int DropLowest,
    decimal TimeFactor)
{
    /// <summary>Whether learners are e-mailed a reminder one day before unsubmitted work is due.</summary>
    public bool RemindsOfDue { get; init; }

    /// <summary>Whether it is a company's class.</summary>
    public bool IsCompany { get; init; }

    /// <summary>Whether there is an unread announcement. Set only when listing your classes.</summary>
    public bool HasNews { get; init; }

    /// <summary>
    /// Number of years a learner's record is kept after they leave; 0 if leaving erases the name. A learner sees their own retention
    /// period.
    /// </summary>
    public int RecordYears { get; init; }

    /// <summary>When you asked to leave the class, UTC; null if you have not.</summary>
    public DateTimeOffset? LeaveRequestedAt { get; init; }

    public static ClassJson Of(ClassSeat seat) => new(
        seat.Class.Id, seat.Class.Name, seat.Class.Term, seat.Class.TimeZone, MemberTexts.Key(seat.Role), seat.Class.ArchivedAt,
        seat.IsStaff && seat.Class.JoinCode is { } code ? JoinCodes.Shown(code) : null, seat.Class.DropLowest, MemberTexts.TimeFactor(seat.Member?.MoreTime ?? 0))
    {
        RemindsOfDue = seat.Class.RemindsOfDue == true,
        IsCompany = seat.Class.IsCompany,
        HasNews = seat.HasNews,
        RecordYears = seat is { IsStaff: false, Member: { } own }
            ? RecordRetention.Years(seat.Class, own)
            : seat.Class.KeepsRecords == true ? seat.Class.RecordYears : 0,
        LeaveRequestedAt = seat.Member?.LeaveRequestedAt,
    };

    /// <summary>The same for its instructor, who just changed it.</summary>
    public static ClassJson Of(Classroom classroom) => Of(new ClassSeat(classroom, null, ClassRole.Instructor));
}

/// <summary>A class with its instructors.</summary>
internal sealed record ClassDetailJson(ClassJson Class, IReadOnlyList<string> Teachers, int Learners);

/// <summary>The class that a class code belongs to.</summary>
/// <param name="Id">Id of the class.</param>
/// <param name="Name">The class name.</param>
/// <param name="Term">The class's term; may be empty.</param>
/// <param name="Teachers">The names of the class's instructors.</param>
/// <param name="IsMember">Whether you are already a member.</param>
internal sealed record InvitationJson(Guid Id, string Name, string Term, IReadOnlyList<string> Teachers, bool IsMember)
{
    /// <summary>
    /// The retention period to show before joining: the number of years the class may keep your record after you leave; 0 for none.
    /// </summary>
    public int RecordYears { get; init; }
}

/// <summary>A member, as seen by class staff.</summary>
/// <param name="Id">Id of the member in this class.</param>
/// <param name="Name">The name on the roster, or otherwise the account's name.</param>
/// <param name="Email">May be empty.</param>
/// <param name="Role">The role in the class.</param>
/// <param name="StudentNumber">May be empty.</param>
/// <param name="Department">May be empty.</param>
/// <param name="Group">Empty for none.</param>
/// <param name="HasJoined">False if the person is on the roster but has not joined.</param>
/// <param name="AddedAt">UTC.</param>
/// <param name="RemovedAt">UTC; null unless the member was removed.</param>
/// <param name="InvitedAt">When the last invitation was e-mailed, UTC; null if none was sent.</param>
/// <param name="ErasedAt">When the member's name was erased from their results, UTC; otherwise null.</param>
/// <param name="TimeFactor">The member's time limit multiplier for every exam; normally 1.</param>
internal sealed record MemberJson(
    Guid Id,
    string Name,
    string Email,
    [Values(typeof(ClassRole))] string Role,
    string StudentNumber,
    string Department,
    string Group,
    bool HasJoined,
    DateTimeOffset AddedAt,
    DateTimeOffset? RemovedAt,
    DateTimeOffset? InvitedAt,
    DateTimeOffset? ErasedAt,
    decimal TimeFactor)
{
    /// <summary>The mail server's error for the last e-mail to this member; null if it was sent or is still being retried.</summary>
    public string? MailFault { get; init; }

    /// <summary>The team within the group; empty for none.</summary>
    public string Team { get; init; } = "";

    /// <summary>
    /// False for an account that joined with the class code and is not yet approved; its student number is self-reported.
    /// </summary>
    public bool Verified { get; init; }

    /// <summary>Whether another learner has the same student number.</summary>
    public bool Duplicate { get; init; }

    /// <summary>When they asked to leave or deleted their account, UTC; null if no request is open.</summary>
    public DateTimeOffset? LeaveRequestedAt { get; init; }

    /// <summary>When they left voluntarily, UTC; otherwise null.</summary>
    public DateTimeOffset? LeftAt { get; init; }

    /// <summary>A name approved for certificates in addition to the roster name; empty for none.</summary>
    public string CertificateName { get; init; } = "";

    /// <summary>The certificate name that they requested; empty for none.</summary>
    public string RequestedCertificateName { get; init; } = "";

    public static MemberJson Of(MemberEntry entry) => new(
        entry.Member.Id, entry.Name, entry.Email, MemberTexts.Key(entry.Member.Role), entry.Member.StudentNumber, entry.Member.Department, entry.Member.GroupName,
        entry.Member.UserId is not null || entry.Member.ErasedAt is not null, entry.Member.AddedAt, entry.Member.RemovedAt, entry.InvitedAt, entry.Member.ErasedAt,
        MemberTexts.TimeFactor(entry.Member.MoreTime))
    {
        MailFault = entry.MailFault,
        Team = entry.Member.Team,
        Verified = !entry.Member.IsUnverified,
        Duplicate = entry.IsDuplicate,
        LeaveRequestedAt = entry.Member.LeaveRequestedAt,
        LeftAt = entry.Member.LeftAt,
        CertificateName = entry.Member.CertificateName,
        RequestedCertificateName = entry.Member.RequestedCertificateName,
    };
}
