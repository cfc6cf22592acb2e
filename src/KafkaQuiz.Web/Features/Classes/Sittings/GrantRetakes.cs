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
    /// <summary>A quiz gets an extra attempt. A practical exam has room for only one, so the earlier one stops counting.</summary>
    /// <returns>Null if it was done, in the caller's transaction. Otherwise nothing was changed.</returns>
    public async Task<FormErrors?> HandleAsync(Assignment exam, List<ClassMember> members, Guid by, CancellationToken cancellationToken)
    {
        var statements = new ContextStatements(database);
        var now = time.GetUtcNow();
        if (exam.IsPracticalExam())
        {
            foreach (var member in members)
            {
                var standing = await ClassLookups.FindStandingAsync(statements, exam.Id, member.Id);
                if (await PracticalExams.FindEndAsync(statements, exam, standing, member.Id) > now)
                    return new("members", T("아직 응시 중인 학습자가 있습니다.", "One of the selected learners is still taking the exam."));
            }

            foreach (var member in members) await labs.DetachExamAsync(exam.Id, member, cancellationToken);
        }

        var ids = members.ConvertAll(member => member.Id);
        var begunBy = await database.Set<AssignedAttempt>()
            .Where(attempt => attempt.AssignmentId == exam.Id && ids.Contains(attempt.MemberId))
            .Select(attempt => attempt.MemberId)
            .ToListAsync(cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.Retake, now);
        await results.ApplyAsync(statements, exam, ids, AddAttempt, edit);
        return null;

        void AddAttempt(AssignmentStanding standing)
        {
            // A retake that is moved to another make-up is still one retake.
            int left = exam.Attempts + standing.MoreAttempts - begunBy.Count(member => member == standing.MemberId);
            if (!exam.IsPracticalExam() && standing.MoreAttempts > 0 && left > 0) return;
            standing.MoreAttempts++;
            standing.ExamHandedInAt = null;
        }
    }

    /// <summary>Call it after the commit. A retake has the same session id, and must not find the earlier cluster.</summary>
    public async Task EndClustersAsync(Guid exam, List<ClassMember> members)
    {
        foreach (var member in members) await benches.EndAsync(PracticalExams.SessionId(exam, member.Id));
    }
}
