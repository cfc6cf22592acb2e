using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>A learner of the grid, without their skills.</summary>
/// <param name="Member">Only the columns that the grid and the deadline need.</param>
/// <param name="Name">That of the roster, else that of the account.</param>
public sealed record GridPerson(ClassMember Member, string Name)
{
    /// <summary>Only the columns of its status; null if there is no completion.</summary>
    internal CompletedCourse? Completion { get; init; }

    internal CompletionStatus Status { get; init; }

    /// <summary>It may be outdated or missing, unless the person comes from <see cref="MemberStatuses.ReadAsync"/>.</summary>
    internal MemberStatus? Stored { get; init; }

    /// <summary>Their deadline while they have yet to complete; else null.</summary>
    internal DateTimeOffset? CompleteBy { get; init; }

    internal bool IsOverdue { get; init; }

    /// <summary>Whether their completion is valid today and ends by the end of next month.</summary>
    internal bool ExpiresSoon { get; init; }

    internal bool IsQualified => Status == CompletionStatus.Completed;

    internal DateTimeOffset? ValidUntil => Status == CompletionStatus.Revoked ? null : Completion?.ValidUntil;

    /// <summary>Once a completion has expired, only the work that would count for its renewal still shows a skill.</summary>
    internal DateTimeOffset? SkillsValidFrom =>
        Status == CompletionStatus.Expired ? Completion!.RenewableFrom ?? Completion.ValidUntil : null;
}
