using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>
/// One queue for the requests with which a whole class hashes passwords at once. A hash is deliberately slow, so hundreds of
/// them would stall every other request, including the saves of an exam in progress.
/// </summary>
internal static class PasswordQueue
{
    public const string ServiceKey = "passwords";

    /// <summary>A request that gets no turn in time is answered with 503, because running it anyway would cause that stall.</summary>
    public static RouteHandlerBuilder QueuedForHashing(this RouteHandlerBuilder endpoint) => endpoint.AddEndpointFilter(FilterAsync);

    private static async ValueTask<object?> FilterAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        return await http.RequestServices.GetRequiredKeyedService<RequestQueue>(ServiceKey).RunAsync(
            () => next(context).AsTask(),
            withoutTurn: () => Task.FromResult<object?>(TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable)),
            http.RequestAborted);
    }
}
