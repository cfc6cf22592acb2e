using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>What a lab's page shows of its relay.</summary>
public sealed record RelayView(RelayStatus Status)
{
    /// <summary>Null if the command has expired, or the relay was disconnected.</summary>
    internal RelayCode? Code { get; init; }

    /// <summary>Null until the cluster is ready.</summary>
    internal RelayBench? Bench { get; init; }

    /// <summary>Null if the cluster did not answer in time.</summary>
    internal PracticePicture? Picture { get; init; }
}

/// <summary>Reads a <see cref="RelayView"/>.</summary>
internal sealed class ReadRelayView(RelayHub hub, RelayBenches benches, RelayCodes codes, TimeProvider time)
{
    /// <summary>A page must open while the cluster hangs. Its stream brings the picture later.</summary>
    private static readonly TimeSpan PictureTimeout = TimeSpan.FromSeconds(2);

    /// <returns>Null unless the session uses a relay.</returns>
    public async Task<RelayView?> HandleAsync(LabRun run, CancellationToken cancellationToken)
    {
        if (run.Cluster is not RelayedCluster) return null;
        var bench = await benches.OpenAsync(run);
        var code = await codes.FindAsync(run.Session.LearnerId, cancellationToken);
        return new RelayView(await hub.GetStatusAsync(run, cancellationToken) with { IsCommandExpired = code is null })
        {
            Code = code,
            Bench = bench,
            Picture = bench is null ? null : await TryTakePictureAsync(run, bench, cancellationToken),
        };
    }

    private async Task<PracticePicture?> TryTakePictureAsync(LabRun run, RelayBench bench, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(PictureTimeout);
        var pictures = new RelayPictures(hub, time);
        try
        {
            return await pictures.TakeAsync(run, bench, limit.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            // Closing waits for connections that are still being opened.
            _ = pictures.DisposeAsync().AsTask();
        }
    }
}
