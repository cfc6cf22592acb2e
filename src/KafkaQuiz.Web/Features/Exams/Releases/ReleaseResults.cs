using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Retakes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Exams.Releases;

/// <summary>
/// Shows learners the results of a quiz or of offline work now, or as soon as the attempts in progress have ended. The release setting
/// stays as it is. <see cref="ReleasedResults"/> lets the results of quizzes into the learners' progress.
/// </summary>
internal sealed class ReleaseResults(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    public static string AttemptsLeftWarning => T(
        "시도가 남은 학습자에게는 직접 고른 문제와 비공개 문제의 결과가 총점으로만 보입니다. "
        + "시도를 모두 쓰거나 과제가 마감될 때까지 그 문제와 채점 기준을 볼 수 없고, 재채점도 요청할 수 없습니다.",
        "Learners with attempts left see hand-picked and private questions only as part of their score. Until they have used the attempts "
        + "or the assignment closes, they see neither these questions nor their rubric, and cannot ask for a regrade.");

    /// <summary>Whether some learners who have submitted may attempt it again, so that a release hides its questions from them.</summary>
    public static bool HidesFromNextAttempts(Assignment assignment, DateTimeOffset now) =>
        assignment is { Kind: AssignmentKind.Quiz, Attempts: > 1, Release: not ResultRelease.AtOnce } && assignment.CanBeClosed(now)
        && QuizPlan.Read(assignment.Questions).ReservesQuestions();

    /// <summary>Sets what a quiz's release shows. Other work has no questions or keys, and ignores the level.</summary>
    public static void FillLevel(Assignment assignment, string? typed, FormErrors errors)
    {
        if (string.IsNullOrEmpty(typed)) return;
        if (ReleaseLevelTexts.Parse(typed) is not { } level) errors["releaseLevel"] = ReleaseLevelTexts.Unknown;
        else if (assignment.Kind is not (AssignmentKind.Quiz or AssignmentKind.ChapterQuiz)) return;
        else if (assignment.RetakeAfterDays > 0 && level != ReleaseLevel.Score) errors["releaseLevel"] = RetakeTexts.OnlyScores;
        else assignment.ReleaseLevel = level;
    }

    /// <param name="user">Who releases.</param>
    /// <param name="classId">The class.</param>
    /// <param name="level">What to show from now on, also after an earlier release and with locked grades; null keeps the level.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>The assignment as it is then.</returns>
    public async Task<ClassAnswer<Assignment>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string? level, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<Assignment>>(
            async () =>
            {
                var now = time.GetUtcNow();
                var row = database.Set<Assignment>().Where(one => one.Id == assignmentId && one.ClassId == classId);
                var assignment = await row.AsNoTracking().SingleOrDefaultAsync(cancellationToken);
                if (assignment is null) return new Missing();
                var errors = new FormErrors();
                FillLevel(assignment, level, errors);
                if (errors.Count > 0) return errors;
                if (level is not null)
                {
                    await row.ExecuteUpdateAsync(
                        set => set.SetProperty(stored => stored.ReleaseLevel, assignment.ReleaseLevel), cancellationToken);
                }

                if (!assignment.HoldsResults(now)) return assignment;

                assignment.ReleaseRequestedAt ??= now;
                await row.ExecuteUpdateAsync(set => set.SetProperty(one => one.ReleaseRequestedAt, assignment.ReleaseRequestedAt), cancellationToken);
                var statements = new ContextStatements(database);
                await AssignmentSchedule.UpdateAsync(statements, assignment, now);
                if (assignment.Kind == AssignmentKind.Offline) await results.AnnounceReleaseAsync(statements, assignment.Id, now);
                return assignment;
            },
            cancellationToken);
    }
}
