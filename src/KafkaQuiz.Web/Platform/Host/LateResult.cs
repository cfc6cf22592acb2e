namespace KafkaQuiz.Web.Platform.Host;

/// <summary>
/// An answer that is read only when it is sent. An endpoint filter that runs the handler in a transaction has ended it by then, so the
/// reading holds up no write.
/// </summary>
internal sealed class LateResult(Func<Task<IResult>> read) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext) => await (await read()).ExecuteAsync(httpContext);
}
