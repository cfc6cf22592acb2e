using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Regrades;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Labs;

/// <summary>Deletes instructors' labs. Each method is part of a transaction of its caller.</summary>
public static class InstructorLabErasure
{
    /// <summary>Deletes a lab with its versions and sessions, unless an assignment uses it.</summary>
    /// <returns>Whether it was deleted.</returns>
    public static async Task<bool> DeleteUnusedAsync(KafkaQuizDbContext database, string id, CancellationToken cancellationToken)
    {
        if (await database.IsLabUsedAsync(id, cancellationToken)) return false;

        await database.Set<LabCompletion>().Where(completion => completion.LabId == id).ExecuteDeleteAsync(cancellationToken);
        await database.Set<LabSession>().Where(session => session.LabId == id).ExecuteDeleteAsync(cancellationToken);
        await database.Set<RegradeRun>().Where(run => run.Subject == id).ExecuteDeleteAsync(cancellationToken);
        await database.Set<LabSession>().Where(recording => recording.LabId == LabSession.PlaygroundId && recording.LabHash == id)
            .ExecuteDeleteAsync(cancellationToken);
        await database.Set<LabVersion>().Where(version => version.LabId == id).ExecuteDeleteAsync(cancellationToken);
        await database.Set<InstructorLab>().Where(lab => lab.Id == id).ExecuteDeleteAsync(cancellationToken);
        return true;
    }

    /// <summary>Hands the labs of an account to colleagues, and deletes the others unless an assignment still needs them.</summary>
    public static async Task DeleteOwnedAsync(KafkaQuizDbContext database, Guid owner, CancellationToken cancellationToken)
    {
        var owned = database.Set<InstructorLab>().Where(lab => lab.OwnerId == owner);
        foreach (string id in await owned.Select(lab => lab.Id).ToListAsync(cancellationToken))
        {
            if (await InstructorLabSharing.FindSuccessorAsync(database, id, owner, cancellationToken) is { } successor)
                await InstructorLabSharing.TransferAsync(database, id, owner, successor, cancellationToken);
            else
                await DeleteUnusedAsync(database, id, cancellationToken);
        }
    }
}
