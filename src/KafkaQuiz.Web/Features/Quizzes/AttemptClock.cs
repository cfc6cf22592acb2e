using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>The timing of an attempt.</summary>
/// <param name="Now">The server's time.</param>
/// <param name="ClosesAt">When the attempt stops accepting answers; null if there is no deadline.</param>
/// <param name="SubmittedAt">Null while it runs.</param>
public sealed record AttemptTime(DateTimeOffset Now, DateTimeOffset? ClosesAt, DateTimeOffset? SubmittedAt)
{
    /// <summary>Why a running attempt ends when it does, as text for the learner; null if they have the usual time.</summary>
    public string? EndReason { get; init; }

    /// <summary>Messages from the class's staff that the learner has not read yet.</summary>
    public IReadOnlyList<StaffMessage> Messages { get; init; } = [];

    /// <summary>
    /// Seconds to wait before polling again: normally 4, and up to 20 while many learners are waiting to enter or submit an exam.
    /// </summary>
    public int PollAfterSeconds { get; init; } = AttemptClock.MinPollSeconds;
}

/// <summary>
/// Reads when a running attempt closes, and what the staff of the class writes. Pages get it over an event stream, or else poll for it,
/// so it is one small read.
/// </summary>
internal sealed class AttemptClock(IDatabaseReader database, RequestBacklog backlog, TimeProvider time)
{
    public const int MinPollSeconds = 4;

    private const int MaxPollSeconds = 20;

    /// <summary>So the interval exceeds its minimum only when 125 requests wait, which an ordinary class never reaches.</summary>
    private const int BacklogPerPollSecond = 25;

    /// <summary>Pages that have to poll give way to learners who are still waiting to get in.</summary>
    private int PollSeconds => Math.Clamp(backlog.Count / BacklogPerPollSecond, MinPollSeconds, MaxPollSeconds);

    /// <returns>Null where there is no attempt of that id or it is another learner's.</returns>
    public async ValueTask<AttemptTime?> HandleAsync(Guid learner, Guid attempt, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return await database.ReadLatestAsync(state => ReadAsync(state, learner, attempt, now), cancellationToken);
    }

    /// <returns>Null also for an attempt that belongs to no assignment, as nobody can change its time.</returns>
    public async ValueTask<FollowedClock?> FollowAsync(Guid learner, Guid attempt, CancellationToken cancellationToken)
    {
        var found = await database.ReadLatestAsync(state => ClassLookups.FindAssignedAsync(state, learner, attempt), cancellationToken);
        if (found is not var (assignment, member)) return null;
        return new FollowedClock(assignment, member, async cancel => await HandleAsync(learner, attempt, cancel));
    }

    private async ValueTask<AttemptTime?> ReadAsync(IReadTransaction state, Guid learner, Guid attempt, DateTimeOffset now)
    {
        // Asked most often in exams, so the messages go in the same round trip.
        var (times, messages) = await state.BatchAsync(
            () => AttemptLookups.FindClockAsync(state, learner, attempt),
            () => StaffMessages.AtAttemptAsync(state, learner, attempt, now));
        if (times is not var (closesAt, submittedAt, isAssigned, end)) return null;
        return new AttemptTime(now, closesAt, submittedAt)
        {
            Messages = isAssigned ? messages : [],
            EndReason = submittedAt is null ? AttemptEndTexts.ExplainIfUnusual(end) : null,
            PollAfterSeconds = PollSeconds,
        };
    }
}
