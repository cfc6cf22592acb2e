using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Exams;

/// <summary>
/// Begins a member's only attempt at labs with a time limit: new sessions with new variables, on fresh practice clusters.
/// </summary>
internal sealed class StartPracticalExam(
    ContextReader reader, LabSessions sessions, SetAsideSessions setAside, StartExamSessions start, TimeProvider time)
{
    /// <summary>The caller has checked that the member may work in the class and may start this assignment.</summary>
    /// <param name="user">The member's account.</param>
    /// <param name="assignment">A practical exam.</param>
    /// <param name="member">Who takes it.</param>
    /// <param name="refusal">Why a new attempt may not begin, such as a wrong access code; null if it may.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<BegunWork>> HandleAsync(
        Guid user, Assignment assignment, ClassMember member, string? refusal, CancellationToken cancellationToken)
    {
        var standing = await reader.ReadAsync(state => ClassLookups.FindStandingAsync(state, assignment.Id, member.Id), cancellationToken);
        var attempt = await reader.ReadAsync(
            state => ExamAttempts.FindLatestAsync(state, assignment, standing, member.Id), cancellationToken);
        bool isRunning = attempt?.IsRunning(time.GetUtcNow()) == true;
        foreach (string lab in assignment.GetLabs())
        {
            var current = await sessions.CurrentAsync(user, lab, cancellationToken);
            if (!isRunning && attempt is not null && current?.Session.Id == attempt.Id) return new BegunWork(null, assignment.Scope);
            if (current?.Exam is { IsRunning: true } other && other.AssignmentId != assignment.Id)
                return new FormErrors("", T("같은 실습의 다른 실기 시험에 응시 중입니다.", "You are already taking another exam that uses this lab."));
        }

        if (isRunning)
        {
            // Extra minutes may have reopened the exam after the learner returned to their earlier work.
            foreach (string lab in assignment.GetLabs())
                await setAside.ResumeAsync(user, lab, assignment.GetSessionId(member.Id, lab), cancellationToken);
            return new BegunWork(null, assignment.Scope);
        }

        var facts = assignment.StartFacts(standing, attemptsBegun: attempt is null ? 0 : 1);
        var reason = StartRule.Decide(facts, time.GetUtcNow()) switch
        {
            StartDecision.NotOpenYet => T("아직 시험이 열리지 않았습니다.", "The exam is not open yet."),
            StartDecision.Closed => T("시험이 마감되었습니다.", "The exam has closed."),
            StartDecision.NoAttemptsLeft => T("실기 시험은 한 번만 응시할 수 있습니다.", "A practical exam can be taken only once."),
            _ => refusal,
        };
        if (reason is not null)
            return new FormErrors("", reason);

        var outcome = await start.HandleAsync(user, assignment, member.Id, cancellationToken);
        if (outcome == ExamStart.NoSuchLab)
            return new FormErrors("", T("이 실습은 더 이상 없습니다.", "This lab no longer exists."));
        if (outcome == ExamStart.NoCluster)
        {
            return new FormErrors("", T(
                "연습 클러스터를 준비하지 못해 시험을 시작하지 않았습니다. 응시 기회는 그대로이니 잠시 후 다시 시도하세요.",
                "No practice cluster is available, so the exam has not started. You still have your attempt; try again shortly."));
        }

        return new BegunWork(null, assignment.Scope);
    }
}
