using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>Sets the total that completes a class, and keeps its other requirements. It replaces the course's default ones.</summary>
internal sealed class SetPassMark(ClassAccess access, JudgeClass judge, SetClassRule rules, KafkaQuizDbContext database, TimeProvider time)
{
    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, string? total, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();

        var calendar = new ClassCalendar(seat.Class);
        var rule = await judge.ReadRuleAsync(classId, cancellationToken) ?? new ClassRule();
        if (rule.JudgedFrom is null && !string.IsNullOrWhiteSpace(total))
        {
            // A total counts only once it is final: when the last work is due, and not before tonight. Finishing ends that wait.
            var lastDue = await database.Set<Assignment>().Where(assignment => assignment.ClassId == classId)
                .Select(assignment => assignment.DueAt)
                .ToListAsync(cancellationToken);
            rule = rule with { JudgedFrom = lastDue.Append(calendar.GetEnd(calendar.GetDay(time.GetUtcNow()))).Max() };
        }

        var form = ClassRuleForm.Of(rule, calendar.Zone) with { Total = total, NoCompletion = false };
        return await rules.HandleAsync(user, classId, form, cancellationToken);
    }
}
