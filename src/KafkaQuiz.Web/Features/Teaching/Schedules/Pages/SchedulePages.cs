using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Teaching.Schedules.Pages;

/// <summary>The Work tab, and the pages that preview a plan or a shift before it is saved.</summary>
internal static class SchedulePages
{
    /// <summary>Each assignment sends up to four dates, its place and its requirement, and what the page showed for them.</summary>
    private const int MaxFormValues = 8000;

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/schedule", ShowAsync);
        classes.MapPost("{id:guid}/schedule", ChangeAsync).WithFormOptions(valueCountLimit: MaxFormValues).PreviewLosses();
        classes.MapPost("{id:guid}/schedule/delete", DeleteAsync).PreviewLosses().TakeOnce();
        classes.MapGet("{id:guid}/schedule/plan", ShowPlanAsync);
        classes.MapPost("{id:guid}/schedule/plan", ApplyAsync).PreviewLosses().TakeOnce();
        classes.MapGet("{id:guid}/schedule/shift", ShowShiftAsync);
        classes.MapPost("{id:guid}/schedule/shift", ShiftAsync).PreviewLosses().TakeOnce();
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/schedule";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, string? open, int? created, int? changed, int? deleted, ClassAccess access, ReadSchedule reader,
        ShowPlan page, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var schedule = await reader.ReadAsync(seat, cancellationToken);
        return SchedulePage.Render(new()
        {
            Schedule = schedule,
            Details = await page.ReadDetailsAsync(http, schedule),
            Focus = open is null ? null : new PlanFocus(open),
            Created = created,
            Changed = changed,
            Deleted = deleted,
        });
    }

    private static async Task<IResult> ChangeAsync(
        HttpContext http,
        Guid id,
        IFormCollection form,
        ReadSchedule reader,
        EditWorkList edit,
        ShowPlan page,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } schedule) return TypedResults.NotFound();
        var typed = form.Changes();
        var dates = schedule.Assignments.Select(assignment => new AssignmentDates(
            assignment.Id,
            typed[ChangeDates.Field(assignment.Id, "opensAt")],
            typed[ChangeDates.Field(assignment.Id, "dueAt")],
            typed[ChangeDates.Field(assignment.Id, "closesAt")],
            typed[ChangeDates.Field(assignment.Id, "releaseAt")]));
        var list = new DatesForm(typed["firstDay"], [.. dates]) { Items = WorkListFields.ReadItems(typed, schedule, course.Content) };
        var answer = await edit.HandleAsync(http.User, id, list, WorkListFields.ReadSettings(typed), cancellationToken);
        if (answer is int changed) return new SeeOther($"{Address(id)}?changed={changed}");
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        return new LateResult(async () => SchedulePage.Render(
            new() { Schedule = schedule, Details = await page.ReadDetailsAsync(http, schedule), Typed = typed, Errors = errors })
            .WithStatus(errors));
    }

    private static async Task<IResult> DeleteAsync(
        HttpContext http, Guid id, IFormCollection form, ReadSchedule reader, DeleteAssignments delete, ShowPlan page,
        CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } schedule) return TypedResults.NotFound();
        var selected = form["assignment"].Select(value => Guid.TryParse(value, out var parsed) ? parsed : Guid.Empty).ToHashSet();
        var answer = await delete.HandleAsync(http.User, id, selected, cancellationToken);
        if (answer is int deleted) return new SeeOther($"{Address(id)}?deleted={deleted}");
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        var details = await page.ReadDetailsAsync(http, schedule);
        return SchedulePage.Render(new() { Schedule = schedule, Details = details, Selected = selected, Errors = errors })
            .WithStatus(errors);
    }

    private static async Task<IResult> ShowPlanAsync(
        HttpContext http,
        Guid id,
        string? plan,
        string? firstDay,
        ReadSchedule reader,
        ShowPlan page,
        CurrentCourse course,
        CancellationToken cancellationToken) =>
        await RenderPlanAsync(
            http, page, await reader.HandleAsync(http.User, id, cancellationToken), new(plan, firstDay, null), course, []);

    private static async Task<IResult> ApplyAsync(
        HttpContext http,
        Guid id,
        IFormCollection form,
        ApplyPlan apply,
        ReadSchedule reader,
        ShowPlan page,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var typed = new PlanForm(form["plan"], form["firstDay"], form["existing"]);
        var answer = await apply.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer is int created) return new SeeOther($"{Address(id)}?created={created}");
        var schedule = await reader.HandleAsync(http.User, id, cancellationToken);
        return await RenderPlanAsync(http, page, schedule, typed, course, answer.Errors ?? []);
    }

    private static async Task<IResult> RenderPlanAsync(
        HttpContext http, ShowPlan page, ClassSchedule? schedule, PlanForm form, CurrentCourse course, FormErrors errors)
    {
        if (schedule is null) return TypedResults.NotFound();
        var preview = form.Plan is null ? null : PlanPreview.Create(schedule, form.Plan, form.FirstDay, course.Content, errors);
        var focus = new PlanFocus(PlanFocus.Templates) { Errors = errors };
        RazorComponentResult result = preview is null
            ? SchedulePage.Render(new()
            {
                Schedule = schedule,
                Details = await page.ReadDetailsAsync(http, schedule),
                Focus = focus,
                Plan = form.Plan,
                PlanStart = form.FirstDay,
            })
            : PlanPreviewPage.Render(new(schedule, errors, preview));
        return result.WithStatus(errors);
    }

    private static async Task<IResult> ShowShiftAsync(
        HttpContext http, Guid id, string? from, string? days, ReadSchedule reader, CancellationToken cancellationToken) =>
        RenderShift(await reader.HandleAsync(http.User, id, cancellationToken), from, days, []);

    private static async Task<IResult> ShiftAsync(
        HttpContext http, Guid id, IFormCollection form, ShiftDates shift, ReadSchedule reader, CancellationToken cancellationToken)
    {
        var answer = await shift.HandleAsync(http.User, id, ReadShift(form["from"], form["days"]), cancellationToken);
        if (answer is int changed) return new SeeOther($"{Address(id)}?changed={changed}");
        return RenderShift(await reader.HandleAsync(http.User, id, cancellationToken), form["from"], form["days"], answer.Errors ?? []);
    }

    private static IResult RenderShift(ClassSchedule? schedule, string? from, string? days, FormErrors errors)
    {
        if (schedule is null) return TypedResults.NotFound();
        var shift = from is null ? null : DateShift.Parse(ReadShift(from, days), schedule.Seat.Class, errors);
        return ShiftPage.Render(new()
        {
            Schedule = schedule,
            From = from,
            Days = days ?? "7",
            Shift = shift,
            Errors = errors,
        }).WithStatus(errors);
    }

    private static ShiftForm ReadShift(string? from, string? days) => new(from, TypedNumber.Whole(days ?? ""));
}
