using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Tallies;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Reads records and counts them as they come. What was read stays read: a look fetches only what was appended since the one before. No group is used: looking for its
/// coordinator would create Kafka's offsets topic on a fresh cluster.
/// </summary>
internal sealed class RecordReader
{
    /// <summary>The last version of Fetch that names topics by name.</summary>
    private const short FetchByName = 12;

    private readonly Dictionary<string, TopicCount> _counts = new(StringComparer.Ordinal);
    private readonly TransactionProbe _probe = new();

    /// <summary>The compacted topics among those whose records an earlier look has counted.</summary>
    public Task<HashSet<string>> FindCompactedAsync(Collection look)
    {
        var topics = look.Needs.Records.Select(question => question.Topic).Distinct();
        return ConfigReader.FindCompactedAsync(look, [.. topics.Where(topic => _counts.GetValueOrDefault(topic)?.Bytes > 0)]);
    }

    public async Task<Dictionary<string, Reading<RecordsSeen>>> ReadAsync(
        Collection look, Dictionary<string, Reading<OffsetsSeen>> offsets, IReadOnlySet<string> compacted)
    {
        var asked = look.Needs.Records.ToLookup(question => question.Topic, StringComparer.Ordinal);
        var transactional = await _probe.FindAsync(look, look.Needs.Offsets, offsets);
        var names = asked.Select(questions => questions.Key).Union(transactional, StringComparer.Ordinal)
            .Where(offsets.ContainsKey).ToList();

        // Avro is decoded while it is read, so the schemas come first.
        var catalogs = new Dictionary<string, SchemaCatalog?>();
        var registries = names.FindAll(name => asked[name].Any(question => question is SchemasQuestion));
        var readings = await Task.WhenAll(registries.Select(ReadOneAsync));
        foreach (var (name, _) in readings.Where(read => read.Reading.Value is not null)) catalogs[name] = _counts[name].Schemas;
        readings = [.. readings, .. await Task.WhenAll(names.Except(registries).Select(ReadOneAsync))];

        foreach (var (name, reading) in readings.Where(reading => reading.Reading.Value is not null)) offsets[name] = WithHidden(offsets[name], Count(name, look.Topics[name].Value!), transactional.Contains(name));
        return readings.Where(reading => asked.Contains(reading.Name)).ToDictionary(reading => reading.Name, reading => reading.Reading, StringComparer.Ordinal);

        async Task<(string Name, Reading<RecordsSeen> Reading)> ReadOneAsync(string name)
        {
            var (topic, ends) = (look.Topics[name], offsets[name]);
            // Offsets without a record lie anywhere in the log, also before what is asked for.
            var questions = transactional.Contains(name) ? asked[name].Append(new BatchesQuestion(name, null, null)).DistinctBy(question => question.Id) : asked[name];
            if (topic.Value is null || ends.Value is null) return (name, Reading: new Reading<RecordsSeen>(ends.Source, null, topic.Fault ?? ends.Fault));
            var count = Count(name, topic.Value);
            count.Prepare(look, questions.Select(WithSchemas), topic.Value, ends.Value, compacted.Contains(name));
            return (name, Reading: await ReadTopicAsync(look, count, topic.Value));
        }

        RecordQuestion WithSchemas(RecordQuestion question) =>
            question is CountQuestion { Avro: { } avro } count && catalogs.GetValueOrDefault(avro.SchemasTopic) is { } schemas
                ? count with { Schemas = schemas, SchemasRevision = schemas.Revision }
                : question;
    }

    /// <summary>For how long the counts of this look stay as they are while the cluster does.</summary>
    public TimeSpan ValidFor(Collection look)
    {
        var counts = _counts.Values.Where(count => count.TopicId == look.Topics.GetValueOrDefault(count.Topic)?.Value?.Id);
        return counts.Select(count => count.ValidFor).DefaultIfEmpty(TimeSpan.MaxValue).Min();
    }

