using System.Text.Json.Serialization;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>All that a merge, swap or split can change about one member. It is stored as JSON for undo: add properties, and rename none.</summary>
/// <param name="Id">Of the member.</param>
/// <param name="UserId">The account, which never leaves its member.</param>
/// <param name="Identity">Who the person is.</param>
/// <param name="Decisions">By assignment; those without a decision are left out.</param>
/// <param name="Items">The history entries, messages and letter grades of the member.</param>
internal sealed record MemberRecord(
    Guid Id, Guid? UserId, RosterIdentity Identity, Dictionary<Guid, StaffDecision> Decisions, List<MemberItem> Items)
{
    /// <summary>False for an entry that a merge deleted, or that a split has yet to create.</summary>
    public bool Exists { get; init; } = true;

    public DateTimeOffset AddedAt { get; init; }

    public DateTimeOffset? RemovedAt { get; init; }

    [JsonIgnore]
    public bool IsEnrolled => Enrolments.IsInForce(RemovedAt);

    public DateTimeOffset? LeaveRequestedAt { get; init; }

    public int RecordYears { get; init; }

    /// <summary>The assignments that the account has worked on, with what the work earned. It is read afresh for undo.</summary>
    [JsonIgnore]
    public Dictionary<Guid, int?> Work { get; init; } = [];

    /// <summary>For assignments that limit the attempts: how many the member has begun, and how many everybody may.</summary>
    /// <remarks>The limit of a practical exam is fixed: extra attempts do not raise it.</remarks>
    [JsonIgnore]
    public Dictionary<Guid, (int Begun, int Allowed, bool IsFixed)> Attempts { get; init; } = [];

    public StaffDecision DecisionOn(Guid assignment) => Decisions.GetValueOrDefault(assignment, StaffDecision.None);

    /// <summary>
    /// A decision about an account's own work stays with that account. Any other, such as the grade of a paper exam, was meant for the
    /// person on the roster and follows the identity.
    /// </summary>
    public bool KeepsDecisionOn(Guid? assignment) => assignment is { } id && Work.ContainsKey(id);
}

/// <summary>A row that belongs to a member.</summary>
/// <param name="Id">Of the row.</param>
/// <param name="Kind">Its table.</param>
/// <param name="Assignment">The assignment that it is about; null for a letter grade.</param>
internal sealed record MemberItem(Guid Id, MemberItemKind Kind, Guid? Assignment);

internal enum MemberItemKind
{
    GradeHistory,
    Message,
    LetterGrade,
}

/// <summary>Two members before and after a change.</summary>
/// <param name="Before">The member, then the other one.</param>
/// <param name="After">In the same order.</param>
/// <param name="MovesIdentity">Whether the first member took the identity of the second.</param>
internal sealed record RosterEdit(MemberRecord[] Before, MemberRecord[] After, bool MovesIdentity)
{
    /// <summary>Assignments for which both have a grade, and the staff has not said which counts.</summary>
    [JsonIgnore]
    public IReadOnlyList<Guid> Conflicts { get; init; } = [];

    /// <summary>Assignments in which a merge gives the first member the second one's work, in exchange for any of their own.</summary>
    public List<Guid> TakenOver { get; init; } = [];

    /// <summary>Assignments in which a merge adds the second member's work to that of the first.</summary>
    public List<Guid> Combined { get; init; } = [];

    /// <summary>Null for a swap or split, and for a merge by an earlier version, which left the work behind.</summary>
    public MovedWork? Moved { get; init; }
}
