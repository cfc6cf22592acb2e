using KafkaQuiz.Content;
using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>Makes the drawings of one workbench. It keeps the previous snapshot, so that all its pages explain a change alike.</summary>
internal sealed class PictureSource
{
    private readonly Lock _lock = new();
    private readonly RecordPreviewReader _records = new();
    private IReadOnlySet<string> _asked = new HashSet<string>();
    private TaskCompletionSource _askedChange = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ClusterSnapshot? _previous;
    private LocalizedText? _explanation;

    /// <summary>The facts that tasks still ask for.</summary>
    public IReadOnlySet<string> Asked
    {
        get
        {
            lock (_lock) return _asked;
        }
        set
        {
            lock (_lock)
            {
                if (_asked.SetEquals(value)) return;
                _asked = value;
                // Snapshots that hide different things cannot be compared, and the sentence may name what is hidden now.
                _previous = null;
                _explanation = null;
                _askedChange.SetResult();
                _askedChange = new(TaskCreationOptions.RunContinuationsAsynchronously);
            }
        }
    }

    public Task WhenAskedChanges
    {
        get
        {
            lock (_lock) return _askedChange.Task;
        }
    }

    public async Task<ClusterDrawing> DrawAsync(PracticeCluster cluster, ClusterSnapshot snapshot)
    {
        var (drawing, veil) = Advance(snapshot);
        if (veil.HidesRecords) return drawing;
        var extent = new PictureExtent(drawing.Cluster);
        var partitions = extent.Topics
            .SelectMany(topic => extent.PartitionsOf(topic).Select(partition => (topic.Name, partition.Index, partition.EndOffset)));
        return drawing with { Records = await _records.ReadAsync(cluster, [.. partitions], extent.RecordsPerPartition) };
    }

    public ClusterDrawing DrawWithoutRecords(ClusterSnapshot snapshot) => Advance(snapshot).Drawing;

    private (ClusterDrawing Drawing, PictureVeil Veil) Advance(ClusterSnapshot snapshot)
    {
        lock (_lock)
        {
            var veil = new PictureVeil(_asked);
            var shown = veil.Apply(snapshot);
            // Two pages may bring their snapshots in the wrong order.
            if (_previous is null || shown.Change > _previous.Change)
            {
                if (_previous is not null) _explanation = ChangeExplanation.Between(_previous, shown) ?? _explanation;
                _previous = shown;
            }
            return (new ClusterDrawing(shown) { Explanation = _explanation, HidesSomething = veil.HidesSomething }, veil);
        }
    }
}
