using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>Keeps a learner from restarting an assigned incident until an easier cause comes up.</summary>
internal static class AssignedCause
{
    /// <returns>The cause that the next session must have; null if the learner has no unsolved assignment of this incident.</returns>
    public static async Task<string?> FindAsync(KafkaQuizDbContext database, LabRun? current, CancellationToken cancellationToken)
    {
        if (current?.Lab.Incident is not { } incident) return null;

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
            if (!isSolved) return incident.Cause.Id;
        }

        return null;
    }
}
