using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Records that a learner did not come to an exam, which counts as 0, or takes that back.</summary>
internal sealed class MarkAbsent(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <returns>Whether the learner is now marked as absent.</returns>
    public async Task<ClassAnswer<bool>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid examId, Guid memberId, bool isAbsent, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        if (GradeLock.Check(seat.Class) is { } locked) return locked;
        return await database.InOneTransactionAsync<ClassAnswer<bool>>(
            async () =>
            {
                var statements = new ContextStatements(database);
                var exam = await ClassLookups.FindAssignmentAsync(statements, classId, examId);
                var member = await ResultRows.MemberAsync(statements, memberId);
                if (exam is null || !exam.HasAttempts() || member?.ClassId != classId || !member.IsNamedLearner()) return new Missing();
                if (exam.IsDraft) return new FormErrors("", AssignmentTexts.NoGrades);

                var standing = await ClassLookups.FindStandingAsync(statements, examId, memberId);
                if (standing.IsMarkedAbsent() == isAbsent) return isAbsent;
                var attempt = await ExamAttempts.FindLatestAsync(statements, exam, standing, memberId);
                if (isAbsent && FindObjection(exam, standing, attempt) is { } objection) return new FormErrors("", objection);

                string why = isAbsent ? StandardReasons.Absent : StandardReasons.AbsenceWithdrawn;
                var edit = new ResultEdit(GradeChangeKind.Decision, user.UserId(), why, time.GetUtcNow());
                await results.ApplyAsync(statements, exam, [memberId], Mark, edit);
                return isAbsent;
            },
            cancellationToken);

        void Mark(AssignmentStanding standing)
        {
            standing.Given = isAbsent ? 0 : null;
            standing.IsAbsent = isAbsent;
        }
    }

    /// <summary>
    /// Clears the absence of a latecomer who has just started. A typed 0 stays, and so does an absence that was entered during the
    /// attempt: a learner must not undo the staff's decision about their work.
    /// </summary>
    /// <param name="exam">What they started.</param>
    /// <param name="beforeStart">Their standing as the start read it. Unless it has an absence, the database is not used.</param>
    public async Task LiftOnStartAsync(Assignment exam, AssignmentStanding? beforeStart)
    {
        if (!exam.IsExam() || beforeStart is not { IsAbsent: true, MemberId: var memberId }) return;

        // The attempt is stored already, so a closed page must not cancel this.
        await database.InOneTransactionAsync(
            async () =>
            {
                var statements = new ContextStatements(database);
                var now = time.GetUtcNow();
                if (await ResultRows.AssignmentAsync(statements, exam.Id) is not { } current) return;
                if (await ResultRows.StandingAsync(statements, exam.Id, memberId) is not { IsAbsent: true, Given: 0 } absent) return;
                var attempt = await ExamAttempts.FindLatestAsync(statements, current, absent, memberId);
                if (attempt is null || !attempt.IsRunning(now) || attempt.StartedAt < absent.DecidedAt) return;

                var at = StoredTime.After(absent.DecidedAt, now);
                var edit = new ResultEdit(GradeChangeKind.Decision, Guid.Empty, StandardReasons.CameLate, at);
                await results.ApplyAsync(statements, current, [memberId], standing => standing.Given = null, edit);
            },
            CancellationToken.None);
    }

    private string? FindObjection(Assignment exam, AssignmentStanding? standing, ExamAttempt? attempt)
    {
        if (attempt is not null || standing?.InForce is not null)
            return T("이미 응시했거나 점수가 있는 학습자는 결시 처리할 수 없습니다.", "A learner who has started or has a grade cannot be marked absent.");
        if (standing is { Excused: true }) return T("이 시험이 면제된 학습자입니다.", "This learner is excused from the exam.");
        return standing is not null && exam.HasMakeUpAhead(standing, time.GetUtcNow())
            ? T("이 학습자의 추가 시험이 아직 시작되지 않았습니다.", "This learner's make-up has not opened yet.")
            : null;
    }
}
