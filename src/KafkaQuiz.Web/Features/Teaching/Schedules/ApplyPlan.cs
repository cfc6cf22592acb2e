using System.Security.Claims;
using KafkaQuiz.Content.Plans;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Exams.Retakes;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>The plan to apply to a class.</summary>
/// <param name="Plan">The id of the plan, such as <c>fifteen-weeks</c>.</param>
/// <param name="FirstDay">The start date in the class's time zone, such as <c>2027-03-02</c>. A plan for a role needs none.</param>
/// <param name="Existing">
/// Required if the class has assignments. <c>keep</c> adds only the missing ones, and leaves the categories and the completion rule
/// unchanged. <c>replace</c> deletes them first, which is refused if a learner has started one.
/// </param>
internal sealed record PlanForm(string? Plan, string? FirstDay, [Values(PlanForm.Keep, PlanForm.Replace)] string? Existing)
{
    public const string Keep = "keep";
    public const string Replace = "replace";
}

/// <summary>Creates the assignments, categories and completion rule of a plan, through the use cases that create them one by one.</summary>
internal sealed class ApplyPlan(
    ClassAccess access,
    ReadSchedule reader,
    EditAssignment assignments,
    SetCategories categories,
    SetClassRule rules,
    LongWriteGuard longWrites,
    CurrentCourse course,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    private const int RoleRetakeDays = 7;

    /// <returns>The number of assignments created.</returns>
    public Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, PlanForm form, CancellationToken cancellationToken) =>
        database.AllOrNothingAsync(() => ApplyAsync(user, classId, form, cancellationToken), cancellationToken);

    private async Task<ClassAnswer<int>> ApplyAsync(ClaimsPrincipal user, Guid classId, PlanForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (GradeLock.Check(seat.Class) is { } locked) return locked;
        if (await longWrites.CheckAsync(seat.Class, cancellationToken) is { } duringExam) return duringExam;
        if (await reader.HandleAsync(user, classId, cancellationToken) is not { } schedule) return new Missing();
        var errors = new FormErrors();
        if (PlanPreview.Create(schedule, form.Plan, form.FirstDay, course.Content, errors) is not { } preview) return errors;
        if (schedule.Assignments.Count > 0 && form.Existing is not (PlanForm.Keep or PlanForm.Replace))
        {
            return new FormErrors("existing", T(
                "이미 과제가 있습니다. 유지할지(keep) 교체할지(replace) 선택해 주세요.",
                "The class already has assignments. Choose whether to keep or replace them."));
        }

        bool keeps = schedule.Assignments.Count > 0 && form.Existing == PlanForm.Keep;
        if (!keeps && await ResetAsync(user, schedule, preview.Plan, cancellationToken) is { } refusal) return refusal;

        var classroom = await database.ReadClassroomAsync(classId, cancellationToken);
        var calendar = new ClassCalendar(classroom);
        var lastDue = preview.Plan.PeriodDays == 1 ? preview.Assignments.Max(planned => planned.DueAt) : null;
        DateTimeOffset? lateUntil = lastDue is { } last ? ClassPeriods.GetWorkshopClosingTime(calendar, last) : null;
        var created = new List<(PlanAssignment Item, Assignment Assignment)>();
        foreach (var planned in preview.Assignments.Where(planned => !keeps || !planned.Exists))
        {
            var work = ToForm(planned, classroom, calendar.Zone);
            if (preview.Plan.IsForRole && planned.Item.Exam is not null) work = work with { Retakes = GetRetakes(preview.Plan) };
            if (lateUntil is not null && planned is { Item.Exam: null, DueAt: not null })
                work = work with { ClosesAt = ClassTime.Write(lateUntil, calendar.Zone) };
            var answer = await assignments.HandleAsync(user, classId, null, work, cancellationToken);
            if (answer.Errors?.Of("category") is not null) return AskForCategory(planned.Item.Category.Title.Shown());
            if (answer is FormErrors problems) return Explain(planned.Title, problems);
            if (answer is not Assignment assignment) return new Missing();
            created.Add((planned.Item, assignment));
        }

        if (!keeps)
        {
            var answer = await rules.HandleAsync(user, classId, ToRule(preview.Plan, created, calendar.Zone), cancellationToken);
            if (answer is FormErrors problems) return Explain(preview.Plan.Title.Shown(), problems);

            // A plan knows nothing of the class's own notes, and learners can read only those that are on the list.
            var ownNotes = schedule.Items.Where(item => item.Part is { IsOwnNote: true }).Select(item => item.Key);
            var ofPlan = preview.Plan.Assignments.Any(item => item.Notes.Count > 0) ? ListKeys(created) : [];
            classroom.WorkOrder = StoredWorkOrder.Write(ownNotes.Concat(ofPlan));

            // A university may train for a role too.
            classroom.IsCompany |= preview.Plan.IsForRole && classroom is { Term: "", LetterScale: null };
        }

        var start = keeps ? classroom.TermStartsAt : null;
        if (preview.FirstDay is { } firstDay) start ??= calendar.GetStart(firstDay);
        await database.Set<Classroom>()
            .Where(row => row.Id == classId)
            .ExecuteUpdateAsync(
                set => set.SetProperty(row => row.TermStartsAt, start)
                    .SetProperty(row => row.WorkOrder, classroom.WorkOrder)
                    .SetProperty(row => row.IsCompany, classroom.IsCompany),
                cancellationToken);
        return created.Count;
    }

    /// <summary>Leaves the class without assignments, and with the plan's categories.</summary>
    private async Task<FormErrors?> ResetAsync(
        ClaimsPrincipal user, ClassSchedule schedule, TermPlan plan, CancellationToken cancellationToken)
    {
        var classId = schedule.Seat.Class.Id;
        // An assignment that the completion rule requires cannot be deleted.
        await rules.HandleAsync(user, classId, null, cancellationToken);
        foreach (var assignment in schedule.Assignments)
        {
            var answer = await assignments.DeleteAsync(user, classId, assignment.Id, cancellationToken);
            if (answer is FormErrors refusal) return Explain(AssignmentTexts.Title(assignment, course.Content), refusal);
        }

        var inputs = plan.Categories.Select(category =>
            new CategoryInput(category.Title.Shown(), GradeTexts.Number(category.Weight), GradeTexts.Number(category.DropLowest), []));
        return (await categories.HandleAsync(user, classId, [.. inputs], cancellationToken)).Errors;
    }

    /// <summary>Everybody takes the exam of a role in their own time, so nobody would arrange a second sitting.</summary>
    private static RetakeForm GetRetakes(TermPlan plan) =>
        new(GradeTexts.Number(RoleRetakeDays), GradeTexts.Number(plan.MinResult ?? RetakeForm.DefaultBelow));

    private static FormErrors Explain(string title, FormErrors errors) => new("", $"{title}: {string.Join(' ', errors.Values)}");

    private static FormErrors AskForCategory(string name) => new("", T(
        $"수업에 ‘{name}’ 평가 영역이 없어 새 과제가 총점에 반영되지 않습니다. 이 이름의 영역을 먼저 만들거나, 기존 과제를 교체하세요.",
        $"The class has no category “{name}”, so the new assignments would not count. Add it first, or replace the existing assignments."));

    private AssignmentForm ToForm(PlannedAssignment planned, Classroom classroom, TimeZoneInfo zone)
    {
        var item = planned.Item;
        string[] names = [item.Category.Title.Ko, item.Category.Title.En];
        var form = AssignmentForm.Fresh(planned.OpensAt ?? time.GetUtcNow(), zone) with
        {
            OpensAt = ClassTime.Write(planned.OpensAt, zone),
            DueAt = ClassTime.Write(planned.DueAt, zone),
            Attempts = GradeTexts.Number(item.Attempts),
            Category = classroom.GetCategories().FirstOrDefault(found => names.Contains(found.Name))?.Name,
        };
        if (item.Exam is not { } exam) return form with { What = item.Lab is null ? "quiz:" + item.Quiz : "lab:" + item.Lab };

        var parts = exam.Chapters.Select(chapter => new QuizPart(chapter, exam.QuestionsPerChapter));
        return form with
        {
            What = AssignmentForm.Composed,
            Title = planned.Title,
            Options = ExamOptionsForm.Unchanged with { ClosedBook = exam.Minutes > 0 },
            Questions = QuizPlanForm.Of(new QuizPlan { Parts = [.. parts] }),
            Minutes = GradeTexts.Number(exam.Minutes),
        };
    }

    private static IEnumerable<string> ListKeys(List<(PlanAssignment Item, Assignment Assignment)> created)
    {
        var keys = created.SelectMany(work =>
            work.Item.Notes.Select(section => new CourseItem(CourseItemKind.Note, section).Key).Append($"{work.Assignment.Id}"));
        return keys.Distinct();
    }

    private static ClassRuleForm ToRule(TermPlan plan, List<(PlanAssignment Item, Assignment Assignment)> created, TimeZoneInfo zone)
    {
        string? each = plan.MinResult is { } result ? GradeTexts.Number(result) : null;
        var end = created.Max(work => work.Assignment.DueAt ?? work.Assignment.OpensAt ?? work.Assignment.CreatedAt);
        return new(
            Chapters: new Dictionary<string, string?>(),
            Labs: [],
            Evidence: null,
            Assignments: created.ToDictionary(work => work.Assignment.Id.ToString(), work => work.Item.IsOptional ? null : each),
            Total: plan.MinTotal is { } total ? GradeTexts.Number(total) : null,
            JudgedFrom: plan.MinTotal is null ? null : ClassTime.Write(end, zone));
    }
}
