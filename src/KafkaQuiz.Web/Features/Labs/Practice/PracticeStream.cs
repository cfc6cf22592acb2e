using System.Globalization;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What an open page of a practice cluster is told: pictures as they change, at most four a second, and what the terminal prints.</summary>
internal static class PracticeStream
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(250);

    /// <summary>Events <c>picture</c>: HTML.</summary>
    public static async IAsyncEnumerable<SseItem<string>> PicturesAsync(PracticeBench bench, string path, IServiceProvider services, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        string? shown = null;
        var clusterChange = bench.Bench.Machine.WaitForChangeAsync(-1, cancellationToken);
        var askedChange = bench.WhenAskedChanges;
        while (true)
        {
            // An answer uncovers part of the picture without changing the cluster.
            await Task.WhenAny(clusterChange, askedChange);
            if (clusterChange.IsCompleted) clusterChange = bench.Bench.Machine.WaitForChangeAsync(await LatestAsync(), cancellationToken);
            askedChange = bench.WhenAskedChanges;
            var html = await Fragment.RenderAsync<PicturePanel>(
                services, (nameof(PicturePanel.Picture), await bench.LookAsync()), (nameof(PicturePanel.Path), path), (nameof(PicturePanel.Live), true));
            if (html != shown) yield return new SseItem<string>(shown = html, "picture");
            await Task.Delay(Between, cancellationToken);
        }

        // The picture that follows shows the changes that came during the pause, too.
        async Task<long> LatestAsync()
        {
            await clusterChange;
            return await bench.Bench.Machine.WaitForChangeAsync(-1, cancellationToken);
        }
    }

    /// <summary>Events <c>terminal</c>: JSON with the kind and text of a piece; the event's id is where to read on.</summary>
    public static async IAsyncEnumerable<SseItem<string>> TerminalAsync(PracticeBench bench, long from, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var chunk in bench.Bench.Terminal.Transcript.ReadAsync(from, cancellationToken))
        {
            var piece = new { kind = PracticePanel.Kind(chunk.Kind), text = PracticePanel.Shown(chunk), clears = chunk.ClearsScreen() };
            yield return new SseItem<string>(JsonSerializer.Serialize(piece, JsonSerializerOptions.Web), "terminal")
            {
                EventId = chunk.End.ToString(CultureInfo.InvariantCulture),
            };
        }
    }
}
