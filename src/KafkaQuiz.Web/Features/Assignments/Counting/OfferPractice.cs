using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments.Counting;

/// <summary>A learner offers a practice quiz, or a lab result of an earlier term, for its assignment, or withdraws the offer.</summary>
internal sealed class OfferPractice(ClassAccess access, AssignedWorks works, KafkaQuizDbContext database, ContextReader reader)
{
    public static bool MayOffer(AssignedWork work, Attempt attempt)
    {
        if (attempt is not { Kind: AttemptKind.ChapterQuiz, SubmittedAt: { } submittedAt }) return false;
        var (classroom, member) = (work.Seat.Class, work.Seat.Member!);
        bool fits = attempt.Scope == work.Assignment.Scope && work.Assignment.AcceptsPractice();
        bool isInTime = submittedAt >= classroom.TermStart(member) && !work.Times.IsOver(submittedAt);
        return fits && isInTime && work.Begun == 0 && TakesOffers(work);
    }

    /// <summary>What quizzes and labs have in common: the work is still owed, and the grades can still change.</summary>
    public static bool TakesOffers(AssignedWork work) =>
        work.Assignment.IsFor(work.Seat.Member!)
        && work.Standing is not { Excused: true }
        && work.Seat.Class is { FinalisedAt: null, ArchivedAt: null };

    /// <summary>Without an attempt, it withdraws the offer.</summary>
    public async Task<ClassAnswer<bool>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid? attemptId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is not { } seat) return new Missing();
        var assigned = await works.OfLearnerAsync([seat], cancellationToken);
        if (assigned.FirstOrDefault(work => work.Assignment.Id == assignmentId) is not { } own) return new Missing();

        if (attemptId is { } id)
        {
            string? refusal = own.Assignment.Kind == AssignmentKind.Lab
                ? await CheckLabAsync(own, id, cancellationToken)
                : await CheckQuizAsync(own, user.UserId(), id, cancellationToken);
            if (refusal is not null) return new FormErrors("attempt", refusal);
        }

        return await database.InOneTransactionAsync<ClassAnswer<bool>>(
            async () =>
            {
                await PracticeOffers.SetAsync(new ContextStatements(database), assignmentId, seat.Member!.Id, attemptId, own.Now);
                return true;
            },
            cancellationToken);
    }

    private async Task<string?> CheckQuizAsync(AssignedWork work, Guid learnerId, Guid attemptId, CancellationToken cancellationToken)
    {
        if (await FindPracticeAsync(learnerId, attemptId, cancellationToken) is { } attempt && MayOffer(work, attempt)) return null;
        return T(
            "수업을 시작한 뒤 마감 전까지 푼 같은 장의 퀴즈만, 아직 시작하지 않은 과제에 대해 인정을 요청할 수 있습니다. 시험은 대신할 수 없습니다.",
            "You can offer only this chapter's quiz, taken during the class before the closing time, for an assignment that you have not "
            + "started. Practice never replaces an exam.");
    }

    private async Task<string?> CheckLabAsync(AssignedWork work, Guid evaluationId, CancellationToken cancellationToken)
    {
        bool mayOffer = TakesOffers(work) && await reader.ReadAsync(
            state => PracticeOffers.IsEarlierLabAsync(state, work.Assignment, work.Standing, work.Seat.Member!.Id, evaluationId),
            cancellationToken);
        if (mayOffer) return null;
        return T(
            "수업을 시작하기 전에 과제가 인정하는 방식으로 한 같은 실습만 인정을 요청할 수 있습니다. 시험은 대신할 수 없습니다.",
            "You can offer only your result of this lab from before the class, with evidence that the assignment accepts. "
            + "Practice never replaces an exam.");
    }

    private Task<Attempt?> FindPracticeAsync(Guid learnerId, Guid attemptId, CancellationToken cancellationToken) =>
        database.Set<Attempt>().AsNoTracking()
            .Where(attempt => !database.Set<AssignedAttempt>().Any(assigned => assigned.AttemptId == attempt.Id))
            .FirstOrDefaultAsync(attempt => attempt.Id == attemptId && attempt.LearnerId == learnerId, cancellationToken);
}
