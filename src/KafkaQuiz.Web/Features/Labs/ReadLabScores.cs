using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>The score that the page of each started lab shows now, except where an exam withholds it.</summary>
internal sealed class ReadLabScores(KafkaQuizDbContext database, LabExams exams, ListEvaluations evaluations)
{
    /// <returns>Shares from 0 to 1 by lab id, as regraded. A lab without a grading is left out.</returns>
    public async Task<IReadOnlyDictionary<string, Fraction>> HandleAsync(Guid learner, CancellationToken cancellationToken)
    {
        var sessions = await database.Set<LabSession>()
            .Where(session => session.LearnerId == learner && session.EndedAt == null)
            .OrderBy(session => session.StartedAt)
            .Select(session => new
            {
                session.Id,
                session.LabId,
                Latest = database.Set<LabEvaluation>().Where(evaluation => evaluation.SessionId == session.Id && evaluation.Graded)
                    .OrderByDescending(evaluation => evaluation.TakenAt).Select(evaluation => (Guid?)evaluation.Id).FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);
        sessions.RemoveAll(session => session.Latest is null);
        if (sessions.Count == 0) return new Dictionary<string, Fraction>();

        var withheld = await exams.ListRestrictedAsync(learner, cancellationToken);
        sessions.RemoveAll(session => withheld.Contains(session.Id));
        var ids = sessions.ConvertAll(session => session.Latest!.Value);
        var entries = await evaluations.ReadEntriesAsync(
            database.Set<LabEvaluation>().Where(evaluation => ids.Contains(evaluation.Id)), cancellationToken);

        var scores = new Dictionary<string, Fraction>(StringComparer.Ordinal);
        foreach (var session in sessions)
        {
            if (entries.Find(entry => entry.Id == session.Latest) is { MaxPoints: > 0 } latest)
                scores[session.LabId] = Fraction.Of(latest.Points) / Fraction.Of(latest.MaxPoints);
        }

        return scores;
    }
}
