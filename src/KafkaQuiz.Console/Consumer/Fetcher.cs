using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Console.Cluster;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Consumer;

/// <summary>Fetches from the leaders of a set of partitions, and hands out records one by one.</summary>
internal sealed class Fetcher(
    ClusterClient client, string resetPolicy, bool readCommitted, Func<long> now, MemoryLease memory, IdleWatch idle)
{
    /// <summary>Version 13 names topics by id alone.</summary>
    private const short MaxVersion = 12;

    /// <summary>Of one broker's response. A larger batch still comes whole.</summary>
    private const int MaxFetchBytes = 2 * 1024 * 1024;

    /// <summary>Once the decoded records cost this much, the remaining batches are left for the next fetch.</summary>
    private const int MaxDecodedBytes = 8 * 1024 * 1024;

    /// <summary>Bytes of a decoded record without its key and value.</summary>
    private const int RecordCost = 200;

    private readonly Queue<(PartitionPosition Position, ConsumedRecord Record, int Epoch)> _records = new();
    private readonly Dictionary<TopicPartition, int> _leaders = [];

    /// <summary>What is assigned; records of partitions that are gone are dropped.</summary>
    public Dictionary<TopicPartition, PartitionPosition> Positions { get; } = [];

    public void Assign(IEnumerable<PartitionPosition> positions)
    {
        idle.Reset();
        Positions.Clear();
        _records.Clear();
        foreach (var position in positions)
        {
            position.Fetched = position.Consumed;
            Positions[position.Partition] = position;
        }
    }

    /// <summary>The next record; null when none came within <paramref name="wait"/>.</summary>
    public async Task<ConsumedRecord?> NextAsync(TimeSpan wait, CancellationToken cancel)
    {
        if (_records.Count == 0 && await idle.WaitUntilWorthFetchingAsync(wait, cancel))
            await FetchAsync(wait, cancel);
        return TryNext();
    }

    /// <summary>The next record of what was fetched already, or null.</summary>
    public ConsumedRecord? TryNext()
    {
        if (!_records.TryDequeue(out var next))
            return null;
        next.Position.Took(next.Record.Record.Offset, next.Epoch);
        return next.Record;
    }

    /// <summary>The offset that the reset policy gives.</summary>
    public async Task<long> ResetAsync(TopicPartition partition, CancellationToken cancel)
    {
        var timestamp = resetPolicy switch
        {
            "earliest" => OffsetCalls.Earliest,
            "latest" => OffsetCalls.Latest,
            "none" => throw JavaException.Kafka("NoOffsetForPartitionException", $"Undefined offset with no reset policy for partitions: [{partition}]"),
            _ when resetPolicy.StartsWith("by_duration:", StringComparison.Ordinal) => now() - (long)System.Xml.XmlConvert.ToTimeSpan(resetPolicy[12..]).TotalMilliseconds,
            _ => throw new JavaException("org.apache.kafka.common.config.ConfigException", $"Invalid value {resetPolicy} for configuration auto.offset.reset"),
        };
        var (offset, error) = (await OffsetCalls.ListAsync(client, [partition], timestamp, cancel))[partition];
        if (error is not null)
            throw error;
        return offset >= 0 ? offset : (await OffsetCalls.ListAsync(client, [partition], OffsetCalls.Latest, cancel))[partition].Offset;
    }

    private async Task FetchAsync(TimeSpan wait, CancellationToken cancel)
    {
        memory.Resize(0);
        if (Positions.Keys.Any(p => !_leaders.ContainsKey(p)))
            await FindLeadersAsync(cancel);
        var byLeader = Positions.Values.Where(p => _leaders.GetValueOrDefault(p.Partition, -1) >= 0).GroupBy(p => _leaders[p.Partition]).ToList();
        if (byLeader.Count == 0)
        {
            await Task.Delay(wait, cancel);
            return;
        }
        var answers = await Task.WhenAll(byLeader.Select(g => FetchAsync(g.Key, [.. g], wait, cancel)));
        foreach (var (positions, response) in byLeader.Zip(answers))
        {
            if (response is not null)
                await TakeAsync(positions.ToDictionary(p => p.Partition), response, cancel);
        }
        if (answers.All(IsEmpty) && Positions.Keys.All(_leaders.ContainsKey))
            idle.BeginIdling(cancel);
    }

    /// <summary>A throttled response has no records either, although there are some to fetch.</summary>
    private static bool IsEmpty(FetchResponse? response) => response is { ErrorCode: ErrorCode.None, ThrottleTimeMs: 0 }
        && response.Responses
            .SelectMany(topic => topic.Partitions)
            .All(partition => partition is { ErrorCode: ErrorCode.None, Records: null or { Length: 0 } });

    private async Task<FetchResponse?> FetchAsync(int leader, List<PartitionPosition> positions, TimeSpan wait, CancellationToken cancel)
    {
        var request = new FetchRequest
        {
            MaxWaitMs = (int)wait.TotalMilliseconds,
            MinBytes = 1,
            MaxBytes = MaxFetchBytes,
            IsolationLevel = readCommitted ? (sbyte)1 : (sbyte)0,
            Topics = [.. positions.GroupBy(p => p.Partition.Topic).Select(g => new FetchRequest.FetchTopic
            {
                Topic = g.Key,
                Partitions = [.. g.Select(p => new FetchRequest.FetchPartition { Partition = p.Partition.Partition, FetchOffset = p.Fetched, PartitionMaxBytes = 1024 * 1024 })],
            })],
        };
        try
        {
            var version = Math.Min(MaxVersion, await client.VersionAsync(leader, ApiKey.Fetch, "fetch", cancel) ?? MaxVersion);
            return await client.AskAsync(leader, request, "fetch", cancel, version);
        }
        catch (JavaException)
        {
            // The leader is gone: another is looked for.
            foreach (var position in positions)
                _leaders.Remove(position.Partition);
            return null;
        }
    }

    private async Task TakeAsync(Dictionary<TopicPartition, PartitionPosition> positions, FetchResponse response, CancellationToken cancel)
    {
        foreach (var (topic, data) in response.Responses.SelectMany(t => t.Partitions.Select(p => (t.Topic, p))))
        {
            if (!positions.TryGetValue(new TopicPartition(topic, data.PartitionIndex), out var position))
                continue;
            if (data.ErrorCode == ErrorCode.OffsetOutOfRange)
                position.Seek(await ResetAsync(position.Partition, cancel));
            else if (data.ErrorCode == ErrorCode.TopicAuthorizationFailed)
                throw KafkaErrors.TopicDenied(topic);
            else if (data.ErrorCode != ErrorCode.None)
                _leaders.Remove(position.Partition);
            else if (data.Records is { Length: > 0 } records)
                Take(position, data, records);
        }
    }

    private void Take(PartitionPosition position, FetchResponse.PartitionData data, Records records)
    {
        var aborted = data.AbortedTransactions?.OrderBy(t => t.FirstOffset).ToList() ?? [];
        var aborting = new HashSet<long>();
        foreach (var batch in RecordBatch.Split(records.ToMemory()))
        {
            if (memory.Bytes > MaxDecodedBytes)
                return;
            if (batch.LastOffset < position.Fetched)
                continue;
            foreach (var transaction in aborted.Where(t => t.FirstOffset <= batch.LastOffset).ToList())
            {
                aborting.Add(transaction.ProducerId);
                aborted.Remove(transaction);
            }
            var skip = batch.IsControl || readCommitted && batch.IsTransactional && aborting.Contains(batch.ProducerId);
            // The marker of an abort ends that producer's aborted transaction.
            if (batch.IsControl)
                aborting.Remove(batch.ProducerId);
            memory.Add(skip ? 0 : (long)RecordCost * Math.Max(0, batch.Count));
            foreach (var record in skip ? [] : batch.ReadRecords())
            {
                memory.Add((record.Key?.Length ?? 0) + (record.Value?.Length ?? 0) + record.Headers.Sum(header => header.Value?.Length ?? 0));
                if (record.Offset >= position.Fetched)
                    _records.Enqueue((position, new ConsumedRecord(position.Partition, record, batch.IsLogAppendTime), batch.LeaderEpoch));
            }
            position.Fetched = batch.LastOffset + 1;
        }
    }

    private async Task FindLeadersAsync(CancellationToken cancel)
    {
        var metadata = await client.MetadataAsync(Positions.Keys.Select(p => p.Topic).Distinct(), false, "metadata", cancel);
        foreach (var topic in metadata.Topics)
        {
            foreach (var partition in topic.Partitions.Where(p => p.LeaderId >= 0))
                _leaders[new TopicPartition(topic.Name!, partition.PartitionIndex)] = partition.LeaderId;
        }
    }
}
