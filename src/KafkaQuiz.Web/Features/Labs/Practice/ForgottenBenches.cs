using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// Once an hour: deletes sleeping benches whose session has ended or is gone with its learner, and those that for <see cref="Kept"/> were
/// neither visited nor work for an open assignment.
/// </summary>
internal sealed class ForgottenBenches(
    PracticeBenches benches, IKeptBenches kept, IDatabaseReader reader, Scoped<KafkaQuizDbContext> jobs, TimerServices services)
    : RecurringWork<KafkaQuizDbContext>("forgotten-benches", Every, jobs, services)
{
    /// <summary>How long one is kept asleep.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    private static readonly TimeSpan Every = TimeSpan.FromHours(1);

    protected override Task TurnAsync(KafkaQuizDbContext database, CancellationToken cancellationToken) =>
        DeleteAsync(database, cancellationToken);

    public async Task DeleteAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var limit = Time.GetUtcNow() - Kept;
        var saved = await kept.ListAsync(cancellationToken);
        foreach (var sessions in saved.Keys.Chunk(500))
        {
            var live = await database.Set<LabSession>()
                .Where(session => sessions.Contains(session.Id) && session.Servers == LabSession.PracticeServers)
                .Where(session => session.EndedAt == null || session.IsSetAside)
                .Select(session => new LiveSession(session.Id, session.LearnerId, session.LabId))
                .ToDictionaryAsync(session => session.Id, cancellationToken);
            foreach (var id in sessions)
            {
                bool isForgotten = !live.TryGetValue(id, out var session)
                    || (saved[id] < limit && !await IsAssignedAsync(database, session, limit, cancellationToken) && !benches.IsAwake(id));
                if (isForgotten) await benches.EndAsync(id);
            }
        }
    }

    /// <summary>Whether its assignment was still to close at that time. One that closed since may yet be extended or reopened.</summary>
    private async Task<bool> IsAssignedAsync(
        KafkaQuizDbContext database, LiveSession session, DateTimeOffset since, CancellationToken cancellationToken)
    {
        var attempt = await reader.ReadAsync(
            state => PracticalExams.FindAttemptAsync(state, session.Learner, session.Id), cancellationToken);
        if (attempt is not null) return attempt.EndsAt > since;

        var assigned = await LearnerLab.FindAsync(database, session.Learner, session.Lab, cancellationToken);
        return assigned.Exists(lab => !(lab.Class.ArchivedAt <= since) && !lab.Times.IsOver(since));
    }

    private sealed record LiveSession(Guid Id, Guid Learner, string Lab);
}
