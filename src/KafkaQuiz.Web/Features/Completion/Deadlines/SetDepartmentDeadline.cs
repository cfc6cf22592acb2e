using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>
/// Sets a department's completion deadline, for the staff and education managers. It also applies to people who are added later, and
/// changes no due date, no grade and no date that was set for one learner.
/// </summary>
internal sealed class SetDepartmentDeadline(ClassAccess access, JudgeClass judge, KafkaQuizDbContext database, TimeProvider time)
{
    /// <param name="user">Who sets it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="department">The exact name.</param>
    /// <param name="lastDay">An empty text returns the department to the class's deadline.</param>
    /// <param name="cancellationToken">Ends the work.</param>
    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, string? department, string? lastDay, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { Class: var classroom } seat) return new Missing();
        if (!await judge.HasCompletionAsync(classId, cancellationToken))
        {
            if (!seat.IsStaff) return new Missing();
            return new FormErrors("", T("수료 기능을 사용하지 않는 수업입니다.", "This class does not track completion."));
        }

        var errors = new FormErrors();
        var day = lastDay?.Trim() is "" ? null : ClassCalendar.ParseDay(MoveDeadline.Field, lastDay, errors);
        if (errors.Count > 0) return errors;
        department ??= "";
        var present = DepartmentDeadline.ReadAll(classroom).GetValueOrDefault(department);
        if (present is not null && day == present.LastDay) return classroom;

        var accounts = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId && member.Department == department && member.Department != "")
            .Select(member => member.UserId)
            .ToListAsync(cancellationToken);
        if (accounts.Count == 0 && present is null)
            return new FormErrors("department", T("명단에 있는 부서 이름을 그대로 입력해 주세요.", "Give a department's name exactly as the roster has it."));
        if (present is null && day is null) return classroom;

        var now = time.GetUtcNow();
        if (FindObstacle(classroom, isOwn: accounts.Contains(user.UserId())) is { } obstacle) return new FormErrors("", obstacle);
        if (day < new ClassCalendar(classroom).GetDay(now))
            return new FormErrors(MoveDeadline.Field, T("오늘이나 그 이후의 날짜를 입력해 주세요.", "Enter today or a later day."));

        await SaveAsync(classroom, department, day is { } last ? new(last, now, user.UserId()) : null, cancellationToken);
        return classroom;
    }

    private static string? FindObstacle(Classroom classroom, bool isOwn)
    {
        if (classroom.ArchivedAt is not null || classroom.FinishedAt is not null)
            return T("마무리했거나 보관한 수업의 기한은 바꿀 수 없습니다.", "Complete-by dates of a finished or archived class cannot be changed.");
        return isOwn
            ? T("본인이 학습자로 속한 부서의 기한은 바꿀 수 없습니다. 강사에게 요청하세요.", "You cannot move the date of your own department. Ask the instructor.")
            : null;
    }

    /// <summary>All departments share one column, so a write must not undo another manager's that came in between.</summary>
    private async Task SaveAsync(Classroom classroom, string department, DepartmentDeadline? deadline, CancellationToken cancellationToken)
    {
        var stored = database.Set<Classroom>().Where(row => row.Id == classroom.Id);
        while (true)
        {
            string? before = classroom.DepartmentDeadlines;
            string? after = DepartmentDeadline.Write(classroom, department, deadline);
            int changed = await stored.Where(row => row.DepartmentDeadlines == before)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.DepartmentDeadlines, after), cancellationToken);
            if (changed > 0) return;
            classroom = await stored.AsNoTracking().SingleAsync(cancellationToken);
        }
    }
}
