using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Security.Claims;
using System.Text.Json;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Platform.Messages;

/// <summary>Whose clock a stream follows.</summary>
/// <param name="Assignment">Id of the assignment.</param>
/// <param name="Member">Id of the member.</param>
/// <param name="ReadAsync">
/// Reads what the clock's polling route returns. Null ends the stream. It must not use the request's database context, which it would keep
/// for the whole exam.
/// </param>
internal sealed record FollowedClock(Guid Assignment, Guid Member, Func<CancellationToken, Task<object?>> ReadAsync)
{
    /// <summary>Called on connecting, and then at least every <see cref="ClockStreams.Heartbeat"/> while the page is open.</summary>
    public Action? OnConnected { get; init; }
}

/// <summary>
/// The event streams of exam pages (js/clock-feed.js). A <c>time</c> event is sent on connecting and after each change. In between, a
/// stream does not touch the database, and a <c>now</c> event with the server's time shows the page that its connection works.
/// </summary>
internal sealed class ClockStreams(
    ClockWatch watch, SessionCookie sessions, IOptions<JsonOptions> json, TimeProvider time, IHostApplicationLifetime lifetime)
    : IDisposable
{
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(30);

    /// <summary>Extra time for everybody wakes all streams at once. They take turns, so that saves still get a connection.</summary>
    private readonly SemaphoreSlim _reads = new(2 * RequestQueue.MaxRunning);

    /// <param name="user">Signed in with a cookie. Once that session has ended, no change is sent any more.</param>
    /// <param name="clock">The caller has checked that it is the user's.</param>
    public EventStream Open(ClaimsPrincipal user, FollowedClock clock) => new(FollowAsync(user, clock), time);

    public void Dispose() => _reads.Dispose();

    private async IAsyncEnumerable<SseItem<string>> FollowAsync(
        ClaimsPrincipal user, FollowedClock clock, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        // An open page must not keep the server from stopping.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, lifetime.ApplicationStopping);
        using var listener = watch.Listen(clock.Assignment, clock.Member);

        // The request has just been authenticated, so the first read need not check the session.
        var state = await ReadAsync(clock, signedIn: null, cancellationToken);
        while (state is not null)
        {
            clock.OnConnected?.Invoke();
            yield return new(Serialize(state), "time");

            var changed = listener.WaitAsync();
            while (true)
            {
                await changed.WaitAsync(Heartbeat, time, end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (end.IsCancellationRequested) yield break;
                if (changed.IsCompleted) break;
                clock.OnConnected?.Invoke();
                yield return new(Serialize(time.GetUtcNow()), "now");
            }

            state = await ReadAsync(clock, user, cancellationToken);
        }
    }

    private async Task<object?> ReadAsync(FollowedClock clock, ClaimsPrincipal? signedIn, CancellationToken cancellationToken)
    {
        await _reads.WaitAsync(cancellationToken);
        try
        {
            if (signedIn is not null && !await sessions.IsValidAsync(signedIn, cancellationToken)) return null;
            return await clock.ReadAsync(cancellationToken);
        }
        finally
        {
            _reads.Release();
        }
    }

    private string Serialize(object value) => JsonSerializer.Serialize(value, json.Value.SerializerOptions);
}
