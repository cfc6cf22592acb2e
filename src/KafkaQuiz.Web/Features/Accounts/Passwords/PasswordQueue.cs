using System.Globalization;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>
/// One queue for the requests with which a whole class hashes passwords at once. A hash is deliberately slow, so hundreds of
/// them would stall every other request, including the saves of an exam in progress.
/// </summary>
internal static class PasswordQueue
{
    public const string ServiceKey = "passwords";

    /// <summary>Browsers follow 16 to 20 redirects, and signing in takes a few of its own.</summary>
    private const int MaxRedirects = 10;

    private static readonly IResult Unavailable = TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable);

    /// <summary>A request that gets no turn in time is answered with 503, because running it anyway would cause that stall.</summary>
    public static RouteHandlerBuilder QueuedForHashing(this RouteHandlerBuilder endpoint) => endpoint.AddEndpointFilter(
        (context, next) => RunAsync(context, next, _ => Unavailable));

    /// <summary>
    /// For the sign-in form, which goes on waiting instead. Before a proxy would give up on the request, it is redirected to itself with
    /// 307. The browser then sends the same form again, without a script and without the password appearing in a page or an address.
    /// </summary>
    public static RouteHandlerBuilder QueuedUntilHashed(this RouteHandlerBuilder endpoint) => endpoint.AddEndpointFilter(
        (context, next) => RunAsync(context, next, SendAgain));

    private static async ValueTask<object?> RunAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next, Func<HttpRequest, IResult> withoutTurn)
    {
        var http = context.HttpContext;
        return await http.RequestServices.GetRequiredKeyedService<RequestQueue>(ServiceKey).RunAsync(
            () => next(context).AsTask(), () => Task.FromResult<object?>(withoutTurn(http.Request)), http.RequestAborted);
    }

    private static IResult SendAgain(HttpRequest request)
    {
        int waits = int.TryParse(request.Query["waits"], NumberStyles.None, CultureInfo.InvariantCulture, out int count) ? count : 0;
        return waits < MaxRedirects ? TypedResults.LocalRedirect($"{request.Path}?waits={waits + 1}", preserveMethod: true) : Unavailable;
    }
}
