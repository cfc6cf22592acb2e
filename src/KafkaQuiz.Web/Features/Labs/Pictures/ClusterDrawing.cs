using KafkaQuiz.Content;
using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>All that the picture of a cluster is drawn from. It holds nothing that a task still asks for.</summary>
/// <param name="Cluster">The cluster, with what is asked for replaced by <see cref="Practice.PracticePicture.Asked"/> or left out.</param>
public sealed record ClusterDrawing(ClusterSnapshot Cluster)
{
    /// <summary>The newest records of the partitions that are drawn; null while their content is hidden.</summary>
    public IReadOnlyDictionary<(string Topic, int Partition), IReadOnlyList<RecordPreview>>? Records { get; init; }

    /// <summary>One sentence about the last change that needed explaining.</summary>
    public LocalizedText? Explanation { get; init; }

    /// <summary>Whether something is left out because a task asks for it.</summary>
    public bool HidesSomething { get; init; }

    /// <summary>The names of what is left out.</summary>
    internal IReadOnlyList<LocalizedText> Hidden { get; init; } = [];

    /// <summary>The newest records of each replica in the diagram; null while their content is hidden.</summary>
    internal IReadOnlyDictionary<(string Topic, int Partition, int Broker), IReadOnlyList<RecordPreview>>? ReplicaRecords { get; init; }

    internal KeyColours Colours { get; init; } = KeyColours.None;

    /// <summary>The number of records that were written since the change that <see cref="Explanation"/> is about.</summary>
    internal long Written { get; init; }

    internal ClusterDrawing WithoutRecords() => this with { Records = null, ReplicaRecords = null, Colours = KeyColours.None };
}
