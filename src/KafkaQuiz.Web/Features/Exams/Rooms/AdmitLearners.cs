using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Exams.Rooms;

/// <summary>Exempts learners from an exam's network restriction.</summary>
/// <param name="Members">Member ids.</param>
/// <param name="Admitted">False withdraws the exemption; defaults to true.</param>
internal sealed record AdmissionForm(IReadOnlyList<Guid>? Members, bool? Admitted);

/// <summary>Lets learners take an exam from any network. Each one's history records who did it.</summary>
internal sealed class AdmitLearners(
    ClassAccess access, AssignedWorks works, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <returns>For how many learners it changed.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid examId, AdmissionForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        var chosen = form.Members?.Distinct().ToList() ?? [];
        bool isAdmitted = form.Admitted ?? true;
        return await database.InOneTransactionAsync<ClassAnswer<int>>(
            async () =>
            {
                if (await works.FindAsync(seat, examId, cancellationToken) is not { } exam) return new Missing();
                int found = await database.EnrolledLearners()
                    .CountAsync(member => member.ClassId == classId && EF.Parameter(chosen).Contains(member.Id), cancellationToken);
                if (found == 0 || found < chosen.Count)
                    return new FormErrors("members", T("접속을 허용할 학습자를 선택해 주세요.", "Select the learners of this class to admit."));

                string reason = isAdmitted ? StandardReasons.Admitted : StandardReasons.AdmissionWithdrawn;
                var edit = new ResultEdit(GradeChangeKind.Decision, user.UserId(), reason, time.GetUtcNow());
                var changed = await results.ApplyAsync(
                    new ContextStatements(database), exam, chosen, standing => standing.IsAdmitted = isAdmitted, edit);
                return changed.Count;
            },
            cancellationToken);
    }
}
