using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Grounds;

/// <summary>The inbox with the row of <see cref="PendingReviews"/> open, and the same in the API.</summary>
internal static class GroundsEndpoints
{
    public static void MapPages(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/review", ShowAsync);
        classes.MapPost("{id:guid}/completion/{member:guid}/review", DecideAsync);
    }

    public static void MapApi(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/review", ListAsync).WithSummary("List the completions that the grades no longer support");
        classes.MapPost("{id:guid}/completion/{member:guid}/keep", KeepAsync)
            .WithSummary("Keep a completion that the grades no longer support");
    }

    public static string Address(Guid classId) => ClassCompletionPages.Address(classId) + "/review";

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="Certificate">The number of the valid certificate; null if there is none.</param>
    /// <param name="Changes">What has changed since the completion, in words.</param>
    internal sealed record CompletionToReviewJson(Guid Member, string Name, string? Certificate, IReadOnlyList<string> Changes);

    /// <param name="Reason">Why the completion is kept. It appears in the export for an auditor.</param>
    internal sealed record KeepCompletionJson(string? Reason);

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, ClassCompletionReport report, CancellationToken cancellationToken) =>
        await report.HandleAsync(http.User, id, ClassCompletionQuery.Everybody, cancellationToken) is { Seat.Manages: true } table
            ? CompletionReviewPage.Render(new() { Table = table })
            : TypedResults.NotFound();

    private static async Task<IResult> DecideAsync(
        HttpContext http,
        Guid id,
        Guid member,
        IFormCollection form,
        RevokeClassCompletion decide,
        ClassCompletionReport report,
        CancellationToken cancellationToken)
    {
        string? reason = form["reason"];
        var answer = form["decision"].ToString() switch
        {
            "keep" => await decide.KeepAsync(http.User, id, member, reason, cancellationToken),
            "revoke" => await decide.HandleAsync(http.User, id, member, reason, cancellationToken),
            _ => new FormErrors("", T("유지와 취소 중 하나를 선택해 주세요.", "Choose whether to keep or revoke it.")),
        };
        if (answer.IsDone) return new SeeOther(Address(id));

        var table = await report.HandleAsync(http.User, id, ClassCompletionQuery.Everybody, cancellationToken);
        if (answer is not FormErrors errors || table is not { Seat.Manages: true }) return TypedResults.NotFound();
        return CompletionReviewPage.Render(new() { Table = table, Member = member, Reason = reason, Errors = errors }).WithStatus(errors);
    }

    private static async Task<Results<Ok<IReadOnlyList<CompletionToReviewJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ClassCompletionReport report, CurrentCourse course, CancellationToken cancellationToken)
    {
        var table = await report.HandleAsync(http.User, id, ClassCompletionQuery.Everybody, cancellationToken);
        if (table is not { Seat.Manages: true }) return TypedResults.NotFound();

        var pending = table.Rows.Where(row => row.Review.IsPending).Select(row => new CompletionToReviewJson(
            row.Entry.Member.Id, row.Entry.Name, row.Certificate, [.. GroundsTexts.Describe(row.Review, table, course.Content)]));
        return TypedResults.Ok<IReadOnlyList<CompletionToReviewJson>>([.. pending]);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> KeepAsync(
        HttpContext http,
        Guid id,
        Guid member,
        KeepCompletionJson body,
        RevokeClassCompletion decide,
        CancellationToken cancellationToken) =>
        (await decide.KeepAsync(http.User, id, member, body.Reason, cancellationToken)).ToApi();
}
