using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Creates an assignment for each quiz and lab that was ticked in the outline, all or none.</summary>
internal sealed class AssignSeveral(ClassAccess access, EditAssignment edit, LongWriteGuard longWrites, KafkaQuizDbContext database)
{
    public async Task<ClassAnswer<List<Assignment>>> HandleAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyList<AssignmentForm> forms, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (forms.Where(form => !string.IsNullOrWhiteSpace(form.Title)).CountBy(form => form.Title!).Any(title => title.Value > 1))
        {
            return new FormErrors("title", T(
                "여러 개를 한 번에 낼 때는 제목을 비워 두세요. 퀴즈와 실습의 제목을 그대로 씁니다.",
                "Leave the title empty when you assign several at once. Each gets the title of its quiz or lab."));
        }

        if (await longWrites.CheckAsync(seat.Class, cancellationToken) is { } refusal) return refusal;
        return await database.AllOrNothingAsync(CreateAsync, cancellationToken);

        async Task<ClassAnswer<List<Assignment>>> CreateAsync()
        {
            var created = new List<Assignment>();
            foreach (var form in forms)
            {
                var answer = await edit.HandleAsync(user, classId, null, form, cancellationToken);
                if (answer is not Assignment assignment) return answer.ToRefusal<List<Assignment>>();
                created.Add(assignment);
            }

            return created;
        }
    }
}
