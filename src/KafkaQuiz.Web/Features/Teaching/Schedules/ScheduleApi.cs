using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>The schedule under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class ScheduleApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/schedule", GetAsync).WithSummary("Get the list of work with its dates, and the available plans");
        classes.MapPost("{id:guid}/schedule/preview", PreviewAsync).WithSummary("Preview a plan from a start date without saving it");
        classes.MapPost("{id:guid}/schedule", ApplyAsync).ReportLosses().TakeOnce()
            .WithSummary("Apply a plan: create its assignments, categories and completion rule");
        classes.MapPut("{id:guid}/schedule", ChangeAsync).ReportLosses()
            .WithSummary("Change the list of work: its items, order, requirements and dates, all or none");
        classes.MapPost("{id:guid}/schedule/shift", ShiftAsync).ReportLosses().TakeOnce()
            .WithSummary("Move all dates from a given day onwards");
    }

    /// <param name="Id">Pass it as <c>plan</c>.</param>
    /// <param name="Title">In the caller's language.</param>
    /// <param name="Description">What it contains.</param>
    /// <param name="Days">Its length; 0 if it is self-paced or for a role.</param>
    internal sealed record TermPlanJson(string Id, string Title, string Description, int Days);

    /// <param name="Id">Id of the assignment.</param>
    /// <param name="Title">In the caller's language.</param>
    /// <param name="Week">The week in which it is due, from 1; null without a due date or a first day.</param>
    /// <param name="OpensAt">UTC.</param>
    /// <param name="DueAt">UTC.</param>
    /// <param name="ClosesAt">UTC.</param>
    /// <param name="ReleaseAt">UTC; null unless the results are released at a set time.</param>
    internal sealed record ScheduledAssignmentJson(
        Guid Id,
        string Title,
        int? Week,
        DateTimeOffset? OpensAt,
        DateTimeOffset? DueAt,
        DateTimeOffset? ClosesAt,
        DateTimeOffset? ReleaseAt);

    /// <param name="Item">The id of an assignment, or a part of the course: <c>note:4.3</c>, <c>quiz:4</c>, <c>lab:capacity</c>.</param>
    /// <param name="Title">In the caller's language.</param>
    /// <param name="Required">Whether completion takes it. A class that is completed with the course requires that too.</param>
    /// <param name="PassMark">Out of 100; null if it is optional, a lab that needs every task, or an exam that needs any score.</param>
    internal sealed record WorkItemJson(string Item, string Title, bool Required, decimal? PassMark);

    /// <param name="FirstDay">The first day of week 1; null if weeks are not numbered.</param>
    /// <param name="Assignments">By due date, including drafts.</param>
    /// <param name="Items">The list of work, in its order.</param>
    /// <param name="Plans">The plans that can be applied.</param>
    internal sealed record ScheduleJson(
        DateOnly? FirstDay,
        IReadOnlyList<ScheduledAssignmentJson> Assignments,
        IReadOnlyList<WorkItemJson> Items,
        IReadOnlyList<TermPlanJson> Plans);

    /// <param name="Title">In the caller's language.</param>
    /// <param name="Category">The name of its category.</param>
    /// <param name="OpensAt">UTC; null in a plan for a role.</param>
    /// <param name="DueAt">UTC; null in a self-paced plan.</param>
    /// <param name="Exists">Whether the class already has it, so that <c>keep</c> skips it.</param>
    internal sealed record PlannedAssignmentJson(
        string Title, string Category, DateTimeOffset? OpensAt, DateTimeOffset? DueAt, bool Exists);

    /// <param name="Name">In the caller's language.</param>
    /// <param name="Weight">Percent of the total.</param>
    /// <param name="DropLowest">How many of each learner's lowest results are dropped.</param>
    internal sealed record PlannedCategoryJson(string Name, decimal Weight, int DropLowest);

    /// <param name="Assignments">By due date.</param>
    /// <param name="Categories">Their weights add up to 100.</param>
    /// <param name="MinTotal">The final total required for completion, if any.</param>
    /// <param name="MinResult">The result required in every assignment that is not optional for completion, if any.</param>
    internal sealed record PlanPreviewJson(
        IReadOnlyList<PlannedAssignmentJson> Assignments,
        IReadOnlyList<PlannedCategoryJson> Categories,
        decimal? MinTotal,
        decimal? MinResult);

    /// <param name="Assignments">The number of assignments created or changed.</param>
    internal sealed record ScheduleChangeJson(int Assignments);

    private static async Task<Results<Ok<ScheduleJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadSchedule reader, CurrentCourse course, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } schedule) return TypedResults.NotFound();
        var calendar = new ClassCalendar(schedule.Seat.Class);
        var assignments = schedule.Assignments.Select(assignment => new ScheduledAssignmentJson(
            assignment.Id,
            AssignmentTexts.Title(assignment, course.Content),
            assignment.DueAt is { } due ? calendar.GetWeekNumber(calendar.GetDay(due)) : null,
            assignment.OpensAt,
            assignment.DueAt,
            assignment.ClosesAt,
            assignment.TypedReleaseAt));
        var plans = course.Content.Plans.Select(plan => new TermPlanJson(plan.Id, plan.Title.Shown(), plan.Description.Shown(), plan.Days));
        var items = schedule.Items
            .Select(item => new WorkItemJson(item.Key, item.GetTitle(course.Content), item.IsRequired, item.PassMark));
        return TypedResults.Ok(new ScheduleJson(calendar.FirstDay, [.. assignments], [.. items], [.. plans]));
    }

    private static async Task<Results<Ok<PlanPreviewJson>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http, Guid id, PlanForm body, ReadSchedule reader, CurrentCourse course, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } schedule) return TypedResults.NotFound();
        var errors = new FormErrors();
        if (PlanPreview.Create(schedule, body.Plan, body.FirstDay, course.Content, errors) is not { } preview) return errors.ToProblem();
        var assignments = preview.Assignments.Select(planned =>
            new PlannedAssignmentJson(planned.Title, planned.Item.Category.Title.Shown(), planned.OpensAt, planned.DueAt, planned.Exists));
        var categories = preview.Plan.Categories
            .Select(category => new PlannedCategoryJson(category.Title.Shown(), category.Weight, category.DropLowest));
        return TypedResults.Ok(new PlanPreviewJson([.. assignments], [.. categories], preview.Plan.MinTotal, preview.Plan.MinResult));
    }

    private static async Task<Results<Ok<ScheduleChangeJson>, NotFound, ValidationProblem>> ApplyAsync(
        HttpContext http, Guid id, PlanForm body, ApplyPlan apply, CancellationToken cancellationToken) =>
        (await apply.HandleAsync(http.User, id, body, cancellationToken)).ToApi(count => new ScheduleChangeJson(count));

    private static async Task<Results<Ok<ScheduleChangeJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, DatesForm body, EditWorkList edit, CancellationToken cancellationToken) =>
        (await edit.HandleAsync(http.User, id, body, ListSettings.Unchanged, cancellationToken))
            .ToApi(count => new ScheduleChangeJson(count));

    private static async Task<Results<Ok<ScheduleChangeJson>, NotFound, ValidationProblem>> ShiftAsync(
        HttpContext http, Guid id, ShiftForm body, ShiftDates shift, CancellationToken cancellationToken) =>
        (await shift.HandleAsync(http.User, id, body, cancellationToken)).ToApi(count => new ScheduleChangeJson(count));
}
