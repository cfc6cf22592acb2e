using System.Security.Claims;
using System.Security.Cryptography;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>
/// Starts a level check. A learner has one unfinished check of their own and one check for each round of a class, so starting again
/// leads to that one.
/// </summary>
internal sealed class StartLevelCheck(KafkaQuizDbContext database, ClassAccess access, TimeProvider time)
{
    public static bool MayTakePart(ClassSeat seat) => seat is { Member.Role: ClassRole.Learner, Class.ArchivedAt: null };

    /// <param name="user">Who asks. A visitor who has just become a guest is not signed in here yet.</param>
    /// <param name="learner">Their id.</param>
    /// <param name="roundId">The check that a class assigned; null for one of their own.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>The id of the check.</returns>
    public async Task<ClassAnswer<Guid>> HandleAsync(ClaimsPrincipal user, Guid learner, Guid? roundId, CancellationToken cancellationToken)
    {
        if (roundId is null) return await FindOrAddAsync(learner, null, cancellationToken);

        var round = await database.Set<LevelRound>().AsNoTracking().SingleOrDefaultAsync(row => row.Id == roundId, cancellationToken);
        var seat = round is null ? null : await access.FindAsync(user, round.ClassId, ClassAct.Work, cancellationToken);
        if (seat is null || !MayTakePart(seat)) return new Missing();

        if (round!.IsOpen(time.GetUtcNow())) return await FindOrAddAsync(learner, roundId, cancellationToken);
        if (await FindAsync(learner, roundId, cancellationToken) is { } begun) return begun;
        return new FormErrors("", T(
            "지금은 이 수업의 수준 진단 기간이 아닙니다. 강사에게 문의하세요.", "This level check of the class is not open now. Ask your instructor."));
    }

    private Task<Guid> FindOrAddAsync(Guid learner, Guid? round, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            if (await FindAsync(learner, round, cancellationToken) is { } begun) return begun;

            var now = time.GetUtcNow();
            long seed = BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long)));
            var check =
                new LevelCheck { Id = Guid.CreateVersion7(now), LearnerId = learner, RoundId = round, Seed = seed, StartedAt = now };
            database.Add(check);
            await database.SaveChangesAsync(cancellationToken);
            return check.Id;
        },
        cancellationToken);

    private Task<Guid?> FindAsync(Guid learner, Guid? round, CancellationToken cancellationToken) => database.Set<LevelCheck>()
        .Where(check => check.LearnerId == learner && check.RoundId == round && (check.RoundId != null || check.FinishedAt == null))
        .OrderByDescending(check => check.StartedAt)
        .Select(check => (Guid?)check.Id)
        .FirstOrDefaultAsync(cancellationToken);
}
