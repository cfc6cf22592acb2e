using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>
/// Excuses a learner who joined late from what had closed by then: it would count as 0. Whether it does is for the class's staff to say, once for all of it; each assignment can be
/// decided otherwise afterwards.
/// </summary>
internal sealed class ExcuseEarlier(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <summary>Whether an assignment counts as 0 for a learner because it had closed before they came.</summary>
    /// <param name="cell">What the learner has for it.</param>
    /// <param name="member">The learner.</param>
    public static bool Concerns(Assignment assignment, GradeCell cell, ClassMember member) => cell.IsMissing && assignment.ClosesAt <= member.AddedAt;

    /// <returns>From how many assignments.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid memberId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<int>>(
            async () =>
            {
                var member = await database.Set<ClassMember>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == memberId && one.ClassId == classId, cancellationToken);
                if (member is null) return new Missing();
                if (member.ErasedAt is not null) return ChangeMember.Erased();
                var closed = await database.Published().AsNoTracking().Where(one => one.ClassId == classId && one.ClosesAt <= member.AddedAt).ToListAsync(cancellationToken);
                var edit = new ResultEdit(GradeChangeKind.JoinedLate, user.UserId(), StandardReasons.JoinedLate, time.GetUtcNow());
                var statements = new ContextStatements(database);
                int excused = 0;
                foreach (var assignment in closed)
                {
                    // What was handed in, also by an extension, counts as it is; and who has one may still hand in.
                    var changed = await results.ApplyAsync(
                        statements, assignment, [memberId], standing => standing.Excused |= assignment.IsMissing(member, standing, edit.At), edit);
                    excused += changed.Count;
                }

                return excused;
            },
            cancellationToken);
    }
}
