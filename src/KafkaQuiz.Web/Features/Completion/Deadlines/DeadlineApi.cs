using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Reports;
using KafkaQuiz.Web.Platform.Api.Input;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>The date to complete a class by, and the pace towards it, under <c>/api/v1/classes/{id}</c>.</summary>
internal static class DeadlineApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/deadline", GetAsync).WithSummary("Get the date by which the class is to be completed");
        classes.MapPut("{id:guid}/completion/deadline", SetAsync)
            .WithSummary("Set or remove the deadline (a date, or days after each enrolment) and its automatic reminders");
        classes.MapPut("{id:guid}/completion/{member:guid}/deadline", MoveAsync)
            .WithSummary("Move one learner's completion deadline (class staff and education managers)");
        classes.MapGet("{id:guid}/completion/pace", GetPaceAsync)
            .WithSummary("Count the learners who have not started, are behind, on track, complete or overdue, by department and over time");
    }

    /// <param name="CompleteBy">The last day, such as <c>2027-03-02</c>, in the class's time zone; empty for the class's deadline.</param>
    internal sealed record MemberDeadlineJson(string? CompleteBy);

    /// <param name="Department">The name on the roster; empty for learners without one.</param>
    /// <param name="Counts">The counts now.</param>
    /// <param name="Timeline">The counts since the start, oldest first.</param>
    internal sealed record DepartmentPaceJson(string Department, PaceCounts Counts, IReadOnlyList<PacePoint> Timeline);

    /// <param name="CompleteBy">UTC; null if the class has no such date.</param>
    /// <param name="Counts">The counts now.</param>
    /// <param name="Timeline">The counts since the start, oldest first.</param>
    /// <param name="Departments">The same for each department.</param>
    internal sealed record ClassPaceJson(
        DateTimeOffset? CompleteBy, PaceCounts Counts, IReadOnlyList<PacePoint> Timeline, IReadOnlyList<DepartmentPaceJson> Departments);

    private static async Task<Results<Ok<DeadlineForm>, NotFound>> GetAsync(
        HttpContext http, Guid id, ClassAccess access, CancellationToken cancellationToken) =>
        await access.FindAsync(http.User, id, ClassAct.See, cancellationToken) is { } seat
            ? TypedResults.Ok(SetDeadline.ToForm(seat.Class))
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAsync(
        HttpContext http, Guid id, DeadlineForm body, ClassAccess access, SetDeadline set, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var sent = SentFields.Of(http);
        if (!sent.Has(nameof(body.CompleteBy)) && !sent.Has(nameof(body.WithinDays)))
        {
            var stored = SetDeadline.ToForm(seat.Class);
            body = body with { CompleteBy = stored.CompleteBy, WithinDays = stored.WithinDays };
        }

        return (await set.HandleAsync(http.User, id, body, cancellationToken)).ToApi();
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> MoveAsync(
        HttpContext http, Guid id, Guid member, MemberDeadlineJson body, MoveDeadline move, CancellationToken cancellationToken) =>
        (await move.HandleAsync(http.User, id, member, body.CompleteBy, cancellationToken)).ToApi();

    private static async Task<Results<Ok<ClassPaceJson>, NotFound>> GetPaceAsync(
        HttpContext http, Guid id, CompletionAccess access, ReadClassPace read, CancellationToken cancellationToken)
    {
        if (await access.FindClassAsync(http.User, id, cancellationToken) is not { } found) return TypedResults.NotFound();
        if (await read.HandleAsync(found, cancellationToken) is not { } pace) return TypedResults.NotFound();
        var departments = pace.Departments.Select(part => new DepartmentPaceJson(part.Name, part.Pace.Counts, part.Pace.GetTimeline()));
        return TypedResults.Ok(new ClassPaceJson(pace.Plan.CompleteBy, pace.Counts, pace.GetTimeline(), [.. departments]));
    }
}
