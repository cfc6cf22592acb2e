using System.Security.Claims;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>
/// Gives every answer the grade that it would have without a regrade. What somebody decided about an answer since then stays, and so do what other regrades give and a completion that
/// was recorded. Undoing again changes nothing.
/// </summary>
internal sealed class UndoRegrade(RegradeAccess access, KafkaQuizDbContext database, IDurableWriter writer, RunRegrade runner, TimeProvider time)
{
    public async Task<ClassAnswer<RegradeRun>> HandleAsync(ClaimsPrincipal user, Guid id, CancellationToken cancellationToken)
    {
        var run = await database.Set<RegradeRun>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, cancellationToken);
        if (run is null || !await access.MayAsync(user, run.ClassId, cancellationToken)) return new Missing();
        var (by, now) = (user.UserId(), time.GetUtcNow());
        await writer.WriteAsync(state => StoreAsync(state, run, by, now), cancellationToken);
        await runner.BeginAsync(id, cancellationToken);
        return run;
    }

    private static async ValueTask<bool> StoreAsync(IWriteTransaction state, RegradeRun run, Guid by, DateTimeOffset now)
    {
        if (!await RegradeWrites.UndoAsync(state, run, by, now)) return false;
        if (run.IsLabAcceptance) await LabAcceptances.UpdateSessionsAsync(state, run, now);
        return true;
    }
}
