using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>Which dates to move, and how far.</summary>
/// <param name="From">Dates on or after this day move, such as <c>2027-05-03</c>.</param>
/// <param name="Days">The number of days, up to 366; negative to move them earlier.</param>
internal sealed record ShiftForm(string? From, int? Days);

/// <summary>Makes room for a holiday: moves later assignments, extensions and the date from which completion is judged.</summary>
internal sealed class ShiftDates(
    ClassAccess access,
    ReadSchedule reader,
    ChangeDates dates,
    SetClassRule rules,
    ResultWriter results,
    LongWriteGuard longWrites,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    /// <returns>The number of assignments changed.</returns>
    public Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, ShiftForm form, CancellationToken cancellationToken) =>
        database.AllOrNothingAsync(() => ShiftAsync(user, classId, form, cancellationToken), cancellationToken);

    private async Task<ClassAnswer<int>> ShiftAsync(ClaimsPrincipal user, Guid classId, ShiftForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        var errors = new FormErrors();
        if (DateShift.Parse(form, classroom, errors) is not { } shift) return errors;
        if (await longWrites.CheckAsync(classroom, cancellationToken) is { } examRunning) return examRunning;
        if (await reader.HandleAsync(user, classId, cancellationToken) is not { } schedule) return new Missing();

        var calendar = new ClassCalendar(classroom);
        string? firstDay = shift.Move(classroom.TermStartsAt) is { } start ? ClassCalendar.WriteDay(calendar.GetDay(start)) : null;
        var moved = schedule.Assignments.Select(assignment => new AssignmentDates(
            assignment.Id,
            Write(shift.MoveOpening(assignment, schedule)),
            Write(shift.Move(assignment.DueAt)),
            Write(shift.Move(assignment.ClosesAt)),
            Write(shift.Move(assignment.TypedReleaseAt))));
        var answer = await dates.ChangeAsync(user, classId, new(firstDay, [.. moved]), cancellationToken);
        if (!answer.IsDone) return answer;

        // An extension was promised to a learner, so it is never shortened.
        if (shift.Days > 0) await MoveExtensionsAsync(user.UserId(), classId, shift, cancellationToken);
        await MoveSittingsAsync(user.UserId(), classId, shift, cancellationToken);
        return await MoveCompletionAsync(user, classId, shift, cancellationToken) is { } refusal ? refusal : answer;

        static string? Write(DateTimeOffset? moment) => moment?.ToString("O", CultureInfo.InvariantCulture);
    }

    private async Task MoveSittingsAsync(Guid by, Guid classId, DateShift shift, CancellationToken cancellationToken)
    {
        var exams = await database.Set<Assignment>().AsNoTracking()
            .Where(exam => exam.ClassId == classId && exam.Sittings != "")
            .ToListAsync(cancellationToken);
        var statements = new ContextStatements(database);
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, by, StandardReasons.SettingsChanged, time.GetUtcNow());
        foreach (var exam in exams)
        {
            await SittingPlacement.SaveAsync(statements, exam, exam.GetSittings().Select(Move), edit.At);
            await results.RecountAssignmentAsync(statements, exam, edit);
        }

        // Learners may have started in a sitting that has opened.
        ExamSitting Move(ExamSitting sitting) => sitting.OpensAt > edit.At && shift.Move(sitting.OpensAt) is { } opensAt
            ? sitting with { OpensAt = opensAt, ClosesAt = shift.Move(sitting.ClosesAt)!.Value }
            : sitting;
    }

    private async Task MoveExtensionsAsync(Guid by, Guid classId, DateShift shift, CancellationToken cancellationToken)
    {
        var extensions = await (
            from assignment in database.Set<Assignment>().AsNoTracking()
            join standing in database.Set<AssignmentStanding>() on assignment.Id equals standing.AssignmentId
            where assignment.ClassId == classId && (standing.DueAt >= shift.From || standing.ClosesAt >= shift.From)
            select new { Assignment = assignment, standing.MemberId }).ToListAsync(cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.DatesShifted, time.GetUtcNow());
        foreach (var group in extensions.GroupBy(extension => extension.Assignment.Id))
        {
            var members = group.Select(extension => extension.MemberId).ToList();
            await results.ApplyAsync(new ContextStatements(database), group.First().Assignment, members, Move, edit);
        }

        void Move(AssignmentStanding standing) => standing.Grant(grants => grants with
        {
            ExtendedTo = shift.Move(grants.ExtendedTo) ?? grants.ExtendedTo,
            OnTimeUntil = shift.Move(grants.OnTimeUntil) ?? grants.OnTimeUntil,
            OpenUntil = shift.Move(grants.OpenUntil) ?? grants.OpenUntil,
        });
    }

    private async Task<FormErrors?> MoveCompletionAsync(
        ClaimsPrincipal user, Guid classId, DateShift shift, CancellationToken cancellationToken)
    {
        string? stored = await database.Set<StoredClassRule>()
            .Where(row => row.ClassId == classId)
            .Select(row => row.Rule)
            .SingleOrDefaultAsync(cancellationToken);
        var rule = stored is null ? null : CompletionJson.Read<ClassRule?>(stored);
        if (rule is null || shift.Move(rule.JudgedFrom) is not { } moved) return null;

        var form = ClassRuleForm.Of(rule with { JudgedFrom = moved }, shift.Zone);
        var errors = (await rules.HandleAsync(user, classId, form, cancellationToken)).Errors;
        return errors is null ? null : new("", string.Join(' ', errors.Values));
    }
}
