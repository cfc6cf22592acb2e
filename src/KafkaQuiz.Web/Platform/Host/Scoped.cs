namespace KafkaQuiz.Web.Platform.Host;

/// <summary>
/// A dependency that is created anew for each use, in a scope of its own. It is for code that outlives a request or runs beside it, such as
/// a timer or an event stream, and so cannot keep one database context.
/// </summary>
internal sealed class Scoped<T>(IServiceScopeFactory scopes)
    where T : notnull
{
    public async Task<TResult> RunAsync<TResult>(Func<T, Task<TResult>> work)
    {
        await using var scope = scopes.CreateAsyncScope();
        return await work(scope.ServiceProvider.GetRequiredService<T>());
    }

    public Task RunAsync(Func<T, Task> work) => RunAsync(async service =>
    {
        await work(service);
        return true;
    });
}
