using System.Text.Json.Serialization;
using KafkaQuiz.Data.Classes.Exams;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>What the staff decided about one member's assignment, apart from what the member's work earned.</summary>
internal sealed record StaffDecision(int? Given, bool Excused, string Comment, int MoreAttempts, TimeGrants Time)
{
    /// <summary>Reads the snapshot of a roster change. Before format 19, it held the member's times without their causes.</summary>
    [JsonConstructor]
    public StaffDecision(
        int? given, bool excused, string comment, int moreAttempts, TimeGrants? time,
        DateTimeOffset? dueAt, DateTimeOffset? closesAt, int moreMinutes, int ownMinutes)
        : this(given, excused, comment, moreAttempts, time ?? TimeGrants.Infer(new(dueAt, closesAt, moreMinutes, ownMinutes), null))
    {
    }

    public static StaffDecision None { get; } = FromStanding(new AssignmentStanding());

    /// <summary>The sitting that names the member. It is stored with the exam, not in the standing.</summary>
    public Guid? MakeUp { get; init; }

    /// <inheritdoc cref="AssignmentStanding.IsAbsent"/>
    public bool IsAbsent { get; init; }

    /// <inheritdoc cref="AssignmentStanding.AcceptedEvaluationId"/>
    public Guid? AcceptedEvaluationId { get; init; }

    // The serializer needs a property for each parameter of the constructor.
    public DateTimeOffset? DueAt => Time.Derive().DueAt;

    public DateTimeOffset? ClosesAt => Time.Derive().ClosesAt;

    public int MoreMinutes => Time.Derive().MoreMinutes;

    public int OwnMinutes => Time.AccommodationMinutes;

    public static StaffDecision FromStanding(AssignmentStanding standing) => new(
        standing.Given, standing.Excused, standing.Comment, standing.MoreAttempts,
        standing.GetGrants().InSitting(null) with { SittingEndsAt = null })
    {
        IsAbsent = standing.IsAbsent,
        AcceptedEvaluationId = standing.AcceptedEvaluationId,
    };

    public void WriteTo(AssignmentStanding standing)
    {
        standing.Given = Given;
        standing.IsAbsent = IsAbsent && Given == 0;
        standing.AcceptedEvaluationId = AcceptedEvaluationId;
        standing.Excused = Excused;
        standing.Comment = Comment;
        standing.MoreAttempts = MoreAttempts;
        standing.Grant(grants => Time with { SittingEndsAt = grants.SittingEndsAt });
    }

    public bool ConflictsWith(StaffDecision other) => Given is not null && other.Given is not null && Given != other.Given;

    /// <summary>Both decisions for one person: this grade first, both comments, and the more generous times.</summary>
    public StaffDecision CombinedWith(StaffDecision other)
    {
        string comments = other.Comment == Comment ? Comment : $"{Comment}\n{other.Comment}".Trim();
        return new(
            Given ?? other.Given,
            Excused || other.Excused,
            // The other comment is still in the history.
            comments.Length <= AssignmentStanding.CommentMaxLength ? comments : Comment,
            Math.Max(MoreAttempts, other.MoreAttempts),
            Time.CombineWith(other.Time))
        {
            MakeUp = MakeUp ?? other.MakeUp,
            IsAbsent = IsAbsent || other.IsAbsent,
            AcceptedEvaluationId = AcceptedEvaluationId ?? other.AcceptedEvaluationId,
        };
    }
}
