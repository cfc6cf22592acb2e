using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>What the open page of a relayed session gets besides its tasks.</summary>
internal sealed class RelayEvents(
    RelayHub hub, RelayBenches benches, Scoped<RelayCodes> codes, Scoped<LabSessions> sessions, IServiceProvider services,
    TimeProvider time)
{
    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(1);

    /// <summary>While nothing is expected, the database is asked only this often, for what other nodes may have changed.</summary>
    private static readonly TimeSpan ReloadInterval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PictureInterval = TimeSpan.FromSeconds(1.5);

    /// <param name="run">The session.</param>
    /// <param name="position">How much of the terminals the page has; see <see cref="TerminalPositions"/>.</param>
    /// <param name="cancellationToken">Ends the streams.</param>
    public async Task<List<IAsyncEnumerable<SseItem<string>>>> OpenAsync(LabRun run, string? position, CancellationToken cancellationToken)
    {
        List<IAsyncEnumerable<SseItem<string>>> streams = [StreamStatusAsync(run, cancellationToken)];
        if (await benches.OpenAsync(run) is not { } bench) return streams;
        streams.Add(StreamPicturesAsync(run, bench, cancellationToken));
        streams.Add(PracticeStream.TerminalAsync(bench, position, cancellationToken));
        return streams;
    }

    /// <summary>
    /// Events <c>relay</c>: HTML. It ends when the relay connects to another node, to which the page's next request is passed.
    /// </summary>
    private async IAsyncEnumerable<SseItem<string>> StreamStatusAsync(
        LabRun run, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        RelayStatus? shown = null;
        DateTimeOffset? codeExpiry = null;
        while (await ReloadAsync(run, cancellationToken) is { } current)
        {
            var connection = hub.Find(run.Session.LearnerId);
            run = current;
            // This also keeps the terminals from being closed as idle, and updates what the picture hides.
            await benches.OpenAsync(run);
            var status = await hub.GetStatusAsync(run, cancellationToken);
            // The code is read once for each disconnection. A new one comes with a new page, and so with a new stream.
            codeExpiry = status.IsConnected ? null : codeExpiry ?? await FindCodeExpiryAsync(run, cancellationToken);
            status = status with { IsCommandExpired = codeExpiry <= time.GetUtcNow() };
            if (status != shown)
            {
                string html = await Fragment.RenderAsync(services, RelaySteps.Of(run, status));
                yield return new SseItem<string>(html, "relay");
                bool hasMoved = shown is not null && status is { IsConnected: true, Servers: null };
                if (hasMoved) yield break;
                shown = status;
            }

            await WaitForChangeAsync(run, connection, cancellationToken);
        }
    }

    /// <summary>Waits until the status may have changed, without asking the database.</summary>
    private async Task WaitForChangeAsync(LabRun run, RelayConnection? connection, CancellationToken cancellationToken)
    {
        bool isPreparing = connection is not null && run.Baseline is null;
        for (var waited = TimeSpan.Zero; waited < ReloadInterval; waited += StatusInterval)
        {
            await Task.Delay(StatusInterval, cancellationToken);
            if (isPreparing || hub.Find(run.Session.LearnerId) != connection) return;
        }
    }

    /// <summary>Events <c>picture</c>: HTML. A real cluster does not announce its changes, so it is polled.</summary>
    private async IAsyncEnumerable<SseItem<string>> StreamPicturesAsync(
        LabRun run, RelayBench bench, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var pictures = new RelayPictures(hub, time);
        string? shown = null;
        while (true)
        {
            var picture = await pictures.TakeAsync(run, bench, cancellationToken);
            string html = await Fragment.RenderAsync(services, RelayPicture.Of(picture));
            if (html != shown) yield return new SseItem<string>(shown = html, "picture");
            await Task.Delay(PictureInterval, cancellationToken);
        }
    }

    private async Task<DateTimeOffset> FindCodeExpiryAsync(LabRun run, CancellationToken cancellationToken)
    {
        var code = await codes.RunAsync(async own => await own.FindAsync(run.Session.LearnerId, cancellationToken));
        return code?.ExpiresAt ?? DateTimeOffset.MinValue;
    }

    private async Task<LabRun?> ReloadAsync(LabRun run, CancellationToken cancellationToken)
    {
        var current = await sessions.RunAsync(async own => await own.OpenAgainAsync(run, cancellationToken));
        return current is { Cluster: RelayedCluster } ? current : null;
    }
}
