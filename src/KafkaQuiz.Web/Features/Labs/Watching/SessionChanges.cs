namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Notifies a session's watch of every request that may have changed the session, so that no use case has to.</summary>
internal static class SessionChanges
{
    public static RouteGroupBuilder NotifyWatches(this RouteGroupBuilder routes) => routes.AddEndpointFilter(async (context, next) =>
    {
        var http = context.HttpContext;
        try
        {
            return await next(context);
        }
        finally
        {
            if (!HttpMethods.IsGet(http.Request.Method) && Guid.TryParse(http.Request.RouteValues["session"]?.ToString(), out var session))
                http.RequestServices.GetRequiredService<LabWatches>().Notify(session);
        }
    });
}
