using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>Mail to chosen learners under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class MailingApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/mail", ListAsync).WithSummary("List the mails and reminders sent to chosen learners, newest first");
        classes.MapPost("{id:guid}/mail/preview", PreviewAsync).WithSummary("Preview a mail to chosen learners, and see whom it reaches");
        classes.MapPost("{id:guid}/mail", SendAsync).TakeOnce()
            .WithSummary("Send a mail to chosen learners, including those on the roster who have not joined");
    }

    /// <param name="page">The page number, from 1.</param>
    private static async Task<Results<Ok<SentMailings>, NotFound>> ListAsync(
        HttpContext http, Guid id, int? page, ReadMailings read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, page, cancellationToken) is (_, var sent) ? TypedResults.Ok(sent) : TypedResults.NotFound();

    private static async Task<Results<Ok<MailingPreview>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http, Guid id, MailingForm body, WriteToLearners write, CancellationToken cancellationToken)
    {
        if (await write.PreviewAsync(http.User, id, body, cancellationToken) is not (_, var preview, var errors))
            return TypedResults.NotFound();
        return errors.Count > 0 ? errors.ToProblem() : TypedResults.Ok(preview);
    }

    private static async Task<Results<Ok<QueuedMailing>, NotFound, ValidationProblem>> SendAsync(
        HttpContext http, Guid id, MailingForm body, WriteToLearners write, CancellationToken cancellationToken) =>
        (await write.HandleAsync(http.User, id, body, cancellationToken)).ToApi(queued => queued);
}
