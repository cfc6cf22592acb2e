using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Recording;

/// <summary>Finds when time alone will next change something that the worker stores for a class.</summary>
internal sealed class FindWakeUp(KafkaQuizDbContext database, IDatabaseReader reader, JudgeClass judge, TimeProvider time)
{
    /// <returns>Null for never.</returns>
    public async Task<DateTimeOffset?> HandleAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var stored = await judge.FindRuleAsync(classId, cancellationToken);
        var rule = stored is null ? null : CompletionJson.Read<ClassRule?>(stored.Rule);
        List<DateTimeOffset?> moments = [RecordClassCompletions.GetWaitEnd(stored, now), rule?.JudgedFrom];

        // A lab shows a skill once it has opened and its results are released.
        var assignments = await reader.ReadAsync(state => CompletionLookups.AssignmentsAsync(state, classId), cancellationToken);
        var labs = assignments.Where(assignment => assignment is { Kind: AssignmentKind.Lab, IsDraft: false });
        moments.AddRange(labs.Select(lab => lab.HoldsResults(now) ? lab.ReleaseAt : lab.OpensAt));

        if (rule?.LeastTotal is not null) moments.AddRange(await ReadClosingTimesAsync(assignments, cancellationToken));
        return moments.Where(moment => moment > now).Min();
    }

    /// <summary>Work that closes without a submission enters the total as 0.</summary>
    private async Task<List<DateTimeOffset?>> ReadClosingTimesAsync(List<Assignment> assignments, CancellationToken cancellationToken)
    {
        var ids = assignments.ConvertAll(assignment => assignment.Id);
        var extended = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => ids.Contains(standing.AssignmentId) && standing.HandedInAt == null)
            .Where(standing => standing.ClosesAt != null || standing.MoreMinutes != 0)
            .ToListAsync(cancellationToken);
        var ownEnds =
            from standing in extended
            join assignment in assignments on standing.AssignmentId equals assignment.Id
            select AssignmentTimes.Of(assignment, standing).EndsAt;
        return [.. assignments.Select(assignment => AssignmentTimes.Of(assignment, null).EndsAt), .. ownEnds];
    }
}
