using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Pages;

/// <summary>The page on which a learner reports a problem with a question. It shows nothing of the question.</summary>
internal static class ReportPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var report = site.MapGroup("/attempts/{id:guid}/items/{position:int}/report").RequireAuthorization(AccountPolicies.Account);
        report.MapGet("", Show);
        report.MapPost("", SendAsync);
    }

    public static string Address(Guid attempt, int position) => $"/attempts/{attempt}/items/{position}/report";

    // The route generator cannot see Razor components, so the return type must not name one.
    public static RazorComponentResult Show(Guid id, int position, string? sent) =>
        ReportPage.Render(new() { Attempt = id, Position = position, IsSent = sent is not null });

    private static async Task<IResult> SendAsync(
        HttpContext http, Guid id, int position, IFormCollection form, QuestionReports reports, CancellationToken cancellationToken)
    {
        if (await reports.ReportAsync(http.User.UserId(), id, position, form["text"], cancellationToken) is not { } errors) return TypedResults.NotFound();
        if (errors.Count == 0) return new SeeOther(Address(id, position) + "?sent=1");
        return ReportPage.Render(new() { Attempt = id, Position = position, Text = form["text"].ToString(), Errors = errors })
            .WithStatus(errors);
    }
}
