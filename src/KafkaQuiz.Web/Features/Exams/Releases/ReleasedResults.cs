using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Events;

namespace KafkaQuiz.Web.Features.Exams.Releases;

/// <summary>
/// Lets released results into the progress of learners (marks of questions, passed chapters, a completed course) and tells other systems of them. The learners'
/// pages show the results themselves from the moment of the release on.
/// </summary>
internal sealed class ReleasedResults(
    KafkaQuizDbContext database, IDurableWriter writer, ResultWriter results, LearnerEvents events,
    TimeProvider time, ILogger<ReleasedResults> log)
{
    /// <summary>Attempts that are looked up at once.</summary>
    private const int Batch = 100;

    /// <summary>Whether there are any: a look that costs nothing.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancellationToken) =>
        await Waiting().AnyAsync(cancellationToken) || await Unannounced().AnyAsync(cancellationToken);

    /// <returns>Number of attempts that were told.</returns>
    public async Task<int> TellAsync(CancellationToken cancellationToken)
    {
        int total = 0;
        while (!cancellationToken.IsCancellationRequested)
        {
            var released = await Waiting().OrderBy(attempt => attempt).Take(Batch).ToListAsync(cancellationToken);
            foreach (var attempt in released)
            {
                if (await writer.WriteAsync(statements => TellAsync(statements, attempt), cancellationToken)) total++;
            }

            if (released.Count < Batch) break;
        }

        // After the attempts, so that other systems hear the result of the assignment last.
        foreach (var assignment in await Unannounced().ToListAsync(cancellationToken))
        {
            await writer.WriteAsync(
                async statements =>
                {
                    await results.AnnounceReleaseAsync(statements, assignment, time.GetUtcNow());
                    return true;
                },
                cancellationToken);
        }

        if (total > 0) log.LogInformation("{Count} attempts now count in their learners' progress, as their results were released", total);
        return total;
    }

    /// <returns>False where another node was quicker.</returns>
    private async ValueTask<bool> TellAsync(IWriteTransaction statements, Guid attempt)
    {
        if (!await HeldResults.TellAsync(statements, attempt)) return false;
        await events.ReleasedAsync(statements, attempt, time.GetUtcNow());
        return true;
    }

    private IQueryable<Guid> Waiting()
    {
        var withheld = database.Withheld(time.GetUtcNow());

        // One that was opened again has nothing to tell before it is handed in.
        return from assigned in database.Set<AssignedAttempt>()
               where assigned.HeldBack && assigned.HandedInAt != null && !assigned.AwaitsMarking
                   && !withheld.Any(assignment => assignment.Id == assigned.AssignmentId)
               select assigned.AttemptId;
    }

    /// <summary>The released assignments with results that listeners have not heard of.</summary>
    private IQueryable<Guid> Unannounced()
    {
        var withheld = database.Withheld(time.GetUtcNow());
        return database.Set<AssignmentStanding>()
            .Where(standing => standing.AwaitsRelease && !withheld.Any(assignment => assignment.Id == standing.AssignmentId))
            .Select(standing => standing.AssignmentId)
            .Distinct();
    }
}
