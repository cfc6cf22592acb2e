namespace KafkaQuiz.Console.Consumer;

/// <summary>A killed broker stays coordinator and leader until it is fenced, so a consumer retries until another has taken over.</summary>
internal static class Failover
{
    /// <summary>Well above <c>broker.session.timeout.ms</c> (9 s). The Java consumer never gives up, but a replay must end.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    /// <summary>Repeats a call that looks up its broker each time. Ctrl+C ends the retries.</summary>
    public static async Task RetryAsync(ToolContext context, Func<Task> call)
    {
        var time = context.Session.Time;
        long start = time.GetTimestamp();
        while (!await TryAsync(call, isLastAttempt: time.GetElapsedTime(start) >= MaxWait))
        {
            if (context.Interrupted.IsCancellationRequested)
                return;
        }
    }

    private static async Task<bool> TryAsync(Func<Task> call, bool isLastAttempt)
    {
        try
        {
            await call();
            return true;
        }
        catch (JavaException exception) when (exception.Cause is { IsBrokerUnreachable: true } && !isLastAttempt)
        {
            return false;
        }
    }
}
