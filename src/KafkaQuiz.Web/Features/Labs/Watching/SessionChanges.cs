namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// Puts a session's watch around every request that may change the session, so that no use case has to: an overdue grading comes first,
/// and the watch is notified afterwards.
/// </summary>
internal static class SessionChanges
{
    public static RouteGroupBuilder NotifyWatches(this RouteGroupBuilder routes) => routes.AddEndpointFilter(async (context, next) =>
    {
        var http = context.HttpContext;
        if (HttpMethods.IsGet(http.Request.Method) || !Guid.TryParse(http.Request.RouteValues["session"]?.ToString(), out var session))
            return await next(context);

        var watches = http.RequestServices.GetRequiredService<LabWatches>();
        await watches.CatchUpIfOverdueAsync(session, http.RequestAborted);
        try
        {
            return await next(context);
        }
        finally
        {
            watches.Notify(session);
        }
    });
}
