using KafkaQuiz.Content;
using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>Makes the drawings of one workbench. It keeps the previous snapshot, so that all its pages explain a change alike.</summary>
internal sealed class PictureSource
{
    private readonly Lock _lock = new();
    private readonly RecordPreviewReader _records = new();
    private readonly RecordPreviewReader _replicaRecords = new();
    private IReadOnlySet<string> _asked = new HashSet<string>();
    private TaskCompletionSource _askedChange = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ClusterSnapshot? _previous;

    /// <summary>The groups that are rebalancing, as they were before it began.</summary>
    private List<ClusterSnapshot.Group> _beforeRebalance = [];
    private LocalizedText? _explanation;
    private long _written;
    private KeyColours _colours = KeyColours.None;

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
                _written = 0;
                _beforeRebalance = [];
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
        var records = await _records.ReadAsync(cluster, [.. partitions], extent.RecordsPerPartition);

        var rows = DiagramRow.From(drawing.Cluster);
        var replicas = rows.SelectMany(
            row => row.Replicas, (row, replica) => (row.Topic, row.Partition.Index, replica.Broker, replica.End));
        var replicaRecords = rows.Count == 0 ? null : await _replicaRecords.ReadReplicasAsync(cluster, [.. replicas], rows[0].Slots);

        // The diagram's records come first, in case there are more keys than colours.
        var drawn = (replicaRecords?.Values ?? []).Concat(records.Values).SelectMany(log => log);
        lock (_lock)
        {
            _colours = _colours.For(drawn);
            return drawing with { Records = records, ReplicaRecords = replicaRecords, Colours = _colours };
        }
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
                if (_previous is not null) Explain(_previous, shown);
                _previous = shown;
            }
            var drawing = new ClusterDrawing(shown)
            {
                Explanation = _explanation,
                Written = _written,
                HidesSomething = veil.HidesSomething,
                Hidden = veil.HiddenParts,
            };
            return (drawing, veil);
        }
    }

    private void Explain(ClusterSnapshot before, ClusterSnapshot after)
    {
        // The end of a rebalance is compared with its beginning, so that the sentence still says who joined or left.
        var rebalancing = after.Groups.Where(PictureWords.IsRebalancing).Select(group => group.Id).ToHashSet(StringComparer.Ordinal);
        var finished = _beforeRebalance.Where(group => !rebalancing.Contains(group.Id)).ToList();
        var beginning = before with { Groups = [.. finished.UnionBy(before.Groups, group => group.Id)] };
        _beforeRebalance = [.. _beforeRebalance.UnionBy(before.Groups, group => group.Id).Where(group => rebalancing.Contains(group.Id))];

        var explanation = finished.Count > 0 ? ChangeExplanation.Between(beginning, after) : null;
        explanation ??= ChangeExplanation.Between(before, after);
        if (explanation is not null) (_explanation, _written) = (explanation, 0);
        _written += SituationExplanation.CountWritten(before, after);
    }
}