    /// <summary>Commits with the offsets behind them that hold no record.</summary>
    public Reading<CommitsSeen> WithHidden(Reading<CommitsSeen> commits) => commits.Value is null ? commits : commits with
    {
        Value = new CommitsSeen([.. commits.Value.Offsets.Select(commit =>
            _counts.GetValueOrDefault(commit.Topic)?.HiddenOf(commit.Partition)?.From(commit.Offset) is > 0 and var hidden ? commit with { Hidden = hidden } : commit)]),
    };

    private static Reading<OffsetsSeen> WithHidden(Reading<OffsetsSeen> offsets, TopicCount count, bool hadTransactions) => offsets.Value is null ? offsets : offsets with
    {
        Value = offsets.Value with
        {
            Partitions = [.. offsets.Value.Partitions.Select(p => count.HiddenOf(p.Partition)?.Count is > 0 and var hidden ? p with { Hidden = hidden } : p)],
            IsPartlyRead = (hadTransactions || count.HasHidden) && count.GoesOn ? true : null,
        },
    };

    private TopicCount Count(string name, TopicSeen topic)
    {
        lock (_counts)
        {
            if (!_counts.TryGetValue(name, out var count) || count.TopicId != topic.Id) _counts[name] = count = new TopicCount(name, topic.Id);
            return count;
        }
    }

    private static async Task<Reading<RecordsSeen>> ReadTopicAsync(Collection look, TopicCount count, TopicSeen topic)
    {
        var leaders = topic.Partitions.Where(p => count.Wants(p)).GroupBy(p => p.Leader ?? -1).ToList();
        var source = look.Source(ApiKey.Fetch);
        foreach (var reading in await Task.WhenAll(leaders.Select(leader => FetchAsync(look, count, leader.Key, [.. leader]))))
        {
            source = reading.Source;
            if (reading.Fault is null) continue;
            // A leader that has just gone: what was counted stays, the rest comes with the next look.
            return reading;
        }
        return new Reading<RecordsSeen>(source, count.Seen());
    }

    /// <summary>Fetches from one leader until the end of each partition, or until the look has had its share.</summary>
    private static Task<Reading<RecordsSeen>> FetchAsync(Collection look, TopicCount count, int leader, List<PartitionSeen> partitions) =>
        look.ReadAsync<RecordsSeen>(ApiKey.Fetch, look.Brokers.GetValueOrDefault(leader, look.Links.Target.Bootstrap[0]), async () =>
        {
            var link = look.To(leader, count.Topic);
            for (var idle = 0; partitions.Count > 0 && idle < 3 && count.MayReadMore;)
            {
                var waits = partitions.Any(p => count.Next(p.Partition) < count.End(p.Partition));
                var request = new FetchRequest
                {
                    MaxWaitMs = waits ? 100 : 0,
                    MinBytes = waits ? 1 : 0,
                    MaxBytes = EvidenceLimits.FetchBytes,
                    SessionEpoch = -1,
                    IsolationLevel = 1,
                    Topics = [new() { Topic = count.Topic, Partitions = [.. partitions.Select(p => count.Fetch(p))] }],
                };
                var answer = await link.AskAsync(request, look.Cancel, FetchByName);
                look.Require(answer.ErrorCode, count.Topic, "Topic:Read");
                var before = count.Bytes;
                foreach (var partition in answer.Responses.Where(response => response.Topic == count.Topic).SelectMany(response => response.Partitions))
                {
                    if (partition.DivergingEpoch is not null || partition.ErrorCode == ErrorCode.OffsetOutOfRange)
                    {
                        // The log was cut back, or deleted from under us: what was counted may be gone.
                        count.Restart(partition.PartitionIndex, partition.DivergingEpoch?.EndOffset ?? long.MaxValue);
                        throw new NotGradableException(new NotGradable(NotGradableCause.StillReading, count.Topic));
                    }
                    look.Require(partition.ErrorCode, count.Topic, "Topic:Read");
                    count.Take(partition.PartitionIndex, partition.Records?.ToMemory() ?? ReadOnlyMemory<byte>.Empty, (partition.AbortedTransactions ?? []).Select(one => (one.ProducerId, one.FirstOffset)));
                }
                partitions = partitions.Where(p => count.Next(p.Partition) < count.End(p.Partition)).ToList();
                idle = count.Bytes == before ? idle + 1 : 0;
            }
            return null;
        });
}
