using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Grades.Appeals;

/// <summary>The appeal period under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class AppealApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/final-grades/publish", PublishAsync).TakeOnce()
            .WithSummary("Publish provisional letter grades and start the appeal period");
        classes.MapPut("{id:guid}/final-grades/appeal-period", SetDeadlineAsync).WithSummary("Change the end of the appeal period");
        classes.MapGet("{id:guid}/final-grades/appeals", ListAsync).WithSummary("List grade appeals with their replies, oldest first");
        classes.MapPost("{id:guid}/final-grades/{member:guid}/reply", ReplyAsync).WithSummary("Reply to a learner's open grade appeal");
        classes.MapGet("{id:guid}/appeal", GetOwnAsync).WithSummary("Get your provisional letter grade and your appeals");
        classes.MapPost("{id:guid}/appeal", SubmitAsync).WithSummary("Appeal against your provisional letter grade");
    }

    /// <param name="Until">A future time in the class's time zone, such as <c>2027-06-25T18:00</c>.</param>
    internal sealed record AppealDeadlineJson(string? Until);

    /// <param name="Why">The reason, up to 500 characters.</param>
    internal sealed record NewAppealJson(string? Why);

    /// <param name="Reply">Shown to the learner; up to 500 characters.</param>
    internal sealed record AppealReplyJson(string? Reply);

    /// <param name="ProvisionalLetter">As of the latest publication or reply; null if there is none.</param>
    /// <param name="ProvisionalTotal">The final total at that time, 0 to 100.</param>
    /// <param name="AppealsUntil">UTC; null unless provisional letter grades are published.</param>
    /// <param name="MayAppeal">Whether you can submit an appeal now.</param>
    /// <param name="Appeals">Oldest first.</param>
    internal sealed record OwnAppealsJson(
        string? ProvisionalLetter,
        decimal? ProvisionalTotal,
        DateTimeOffset? AppealsUntil,
        bool MayAppeal,
        IReadOnlyList<GradeAppeal> Appeals);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PublishAsync(
        HttpContext http, Guid id, PublishLettersForm body, AppealPeriod period, CancellationToken cancellationToken) =>
        (await period.PublishAsync(http.User, id, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetDeadlineAsync(
        HttpContext http, Guid id, AppealDeadlineJson body, AppealPeriod period, CancellationToken cancellationToken) =>
        (await period.SetDeadlineAsync(http.User, id, body.Until, cancellationToken)).ToApi();

    private static async Task<Results<Ok<IReadOnlyList<GradeAppeal>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ReadFinalGrades reader, CancellationToken cancellationToken) =>
        await reader.HandleAsync(http.User, id, cancellationToken) is { } table ? TypedResults.Ok(table.Appeals) : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ReplyAsync(
        HttpContext http, Guid id, Guid member, AppealReplyJson body, AppealPeriod period, CancellationToken cancellationToken) =>
        (await period.ReplyAsync(http.User, id, member, body.Reply, cancellationToken)).ToApi();

    private static async Task<Results<Ok<OwnAppealsJson>, NotFound>> GetOwnAsync(
        HttpContext http, Guid id, OwnAppeals appeals, CancellationToken cancellationToken)
    {
        if (await appeals.FindAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        decimal? total = AssignmentTexts.Exact(view.Provisional?.Total);
        return TypedResults.Ok(
            new OwnAppealsJson(view.Provisional?.Letter, total, view.Seat.Class.AppealsUntil, view.MayAppeal, view.Appeals));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SubmitAsync(
        HttpContext http, Guid id, NewAppealJson body, OwnAppeals appeals, CancellationToken cancellationToken) =>
        (await appeals.SubmitAsync(http.User, id, body.Why, cancellationToken)).ToApi();
}
