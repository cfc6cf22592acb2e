using System.Collections.Concurrent;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Follows a group's partition of <c>__consumer_offsets</c> on a cluster without a journal. Each snapshot fetches only what is new. The
/// records of other groups are discarded.
/// </summary>
internal sealed class CommitHistoryReader
{
    private const string OffsetsTopic = OffsetsTopicReader.Name;

    /// <summary>The last version of Fetch that names topics by name.</summary>
    private const short FetchByName = 12;

    /// <summary>Of a longer backlog, only the end is read.</summary>
    private const int MaxRecords = 20_000;
    private const int MaxFetches = EvidenceLimits.LookBytes / EvidenceLimits.FetchBytes;

    private readonly ConcurrentDictionary<string, (int Partition, CommitHistory History)> _groups = new(StringComparer.Ordinal);

    /// <summary>The same commits, with what their history shows. A history that cannot be read leaves them as they are.</summary>
    public async Task<CommitsSeen?> AddHistoryAsync(Collection look, string group, BrokerLink coordinator, CommitsSeen? commits)
    {
        try
        {
            if (await ReadAsync(look, group, coordinator) is { } history)
            {
                await ConsumerStart.ResolveAsync(look, history);
                return commits is null ? null : new CommitsSeen([.. commits.Offsets.Select(commit => commit with
                {
                    WasSetFromOutside = history.WasSetFromOutside(commit.Topic, commit.Partition),
                    Consumed = history.Consumed(commit.Topic, commit.Partition),
                })]);
            }
        }
        catch (Exception error) when (error is NotGradableException or MalformedMessageException)
        {
            // Many clusters do not let their users read this topic, and some are not Apache Kafka.
        }

        _groups.TryRemove(group, out _);
        return commits;
    }

    /// <inheritdoc cref="ClusterEvidence.DeletedCommits"/>
    public Dictionary<string, CommitsSeen>? ListDeleted(EvidenceNeeds needs)
    {
        if (!needs.DeletedCommits) return null;
        var deleted = new Dictionary<string, CommitsSeen>(StringComparer.Ordinal);
        foreach (var (group, (_, history)) in _groups)
        {
            var commits = history.ListDeleted().Where(commit => needs.Topics.Contains(commit.Topic)).ToList();
            if (commits.Count > 0) deleted[group] = new CommitsSeen(commits);
        }

        return deleted.Count > 0 ? deleted : null;
    }

    private async Task<CommitHistory?> ReadAsync(Collection look, string group, BrokerLink coordinator)
    {
        if (!_groups.TryGetValue(group, out var followed))
        {
            var request = new MetadataRequest { Topics = [new() { Name = OffsetsTopic }], AllowAutoTopicCreation = false };
            if (await coordinator.AskAsync(request, look.Cancel) is not { Topics: [{ Partitions.Count: > 0 } topic] }) return null;
            _groups[group] = followed = (CoordinatorPartition.Of(group, topic.Partitions.Count), new CommitHistory(group));
        }

        var history = followed.History;
        long offset = history.NextOffset;
        for (int fetches = 0; fetches < MaxFetches; fetches++)
        {
            var response = await coordinator.AskAsync(Fetch(followed.Partition, offset), look.Cancel, FetchByName);
            if (response is not { Responses: [{ Partitions: [{ ErrorCode: ErrorCode.None } partition] }] }) return null;
            foreach (var batch in RecordBatch.Split(partition.Records?.ToMemory() ?? default))
                history.Add(batch);
            if (history.NextOffset >= partition.HighWatermark) return history;
            offset = Math.Max(history.NextOffset, partition.HighWatermark - MaxRecords);
        }
        return null;
    }

    private static FetchRequest Fetch(int partition, long offset) => new()
    {
        MaxWaitMs = 0,
        MinBytes = 0,
        MaxBytes = EvidenceLimits.FetchBytes,
        SessionEpoch = -1,
        Topics =
        [
            new()
            {
                Topic = OffsetsTopic,
                Partitions = [new() { Partition = partition, FetchOffset = offset, PartitionMaxBytes = EvidenceLimits.FetchBytes }],
            },
        ],
    };
}
