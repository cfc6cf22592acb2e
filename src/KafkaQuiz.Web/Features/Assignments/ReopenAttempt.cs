using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>The options for reopening an attempt.</summary>
/// <param name="Minutes">Extra minutes on top of the time remaining at submission; null for none.</param>
public sealed record ReopenForm(int? Minutes);

/// <summary>
/// Opens an attempt again that was handed in by mistake, or when the network was gone. Its learner goes on with the answers that were saved and the time that was left. Only
/// while the results are held back: whoever has read what is right gets another attempt instead. The minutes are this attempt's; a later one has the limit of all.
/// </summary>
internal sealed class ReopenAttempt(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    private const int MostMinutes = 24 * 60;

    /// <returns>The attempt, which runs then.</returns>
    public async Task<ClassAnswer<AssignedAttempt>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid attempt, ReopenForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<AssignedAttempt>>(
            async () =>
            {
                var assigned = await database.Set<AssignedAttempt>().AsNoTracking().SingleOrDefaultAsync(one => one.AttemptId == attempt, cancellationToken);
                if (assigned is null) return new Missing();
                var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == assigned.AssignmentId && one.ClassId == classId, cancellationToken);
                if (assignment is null) return new Missing();
                // The button was pressed twice.
                if (assigned.HandedInAt is not { } handedIn) return assigned;
                var now = time.GetUtcNow();
                var (another, _, _) = await AssignmentWrites.MayBeginAsync(new ContextStatements(database), assignment.Id, assigned.MemberId, now);
                // By the times that hold now: what was given too late for the attempt is left as well, and need not be given twice.
                var standing = await database.Set<AssignmentStanding>().AsNoTracking().SingleOrDefaultAsync(one => one.AssignmentId == assignment.Id && one.MemberId == assigned.MemberId, cancellationToken);
                var startedAt = await database.Set<Attempt>().Where(one => one.Id == attempt).Select(one => one.StartedAt).SingleAsync(cancellationToken);
                var hadTimes = AssignmentTimes.Of(assignment, standing);
                var end = hadTimes.ClosingOf(startedAt, assigned.MoreMinutes);
                var left = end - handedIn;
                if (Check(form, assigned, assignment, another, left, now) is { Count: > 0 } errors) return errors;

                // The ledger keeps what was graded; it counts for nothing until the attempt is handed in again.
                await database.Set<Attempt>().Where(one => one.Id == attempt)
                    .ExecuteUpdateAsync(set => set.SetProperty(one => one.SubmittedAt, (DateTimeOffset?)null).SetProperty(one => one.Points, (string?)null), cancellationToken);
                // Where time was taken back since, the minutes that are given now begin now.
                var gone = now - handedIn - (left is { } rest && rest < TimeSpan.Zero ? rest : TimeSpan.Zero);
                int more = Math.Max(1, (int)Math.Ceiling(gone.TotalMinutes)) + (form.Minutes ?? 0);
                await database.Set<AssignedAttempt>().Where(one => one.AttemptId == attempt).ExecuteUpdateAsync(
                    set => set.SetProperty(one => one.HandedInAt, (DateTimeOffset?)null)
                        .SetProperty(one => one.AwaitsMarking, false).SetProperty(one => one.ReopenedAt, now),
                    cancellationToken);
                await TimeGrantWriter.DelayAttemptAsync(new ContextStatements(database), attempt, more, isOutage: false);
                await results.ApplyAsync(
                    new ContextStatements(database),
                    assignment,
                    [assigned.MemberId],
                    own =>
                    {
                        if (end is { } ended) own.Grant(grants => grants.WithDelayedAttempt(hadTimes, ended, TimeSpan.FromMinutes(more)));
                    },
                    new ResultEdit(GradeChangeKind.Reopened, user.UserId(), Why(form.Minutes ?? 0), now));
                return assigned;
            },
            cancellationToken);
    }

    /// <summary>Stands in the history of the learner, who may read either language.</summary>
    private static string Why(int minutes) => minutes == 0
        ? "제출한 시도를 다시 열었습니다. · The attempt was reopened."
        : $"제출한 시도를 다시 열었습니다(+{minutes}분). · The attempt was reopened (+{minutes} min).";

    /// <param name="form">What is asked for.</param>
    /// <param name="assigned">The attempt.</param>
    /// <param name="assignment">What it was begun for.</param>
    /// <param name="another">Whether its learner could begin another attempt now, or works on one.</param>
    /// <param name="left">The time that was left when it was handed in; null for no end.</param>
    /// <param name="now">The server's time.</param>
    private static FormErrors Check(ReopenForm form, AssignedAttempt assigned, Assignment assignment, AssignedStart another, TimeSpan? left, DateTimeOffset now)
    {
        if (!assigned.HeldBack || !(assigned.AwaitsMarking || assignment.HoldsResults(now)))
        {
            return new("", T(
                "학습자가 결과를 볼 수 있는 시도라 다시 열 수 없습니다. 대신 추가 시도를 부여하세요.", "The learner can see the results of this attempt, so it cannot be reopened. Give them an extra attempt instead."));
        }

        if (another == AssignedStart.Running) return new("", T("이 학습자는 이미 다른 시도를 풀고 있습니다.", "This learner is already working on another attempt."));
        if (form.Minutes is < 0 or > MostMinutes) return new("minutes", T($"0에서 {MostMinutes} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 0 to {MostMinutes}."));
        return form.Minutes is null or 0 && left < TimeSpan.FromMinutes(1)
            ? new("minutes", T("제출될 때 남은 시간이 없었습니다. 추가 시간을 입력해 주세요.", "No time was left when the attempt was submitted. Enter how many minutes to add."))
            : [];
    }
}
