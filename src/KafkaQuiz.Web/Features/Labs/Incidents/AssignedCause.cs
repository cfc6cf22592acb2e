using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>
/// What the restart of an assigned incident carries over. The cause is kept, so that nobody restarts until an easier one comes up. Once
/// a verdict or the review has told the learner something about it, it is drawn again, so that causes cannot be tried one by one.
/// </summary>
/// <param name="KeptCause">The cause that the next session must have; null if it is drawn again.</param>
/// <param name="FollowsWrongDiagnosis">An earlier attempt named a wrong cause, so a cause without its evidence may be a guess.</param>
internal sealed record AssignedCause(string? KeptCause, bool FollowsWrongDiagnosis)
{
    /// <summary>For a restart of <paramref name="current"/>, an incident that is assigned and not solved yet.</summary>
    public static AssignedCause After(LabRun current)
    {
        var incident = current.Lab.Incident!;

        // A guided incident lets its learner correct the diagnosis anyway.
        bool isWrong = incident.Guide is null && IncidentDiagnosis.IsFinal(current.Answers)
            && current.Answers[IncidentTasks.CauseAnswer].Text != incident.Cause.Id;
        string? keptCause = isWrong || current.HasGivenUp ? null : incident.Cause.Id;
        return new(keptCause, isWrong || current.Answers.ContainsKey(IncidentTasks.WrongBefore));
    }

    /// <summary>The answers with which the next session begins.</summary>
    public string WriteAnswers(DateTimeOffset now) => FollowsWrongDiagnosis
        ? VerdictJson.Write(new Dictionary<string, AnswerSeen> { [IncidentTasks.WrongBefore] = new("yes", null, now) })
        : "";

    /// <returns>Null if the learner has no unsolved assignment of this incident.</returns>
    public static async Task<AssignedCause?> FindAsync(KafkaQuizDbContext database, LabRun? current, CancellationToken cancellationToken)
    {
        if (current?.Lab.Incident is null) return null;

        var learner = current.Session.LearnerId;
        var lab = current.Session.LabId;
        var assigned = await (
            from member in database.EnrolledLearners().AsNoTracking()
            where member.UserId == learner
            join assignment in database.Published().AsNoTracking() on member.ClassId equals assignment.ClassId
            where assignment.Kind == AssignmentKind.Lab && assignment.Scope == lab
            select new { Member = member, Assignment = assignment }).ToListAsync(cancellationToken);

        // The closing time plays no part, because an extension can move it.
        foreach (var row in assigned.Where(row => row.Assignment.IsFor(row.Member) && !row.Assignment.IsPracticalExam()))
        {
            var opensAt = row.Assignment.OpensAt ?? DateTimeOffset.UnixEpoch;
            var isSolved = await database.Set<LabEvaluation>()
                .Where(evaluation => evaluation.Session!.LearnerId == learner && evaluation.Session.LabId == lab)
                .AnyAsync(evaluation => evaluation.Complete && evaluation.TakenAt >= opensAt, cancellationToken);
            if (!isSolved) return After(current);
        }

        return null;
    }
}
