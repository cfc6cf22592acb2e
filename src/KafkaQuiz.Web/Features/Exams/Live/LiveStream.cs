using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>Keeps an open page of the staff up to date: looks twice a second, and tells what changed.</summary>
internal sealed class LiveStream(TimeProvider time, IHostApplicationLifetime lifetime)
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(500);

    /// <summary>Then the page connects again, and whoever may not look any more is refused.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    /// <param name="look">What there is to be told since it was called last: HTML by the kind of event.</param>
    public EventStream Of(Func<Task<IReadOnlyList<SseItem<string>>>> look) => new(TellAsync(look), time);

    private async IAsyncEnumerable<SseItem<string>> TellAsync(Func<Task<IReadOnlyList<SseItem<string>>>> look, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        // An open page must not keep the server from stopping.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, lifetime.ApplicationStopping);
        for (var until = time.GetUtcNow() + Longest; time.GetUtcNow() < until;)
        {
            foreach (var item in await look()) yield return item;
            await Task.Delay(Between, time, end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (end.IsCancellationRequested) yield break;
        }
    }
}
