using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Labs.Practice;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Sittings;

/// <summary>Lets learners who have taken an exam take it again in a make-up sitting.</summary>
internal sealed class GrantRetakes(
    KafkaQuizDbContext database, MoveLabWork labs, PracticeBenches benches, ResultWriter results, TimeProvider time)
{
    /// <returns>Null if these members can be given a retake.</returns>
    public async Task<FormErrors?> CheckAsync(Assignment exam, List<ClassMember> members)
    {
        if (!exam.IsPracticalExam()) return null;
        var statements = new ContextStatements(database);
        foreach (var member in members)
        {
            var standing = await ClassLookups.FindStandingAsync(statements, exam.Id, member.Id);
            if (await PracticalExams.FindEndAsync(statements, exam, standing, member.Id) > time.GetUtcNow())
                return new("members", T("아직 응시 중인 학습자가 있습니다.", "One of the selected learners is still taking the exam."));
        }

        return null;
    }

    /// <summary>A quiz gets an extra attempt. A practical exam has room for only one, so the earlier one stops counting.</summary>
    /// <returns>What <see cref="WithdrawRetakes"/> needs to undo it. The caller stores it in the same transaction.</returns>
    public async Task<List<ExamRetake>> HandleAsync(
        Assignment exam, List<ClassMember> members, Guid by, CancellationToken cancellationToken)
    {
        Dictionary<Guid, ExamRetake> retakes = [];
        foreach (var member in members) retakes[member.Id] = await PrepareAsync(exam, member, cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.Retake, time.GetUtcNow());
        await results.ApplyAsync(new ContextStatements(database), exam, retakes.Keys, AddAttempt, edit);
        return [.. retakes.Values];

        void AddAttempt(AssignmentStanding standing)
        {
            standing.MoreAttempts = retakes[standing.MemberId].MoreAttempts ?? standing.MoreAttempts;
            standing.ExamHandedInAt = null;
        }
    }

    /// <summary>Call it after the commit. A retake has the same session id, and must not find the earlier cluster.</summary>
    public async Task EndClustersAsync(Guid exam, List<ClassMember> members)
    {
        foreach (var member in members) await benches.EndAsync(PracticalExams.SessionId(exam, member.Id));
    }

    /// <summary>Records how the member stands, and sets their attempt at a practical exam aside.</summary>
    private async Task<ExamRetake> PrepareAsync(Assignment exam, ClassMember member, CancellationToken cancellationToken)
    {
        var statements = new ContextStatements(database);
        var standing = await ClassLookups.FindStandingAsync(statements, exam.Id, member.Id) ?? new AssignmentStanding();
        var (dueAt, closesAt) = standing.GetExtension();
        var retake = new ExamRetake(member.Id)
        {
            MoreAttempts = standing.MoreAttempts + 1,
            SittingId = standing.SittingId,
            DueAt = dueAt,
            ClosesAt = closesAt,
        };
        if (exam.IsPracticalExam())
        {
            var endedAt = await PracticalExams.FindEndAsync(statements, exam, standing, member.Id);
            var session = await labs.DetachExamAsync(exam.Id, member, cancellationToken);
            return retake with { SessionId = session, EndedAt = endedAt, WasHandedIn = standing.ExamHandedInAt is not null };
        }

        int begun = await database.Set<AssignedAttempt>()
            .CountAsync(attempt => attempt.AssignmentId == exam.Id && attempt.MemberId == member.Id, cancellationToken);
        bool hasExtraAttemptLeft = standing.MoreAttempts > 0 && begun < exam.Attempts + standing.MoreAttempts;
        return retake with { AttemptsBegun = begun, MoreAttempts = hasExtraAttemptLeft ? null : retake.MoreAttempts };
    }
}
