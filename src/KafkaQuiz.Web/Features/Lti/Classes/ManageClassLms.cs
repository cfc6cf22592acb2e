using System.Security.Claims;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Features.Lti.Roster;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>What to do about grades that were changed in the LMS.</summary>
/// <param name="Member">Only this learner's; null for everybody's.</param>
/// <param name="Column">Only in this column; null for all.</param>
/// <param name="Overwrite">True sends the class's grade, and false keeps the LMS's.</param>
internal sealed record ChangedGradeChoice(Guid? Member, Guid? Column, bool Overwrite);

/// <summary>What the staff of a class can ask of its LMS courses. A method that returns false found no such thing for this user.</summary>
internal sealed class ManageClassLms(
    ClassAccess access, KafkaQuizDbContext database, SyncRoster roster, LongWriteGuard longWrites, TimeProvider time)
{
    /// <summary>Full marks of the total's column, in hundredths of a point.</summary>
    private const int TotalMaximum = 100 * 100;

    /// <summary>Synchronises the rosters of all linked courses now.</summary>
    public async Task<ClassAnswer<RosterOutcome>> SyncRosterAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (seat.Class.GradesLocked)
        {
            return new FormErrors("", T(
                "마무리했거나 보관한 수업의 명단은 동기화하지 않습니다. 먼저 마무리를 취소하거나 수업을 다시 여세요.",
                "The roster of a finished or archived class is not synchronised. Reopen the class first."));
        }

        var total = new RosterOutcome(0, 0);
        var failures = new List<string>();
        foreach (var course in await Courses(classId).AsNoTracking().OrderBy(row => row.CreatedAt).ToListAsync(cancellationToken))
        {
            var synced = await roster.SyncAsync(course, cancellationToken);
            if (synced is RosterOutcome outcome) total = new RosterOutcome(total.Added + outcome.Added, total.Removed + outcome.Removed);
            if (synced is FormErrors errors) failures.Add($"{course.Title}: {errors[""]}");
        }

        if (failures.Count > 0) return new FormErrors("", string.Join(' ', failures));
        return total;
    }

    /// <summary>Ends the pauses of waiting and refused grades and, if it is for everybody, the pause after a restore.</summary>
    /// <param name="user">Who asks.</param>
    /// <param name="classId">The class.</param>
    /// <param name="member">Only this learner's grades; null for everybody's.</param>
    /// <param name="includesSent">Also sends what the LMS has taken, which overwrites what was edited there.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<bool> ResendAsync(
        ClaimsPrincipal user, Guid classId, Guid? member, bool includesSent, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return false;
        var members = database.Set<ClassMember>().Where(row => row.ClassId == classId);
        if (member is not null && !await members.AnyAsync(row => row.Id == member, cancellationToken)) return false;

        foreach (var scores in await SelectScoresByColumnAsync(classId, member, column: null, cancellationToken))
        {
            await scores.Where(score => score.State == LtiScoreState.Refused).ExecuteUpdateAsync(
                set => set.SetProperty(score => score.State, LtiScoreState.Waiting).SetProperty(score => score.Failures, 0),
                cancellationToken);
            if (includesSent)
                await OverwriteAsync(scores.Where(score => score.SentValue != "" || score.LmsResult != null), cancellationToken);
        }

        if (member is null)
        {
            await Courses(classId).Where(course => course.GradeProblem == LtiCourse.Restored)
                .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradeProblem, ""), cancellationToken);
        }

        await SendSoonAsync(classId, cancellationToken);
        return true;
    }

    /// <summary>Keeps or overwrites grades that were changed in the LMS.</summary>
    public async Task<bool> ResolveChangedAsync(
        ClaimsPrincipal user, Guid classId, ChangedGradeChoice choice, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return false;
        foreach (var scores in await SelectScoresByColumnAsync(classId, choice.Member, choice.Column, cancellationToken))
        {
            var changed = scores.Where(score => score.State == LtiScoreState.ChangedInLms || score.State == LtiScoreState.KeptInLms);
            if (choice.Overwrite) await OverwriteAsync(changed, cancellationToken);
            else await changed.ExecuteUpdateAsync(set => set.SetProperty(score => score.State, LtiScoreState.KeptInLms), cancellationToken);
        }

        await SendSoonAsync(classId, cancellationToken);
        return true;
    }

    /// <summary>Asks for the missing grade columns in each linked course that lets us create them. The sender creates them.</summary>
    /// <param name="user">Who asks.</param>
    /// <param name="classId">The class.</param>
    /// <param name="assignmentId">Only this assignment's; null for all published ones, and for a total without a column.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<bool> RequestColumnsAsync(ClaimsPrincipal user, Guid classId, Guid? assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return false;
        return await database.InOneTransactionAsync(
            async () =>
            {
                var assignments = await database.Published().AsNoTracking()
                    .Where(row => row.ClassId == classId && (assignmentId == null || row.Id == assignmentId))
                    .ToListAsync(cancellationToken);
                if (assignmentId is not null && assignments.Count == 0) return false;
                var courses = await Courses(classId).AsNoTracking().ToListAsync(cancellationToken);
                foreach (var course in courses.Where(GradeColumns.CanCreate))
                    await RequestColumnsAsync(course, assignments, includesTotal: assignmentId is null, cancellationToken);
                await database.SaveChangesAsync(cancellationToken);
                await SendSoonAsync(classId, cancellationToken);
                return true;
            },
            cancellationToken);
    }

    public async Task<bool> SetNightlyAsync(
        ClaimsPrincipal user, Guid classId, Guid courseId, bool isNightly, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return false;
        return await Courses(classId).Where(course => course.Id == courseId)
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.SyncsRoster, isNightly), cancellationToken) == 1;
    }

    /// <summary>Ends the link. Members and grades stay, here and in the LMS.</summary>
    public async Task<ClassAnswer<Guid>> UnlinkAsync(ClaimsPrincipal user, Guid classId, Guid courseId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        var course = Courses(classId).Where(row => row.Id == courseId);
        if (await longWrites.CheckUnlinkingAsync(course, seat.Class, cancellationToken) is { } refusal) return refusal;
        if (await course.ExecuteDeleteAsync(cancellationToken) == 0) return new Missing();
        return courseId;
    }

    private static Task<int> OverwriteAsync(IQueryable<LtiScore> scores, CancellationToken cancellationToken) => scores.ExecuteUpdateAsync(
        set => set
            .SetProperty(score => score.State, LtiScoreState.Waiting)
            .SetProperty(score => score.SentValue, LmsGrade.UnknownValue)
            .SetProperty(score => score.LmsResult, (int?)null),
        cancellationToken);

    private async Task RequestColumnsAsync(
        LtiCourse course, List<Assignment> assignments, bool includesTotal, CancellationToken cancellationToken)
    {
        var columns = await database.Set<LtiLineItem>().AsTracking().Where(row => row.CourseId == course.Id).ToListAsync(cancellationToken);
        foreach (var assignment in assignments)
        {
            var column = columns.Find(row => row.AssignmentId == assignment.Id)
                ?? database.Add(new LtiLineItem { Id = Guid.NewGuid(), CourseId = course.Id, AssignmentId = assignment.Id }).Entity;
            if (column.Url.Length == 0) column.ScoreMaximum = (int)(assignment.FullMarks * 100);
        }

        if (includesTotal && columns.Find(row => row is { AssignmentId: null, Url: "" }) is { } total) total.ScoreMaximum = TotalMaximum;
    }

    /// <summary>One query for each column, so that saves can run between the updates. A null member or column means all.</summary>
    private async Task<List<IQueryable<LtiScore>>> SelectScoresByColumnAsync(
        Guid classId, Guid? member, Guid? column, CancellationToken cancellationToken)
    {
        var columns = await (
            from course in Courses(classId)
            join item in database.Set<LtiLineItem>() on course.Id equals item.CourseId
            where column == null || item.Id == column
            select item.Id).ToListAsync(cancellationToken);
        var scores = database.Set<LtiScore>().Where(score => member == null || score.MemberId == member);
        return columns.ConvertAll(id => scores.Where(score => score.LineItemId == id));
    }

    private IQueryable<LtiCourse> Courses(Guid classId) => database.Set<LtiCourse>().Where(course => course.ClassId == classId);

    private async Task SendSoonAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        await Courses(classId).ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, now), cancellationToken);
    }
}
