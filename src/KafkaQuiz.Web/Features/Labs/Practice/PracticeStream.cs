using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What an open page of a practice cluster is told: pictures as they change, at most four a second, and what the terminal prints.</summary>
internal sealed class PracticeStream(CurrentCourse course, LabQueues queues)
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(250);

    /// <summary>A command connects, makes its change and disconnects within this time, and so costs one picture instead of two.</summary>
    private static readonly TimeSpan Settle = TimeSpan.FromMilliseconds(60);

    /// <summary>Events <c>picture</c>: HTML.</summary>
    public async IAsyncEnumerable<SseItem<string>> PicturesAsync(
        PracticeBench bench, string path, LabDefinition? lab, IServiceProvider services,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var taught = Taught.Before(lab, course.Content.Glossary);
        string? shown = null;
        var clusterChange = bench.Bench.Machine.WaitForChangeAsync(-1, cancellationToken);
        var askedChange = bench.WhenAskedChanges;
        while (true)
        {
            // An answer uncovers part of the picture without changing the cluster.
            await Task.WhenAny(clusterChange, askedChange);
            if (shown is not null) await Task.Delay(Settle, cancellationToken);
            await queues.Pictures.WaitAsync(cancellationToken);
            if (clusterChange.IsCompleted) clusterChange = bench.Bench.Machine.WaitForChangeAsync(await LatestAsync(), cancellationToken);
            askedChange = bench.WhenAskedChanges;
            var html = await Fragment.RenderAsync(services, PicturePanel.Of(await bench.LookAsync(), path, taught: taught, live: true));
            if (html != shown) yield return new SseItem<string>(shown = html, "picture");
            await Task.Delay(Between - Settle, cancellationToken);
        }

        // The picture that follows shows the changes that came during the pause, too.
        async Task<long> LatestAsync()
        {
            await clusterChange;
            return await bench.Bench.Machine.WaitForChangeAsync(-1, cancellationToken);
        }
    }

    /// <summary>Events <c>terminal</c>: JSON with the terminal, kind and text of a chunk. The event's id is where to resume.</summary>
    /// <param name="bench">Whose terminals are read.</param>
    /// <param name="from">The id of the last event that the page has; see <see cref="TerminalPositions"/>.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    public static IAsyncEnumerable<SseItem<string>> TerminalAsync(LabBench bench, string? from, CancellationToken cancellationToken)
    {
        var terminals = bench.Terminals;
        long[] positions = TerminalPositions.Parse(from, terminals);
        var chunks = terminals.Select((terminal, index) =>
            terminal.Transcript.ReadAsync(positions[index], cancellationToken).Select(chunk => (Index: index, Chunk: chunk)));
        return MergedStreams.ReadAsync([.. chunks], cancellationToken).Select(next =>
        {
            positions[next.Index] = next.Chunk.End;
            var piece = new
            {
                terminal = next.Index + 1,
                kind = PracticePanel.Kind(next.Chunk.Kind),
                text = PracticePanel.Shown(next.Chunk),
                clears = next.Chunk.ClearsScreen(),
                job = PracticePanel.JobOf(next.Chunk),
                edits = next.Chunk.FileToEdit(),
            };
            string json = JsonSerializer.Serialize(piece, JsonSerializerOptions.Web);
            return new SseItem<string>(json, "terminal") { EventId = TerminalPositions.Format(positions) };
        });
    }
}
