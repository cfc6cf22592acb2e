using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>Decides who may read an incident's review. Opening it before the incident is solved ends the session's grading.</summary>
internal sealed class IncidentReviews(KafkaQuizDbContext database, LabSessions sessions, EvaluateLab evaluate, TimeProvider time)
{
    private const int MaxTries = 8;

    public static LocalizedText Withheld { get; } = new(
        "실기 시험의 해설은 시험이 끝나고 결과가 공개된 뒤에 볼 수 있습니다.",
        "The review of a practical exam is available once the exam is over and its results are released.");

    /// <summary>Apart from hints, the only way by which a cause reaches a learner.</summary>
    /// <returns>Null while the review is closed.</returns>
    public static IncidentCause? Find(LabRun run)
    {
        if (run.Lab.Incident is not { } incident || run.Exam is { IsRestricted: true })
            return null;
        var isSolved = run.Lab.Tasks.All(task => run.Memory.Tasks.GetValueOrDefault(task.Id)?.DoneAt is not null);
        return isSolved || run.HasGivenUp ? incident.Cause : null;
    }

    /// <returns>Empty while the review is closed, and once the practice cluster is gone.</returns>
    public static async Task<IReadOnlyList<ReviewedChange>> ListChangesAsync(LabRun run, LabEnvironment? bench) =>
        Find(run) is not null && bench?.Incident is { } incident ? await incident.ReviewChangesAsync(run.Lab.Incident!) : [];

    /// <returns>The session, whose review is open unless an exam withholds it; null if the learner has no such incident.</returns>
    public async Task<LabRun?> OpenAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < MaxTries; attempt++)
        {
            if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { Lab.Incident: not null } run)
                return null;
            if (run.Exam is { IsRestricted: true } || Find(run) is not null)
                return run;

            // Without JavaScript, work since the last press of the button has not been graded yet.
            if (attempt == 0)
                await evaluate.HandleAsync(learner, sessionId, cancellationToken);
            else
                await TryGiveUpAsync(run, cancellationToken);
        }

        throw new DbUpdateConcurrencyException($"Lab session {sessionId} changes too often.");
    }

    private Task<int> TryGiveUpAsync(LabRun run, CancellationToken cancellationToken)
    {
        var answers = new Dictionary<string, AnswerSeen>(run.Answers) { [IncidentTasks.GaveUp] = new("yes", null, time.GetUtcNow()) };
        var written = VerdictJson.Write(answers);
        return database.Set<LabSession>()
            .Where(session => session.Id == run.Session.Id && session.Revision == run.Session.Revision)
            .ExecuteUpdateAsync(
                set => set.SetProperty(session => session.Answers, written)
                    .SetProperty(session => session.Revision, run.Session.Revision + 1),
                cancellationToken);
    }
}
