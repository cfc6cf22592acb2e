using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>How much of a cluster the picture and its table show, so that their size does not grow with the cluster's.</summary>
internal sealed class PictureExtent
{
    public const int MaxGroups = 20;
    public const int MaxMembers = 60;
    private const int MaxTopics = 30;

    /// <summary>Records in the whole picture; the partitions share them.</summary>
    private const int RecordBudget = 300;

    private readonly int _maxPartitions;

    public PictureExtent(ClusterSnapshot cluster)
    {
        Topics = [.. cluster.Topics.Where(topic => !topic.IsInternal).Take(MaxTopics)];
        _maxPartitions = Topics.Count <= 5 ? 60 : 24;
        int rows = Topics.Sum(topic => PartitionsOf(topic).Count());
        RecordsPerPartition = Math.Clamp(RecordBudget / Math.Max(rows, 1), 1, RecordPreviewReader.MaxCount);
    }

    public IReadOnlyList<ClusterSnapshot.Topic> Topics { get; }

    public int RecordsPerPartition { get; }

    public IEnumerable<ClusterSnapshot.Partition> PartitionsOf(ClusterSnapshot.Topic topic) => topic.Partitions.Take(_maxPartitions);
}
