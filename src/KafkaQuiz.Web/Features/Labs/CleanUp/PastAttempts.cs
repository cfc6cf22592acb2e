using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.CleanUp;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs.Clusters;

namespace KafkaQuiz.Web.Features.Labs.CleanUp;

/// <summary>A learner's sessions that may have left something on a cluster of their own.</summary>
internal sealed class PastAttempts(KafkaQuizDbContext database, LabVersions versions)
{
    /// <summary>With three names each, their leftovers still fit into one form.</summary>
    private const int MaxSessions = 300;

    /// <returns>The attempts, newest first, and the sessions among them that still need their topics.</returns>
    public async Task<(List<PastAttempt> Attempts, HashSet<Guid> InProgress)> ListAsync(Guid learner, CancellationToken cancellationToken)
    {
        var evaluations = database.Set<LabEvaluation>().Where(evaluation => evaluation.VerifiedBy != LabEvidence.PracticeCluster);
        var rows = await database.Set<LabSession>().AsNoTracking()
            .Where(session => session.LearnerId == learner)
            .Where(session => session.Servers != LabSession.PracticeServers || evaluations.Any(row => row.SessionId == session.Id))
            .OrderByDescending(session => session.StartedAt).Take(MaxSessions)
            .Select(session => new
            {
                Session = session,
                IsComplete = evaluations.Any(row => row.SessionId == session.Id && row.Complete),
                // Disconnecting clears the session's baseline.
                GradedBaseline = evaluations.Where(row => row.SessionId == session.Id && row.Graded)
                    .OrderBy(row => row.TakenAt).Select(row => row.Baseline).FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);

        var attempts = new List<PastAttempt>();
        var inProgress = new HashSet<Guid>();
        foreach (var row in rows)
        {
            var session = row.Session;
            var lab = await versions.OfAsync(database, session, cancellationToken);
            if (lab.Definition.IsPracticeOnly) continue;

            string? currentBaseline = ISessionCluster.From(session).IsHosted ? null : session.Baseline;
            var attempt = new PastAttempt(session.Id, lab, currentBaseline is null ? null : EvidenceJson.Read(currentBaseline));
            attempts.Add(attempt);
            if (row.GradedBaseline is { } earlier && earlier != currentBaseline)
                attempts.Add(attempt with { Baseline = EvidenceJson.Read(earlier) });
            if (session.EndedAt is null && currentBaseline is not null && !row.IsComplete) inProgress.Add(session.Id);
        }

        return (attempts, inProgress);
    }
}
