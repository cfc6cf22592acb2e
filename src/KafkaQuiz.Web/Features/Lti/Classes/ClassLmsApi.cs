using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Lti.Roster;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>The LMS courses of a class, under <c>/api/v1/classes/{id}/lms</c>: the same use cases as the page.</summary>
internal static class ClassLmsApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet("{id:guid}/lms", ReadAsync)
            .WithSummary("List the LMS courses linked to a class, with their grade columns and any pending or rejected grades");
        classes.MapPost("{id:guid}/lms/roster", SyncRosterAsync).WithSummary("Synchronise the roster with the linked LMS courses now");
        classes.MapPost("{id:guid}/lms/resend", ResendAsync)
            .WithSummary("Resend pending and rejected grades for one or all members; "
                + "all=true also resends grades that the LMS has accepted");
        classes.MapPost("{id:guid}/lms/changed", ResolveChangedAsync)
            .WithSummary("Keep grades that were changed in the LMS, or replace them with overwrite=true; member and column select cells");
        classes.MapPost("{id:guid}/lms/columns", RequestColumnsAsync)
            .WithSummary("Create missing grade columns in the LMS for one assignment or all published assignments");
        classes.MapPut("{id:guid}/lms/courses/{course:guid}/nightly", SetNightlyAsync)
            .WithSummary("Turn the nightly roster synchronisation on or off");
        classes.MapDelete("{id:guid}/lms/courses/{course:guid}", UnlinkAsync)
            .WithSummary("Unlink an LMS course; members and grades are kept");
    }

    /// <param name="Courses">In the order in which they were linked.</param>
    /// <param name="Unlinked">Ids of the learners who are in none of the courses.</param>
    internal sealed record ClassLmsJson(IReadOnlyList<LmsCourseJson> Courses, IReadOnlyList<Guid> Unlinked);

    /// <param name="Id">Id of the link.</param>
    /// <param name="Lms">The name of the LMS.</param>
    /// <param name="Title">The course's title in the LMS.</param>
    /// <param name="Nightly">Whether the roster is synchronised every night.</param>
    /// <param name="RosterSyncedAt">UTC; null before the first synchronisation.</param>
    /// <param name="RosterProblem">Why the latest synchronisation failed; null if it did not.</param>
    /// <param name="GradeProblem">Why the latest grade synchronisation failed; null if it did not.</param>
    /// <param name="Columns">Every published assignment, and the total if the course has a column for it.</param>
    /// <param name="Unsent">The grades that the LMS has not received.</param>
    internal sealed record LmsCourseJson(
        Guid Id,
        string Lms,
        string Title,
        bool Nightly,
        DateTimeOffset? RosterSyncedAt,
        LmsNotice? RosterProblem,
        LmsNotice? GradeProblem,
        IReadOnlyList<LmsColumnStatus> Columns,
        IReadOnlyList<UnsentGradeJson> Unsent)
    {
        /// <summary>The grades that were changed in the LMS. They are not overwritten unless the staff asks for it.</summary>
        public IReadOnlyList<ChangedInLmsJson> Changed { get; init; } = [];
    }

    /// <param name="Member">Id of the learner.</param>
    /// <param name="Column">Id of the grade column.</param>
    /// <param name="Assignment">Null for the total.</param>
    /// <param name="Result">The class's grade, out of 100; null for none.</param>
    /// <param name="LmsResult">The LMS's grade, out of 100; null if it was excused or cleared there.</param>
    /// <param name="Kept">Whether the staff chose to keep the LMS's grade.</param>
    internal sealed record ChangedInLmsJson(Guid Member, Guid Column, Guid? Assignment, decimal? Result, decimal? LmsResult, bool Kept);

    /// <param name="Member">Id of the learner.</param>
    /// <param name="Assignment">Null for the total.</param>
    /// <param name="Result">Out of 100; null clears the cell.</param>
    /// <param name="Excused">Whether the learner is excused.</param>
    /// <param name="Refusal">Why the LMS rejected it; null while it is pending.</param>
    internal sealed record UnsentGradeJson(Guid Member, Guid? Assignment, decimal? Result, bool Excused, LmsNotice? Refusal);

    /// <param name="Nightly">Whether to synchronise the roster every night.</param>
    internal sealed record LmsNightlyJson(bool Nightly);

    private static async Task<Results<Ok<ClassLmsJson>, NotFound>> ReadAsync(
        HttpContext http, Guid id, ReadClassLms lms, CancellationToken cancellationToken)
    {
        if (await lms.HandleAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        return TypedResults.Ok(new ClassLmsJson([.. view.Courses.Select(ToJson)], [.. view.Unlinked.Select(entry => entry.Member.Id)]));
    }

    private static LmsCourseJson ToJson(LmsCourseStatus status)
    {
        var unsent = status.Unsent.Select(grade => new UnsentGradeJson(
            grade.Learner.Member.Id, grade.Column.Assignment, AssignmentTexts.Exact(grade.Result), grade.IsExcused, grade.Refusal));
        var changed = status.Changed.Select(cell => new ChangedInLmsJson(
            cell.Grade.Learner.Member.Id,
            cell.Grade.Column.Id,
            cell.Grade.Column.AssignmentId,
            AssignmentTexts.Exact(cell.Grade.Result),
            AssignmentTexts.Exact(cell.LmsResult),
            cell.IsKept));
        return new LmsCourseJson(
            status.Course.Id,
            status.Lms,
            status.Course.Title,
            status.Course.SyncsRoster,
            status.Course.RosterSyncedAt,
            status.RosterProblem,
            status.GradeProblem,
            status.Columns,
            [.. unsent])
        {
            Changed = [.. changed],
        };
    }

    private static async Task<Results<Ok<RosterOutcome>, NotFound, ValidationProblem>> SyncRosterAsync(
        HttpContext http, Guid id, ManageClassLms manage, CancellationToken cancellationToken) =>
        (await manage.SyncRosterAsync(http.User, id, cancellationToken)).ToApi(outcome => outcome);

    private static async Task<Results<NoContent, NotFound>> ResendAsync(
        HttpContext http, Guid id, Guid? member, bool? all, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.ResendAsync(http.User, id, member, all == true, cancellationToken));

    private static async Task<Results<NoContent, NotFound>> ResolveChangedAsync(
        HttpContext http, Guid id, Guid? member, Guid? column, bool? overwrite, ManageClassLms manage) =>
        Done(await manage.ResolveChangedAsync(http.User, id, new(member, column, overwrite == true), http.RequestAborted));

    private static async Task<Results<NoContent, NotFound>> RequestColumnsAsync(
        HttpContext http, Guid id, Guid? assignment, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.RequestColumnsAsync(http.User, id, assignment, cancellationToken));

    private static async Task<Results<NoContent, NotFound>> SetNightlyAsync(
        HttpContext http, Guid id, Guid course, LmsNightlyJson body, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.SetNightlyAsync(http.User, id, course, body.Nightly, cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> UnlinkAsync(
        HttpContext http, Guid id, Guid course, ManageClassLms manage, CancellationToken cancellationToken) =>
        (await manage.UnlinkAsync(http.User, id, course, cancellationToken)).ToApi();

    private static Results<NoContent, NotFound> Done(bool isFound) => isFound ? TypedResults.NoContent() : TypedResults.NotFound();
}
