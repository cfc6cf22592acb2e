using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Several streams as one, because browsers allow few connections.</summary>
internal static class MergedStreams
{
    /// <summary>The items of all streams as they come. It ends with the first stream that ends; the page then connects again.</summary>
    public static async IAsyncEnumerable<T> ReadAsync<T>(
        IReadOnlyList<IAsyncEnumerable<T>> streams, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var channel = Channel.CreateBounded<T>(16);
        var producers = Task.WhenAll(streams.Select(stream => PassOnAsync(stream, channel.Writer, end.Token)));
        try
        {
            await foreach (var item in channel.Reader.ReadAllAsync(cancellationToken)) yield return item;
        }
        finally
        {
            await end.CancelAsync();
            await producers;
        }
    }

    private static async Task PassOnAsync<T>(IAsyncEnumerable<T> stream, ChannelWriter<T> to, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var item in stream.WithCancellation(cancellationToken)) await to.WriteAsync(item, cancellationToken);
        }
        catch (Exception fault) when (fault is OperationCanceledException or InvalidOperationException)
        {
            // The page was closed, or the practice cluster has ended. A disposed object and a closed channel are invalid operations.
        }
        finally
        {
            to.TryComplete();
        }
    }
}
