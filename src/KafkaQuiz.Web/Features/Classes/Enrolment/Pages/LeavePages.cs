using KafkaQuiz.Web.Features.Classes.Pages;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>The page on which a learner leaves a class.</summary>
internal static class LeavePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/leave", ShowAsync);
        classes.MapPost("{id:guid}/leave", SubmitAsync);
    }

    private static async Task<IResult> ShowAsync(HttpContext http, Guid id, LeaveClass leave, CancellationToken cancellationToken) =>
        await leave.FindAsync(http.User, id, cancellationToken) is { } seat ? Page(seat, []) : TypedResults.NotFound();

    private static async Task<IResult> SubmitAsync(HttpContext http, Guid id, LeaveClass leave, CancellationToken cancellationToken)
    {
        bool withdraws = http.Request.HasFormContentType && http.Request.Form["to"] == "stay";
        var answer = withdraws ? await leave.WithdrawAsync(http.User, id, cancellationToken) : await leave.HandleAsync(http.User, id, cancellationToken);
        var seat = await leave.FindAsync(http.User, id, cancellationToken);
        if (answer.IsDone) return new SeeOther(seat is null ? "/classes" : ClassPages.Address(id));
        return answer is FormErrors errors && seat is not null ? Page(seat, errors) : TypedResults.NotFound();
    }

    private static RazorComponentResult Page(ClassSeat seat, FormErrors errors) => LeavePage.Render(new(seat, errors)).WithStatus(errors);
}
