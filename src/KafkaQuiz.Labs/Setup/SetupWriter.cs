using System.Text;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Decoding;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Setup;

/// <summary>Creates topics, produces and commits offsets on a learner's cluster.</summary>
internal sealed class SetupWriter(BrokerLinks links, TimeProvider clock, CancellationToken cancel)
{
    /// <summary>The last version of Produce that names topics by name.</summary>
    private const short ProduceByName = 12;

    /// <summary>The last versions that name one group, and topics by name.</summary>
    private const short FetchOneGroup = 7;
    private const short CommitByName = 8;

    /// <summary>The first request for a coordinator makes a cluster create its offsets topic, which takes seconds.</summary>
    private const int MaxCoordinatorTries = 200;

    private const int RecordsPerBatch = 1_000;
    private const int MostTries = 20;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly int timeoutMs = (int)TimeSpan.FromSeconds(15).TotalMilliseconds;

    private readonly HashSet<(string Group, string Topic, int Partition)> _committed = [];

    /// <summary>Creates a topic; one that is there already is left as it is.</summary>
    /// <exception cref="SetupRefusedException">The cluster does not want it.</exception>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public async Task CreateAsync(CreateTopic step)
    {
        var request = new CreateTopicsRequest
        {
            TimeoutMs = timeoutMs,
            Topics =
            [
                new()
                {
                    Name = step.Topic,
                    NumPartitions = step.Partitions,
                    ReplicationFactor = (short)step.ReplicationFactor,
                    Configs = [.. step.Config.Select(config => new CreateTopicsRequest.CreatableTopicConfig { Name = config.Key, Value = config.Value })],
                },
            ],
        };
        if (step.Replicas.Count > 0)
        {
            // Kafka takes either the counts or an assignment.
            var topic = request.Topics[0];
            (topic.NumPartitions, topic.ReplicationFactor) = (-1, -1);
            topic.Assignments = [.. step.Replicas.Select((brokers, partition) =>
                new CreateTopicsRequest.CreatableReplicaAssignment { PartitionIndex = partition, BrokerIds = [.. brokers] })];
        }

        await RetryAsync(async () =>
        {
            var result = await AskAsync();
            // Managed services want several copies of everything. Where one is enough for the lab, theirs will do, too (KIP-464).
            if (result?.ErrorCode is ErrorCode.InvalidReplicationFactor or ErrorCode.PolicyViolation && request.Topics[0].ReplicationFactor == 1)
            {
                request.Topics[0].ReplicationFactor = -1;
                result = await AskAsync();
            }
            return result?.ErrorCode is ErrorCode.TopicAlreadyExists ? (ErrorCode.None, null) : (result?.ErrorCode ?? ErrorCode.UnknownServerError, result?.ErrorMessage);
        });

        async Task<CreateTopicsResponse.CreatableTopicResult?> AskAsync()
        {
            var (answer, _) = await links.AskAnyAsync(request, cancel);
            // Brokers that keep their metadata in ZooKeeper hand nothing on to the controller.
            if (answer.Topics.FirstOrDefault()?.ErrorCode == ErrorCode.NotController && await links.ControllerAsync(cancel) is { } controller) answer = await controller.AskAsync(request, cancel);
            return answer.Topics.FirstOrDefault();
        }
    }

    /// <summary>
    /// Waits a little until every broker knows the topics and who leads them. Each takes note by itself, a moment after the controller has answered, and the look at the lab's start may ask any of them: a
    /// topic that is missing there would count as one that the learner made.
    /// </summary>
    public async Task SettleAsync(IReadOnlyList<string> topics)
    {
        if (topics.Count == 0) return;
        var request = new MetadataRequest { Topics = [.. topics.Select(name => new MetadataRequest.MetadataRequestTopic { Name = name })], AllowAutoTopicCreation = false };
        for (var left = MostTries; left > 0; left--)
        {
            var (answer, _) = await links.AskAnyAsync(request, cancel);
            var brokers = answer.Brokers.Where(broker => HostPort.IsValid(broker.Host, broker.Port)).Take(EvidenceLimits.Brokers).Select(broker => links.To(new HostPort(broker.Host, broker.Port)));
            if ((await Task.WhenAll(brokers.Select(broker => KnowsAsync(broker, request)))).All(knows => knows)) return;
            await Task.Delay(Pause, cancel);
        }
    }

    /// <summary>Records in a topic.</summary>
    public async Task<long> EndAsync(string topic)
    {
        var needs = new EvidenceNeeds();
        needs.OffsetsOf(topic);
        for (var attempt = 1; ; attempt++)
        {
            var look = await DescribeAsync(needs);
            var reading = (await OffsetReader.ReadAsync(look))[topic];
            if (reading.Value is { } offsets) return offsets.Partitions.Sum(p => p.End);
            // One that was just created is not known to every broker yet.
            if (attempt >= MostTries) throw new NotGradableException(reading.Fault ?? new NotGradable(NotGradableCause.BrokerError, $"{topic}: {ErrorCode.UnknownTopicOrPartition}"));
            await Task.Delay(Pause, cancel);
        }
    }

    /// <summary>Writes every record once, acknowledged by all in-sync replicas: batches are numbered, so that one whose answer was lost is not written twice.</summary>
    /// <exception cref="SetupRefusedException">The cluster does not want it.</exception>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public async Task ProduceAsync(Produce step)
    {
        var needs = new EvidenceNeeds();
        needs.Topic(step.Topic);
        var partitions = (await DescribeAsync(needs)).Topics[step.Topic].Value?.Partitions.Count ?? 1;
        var producer = await ProducerAsync();
        var records = new ProducedRecords(step);
        var encode = ChooseEncoding(step);
        var sequences = new Dictionary<int, int>();
        foreach (var chunk in Enumerable.Range(0, step.Records).Chunk(RecordsPerBatch * partitions))
        {
            var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
            foreach (var batch in chunk.GroupBy(number => Partition(records, number, partitions)))
            {
                foreach (var part in batch.Chunk(RecordsPerBatch))
                {
                    await WriteAsync(step.Topic, batch.Key, producer, sequences.GetValueOrDefault(batch.Key), [.. part.Select(number => Record(records, number, now, encode))]);
                    sequences[batch.Key] = sequences.GetValueOrDefault(batch.Key) + part.Length;
                }
            }
        }
    }

    /// <summary>Commits offsets for a group without members.</summary>
    /// <param name="keepsExisting">Whether an offset that was committed before this setup began stays as it is.</param>
    /// <exception cref="SetupRefusedException">The cluster does not want it.</exception>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public Task CommitAsync(CommitOffset step, bool keepsExisting) =>
        RetryAsync(async () => (await TryCommitAsync(step, keepsExisting), step.Group), MaxCoordinatorTries);

    /// <summary>As Java's producer: by the key's hash; without a key in turn, so that every partition gets its share.</summary>
    public static int Partition(ProducedRecords records, int number, int partitions) =>
        records.Partition(number)
        ?? (records.Key(number) is { } key ? Murmur2.Partition(Encoding.UTF8.GetBytes(key), partitions) : number % partitions);

    private static Func<string, byte[]> ChooseEncoding(Produce step)
    {
        if (step.AvroSchema is null) return Encoding.UTF8.GetBytes;
        var schema = AvroSchemas.Parse(step.AvroSchema) ?? throw new SetupRefusedException($"{step.Topic}: avro-schema is not valid");
        return json => AvroWriter.Write(json, schema, step.SchemaId)
            ?? throw new SetupRefusedException($"{step.Topic}: a value does not fit avro-schema");
    }

    private static Record Record(ProducedRecords records, int number, long now, Func<string, byte[]> encode) => new()
    {
        Timestamp = records.Time(number) ?? now,
        // Without the cast, null would be a null array, which converts to an empty key.
        Key = records.Key(number) is { } key ? Encoding.UTF8.GetBytes(key) : (ReadOnlyMemory<byte>?)null,
        Value = records.IsTombstone(number) ? (ReadOnlyMemory<byte>?)null : encode(records.Value(number)),
        Headers = [.. records.Headers(number).Select(header => new RecordHeader(header.Name, Encoding.UTF8.GetBytes(header.Value)))],
    };

    private async Task<ErrorCode> TryCommitAsync(CommitOffset step, bool keepsExisting)
    {
        var (found, _) = await links.AskAnyAsync(new FindCoordinatorRequest { Key = step.Group, CoordinatorKeys = [step.Group] }, cancel);
        var (node, error) = found.Coordinators is [var first, ..] ? (first.NodeId, first.ErrorCode) : (found.NodeId, found.ErrorCode);
        if (error != ErrorCode.None) return error;
        var coordinator = (await DescribeAsync(new EvidenceNeeds())).To(node, step.Group);

        var offsets = step.ListCommits().ToDictionary();
        if (keepsExisting)
        {
            var fetch = new OffsetFetchRequest
            {
                GroupId = step.Group,
                Topics = [new() { Name = step.Topic, PartitionIndexes = [.. offsets.Keys] }],
            };
            var existing = await coordinator.AskAsync(fetch, cancel, FetchOneGroup);
            if (existing.ErrorCode != ErrorCode.None) return existing.ErrorCode;
            foreach (var commit in existing.Topics.SelectMany(topic => topic.Partitions).Where(commit => commit.CommittedOffset >= 0))
            {
                if (!_committed.Contains((step.Group, step.Topic, commit.PartitionIndex))) offsets.Remove(commit.PartitionIndex);
            }

            if (offsets.Count == 0) return ErrorCode.None;
        }

        _committed.UnionWith(offsets.Keys.Select(partition => (step.Group, step.Topic, partition)));
        var partitions = offsets.Select(offset =>
            new OffsetCommitRequest.OffsetCommitRequestPartition { PartitionIndex = offset.Key, CommittedOffset = offset.Value });
        var request = new OffsetCommitRequest { GroupId = step.Group, Topics = [new() { Name = step.Topic, Partitions = [.. partitions] }] };
        var answer = await coordinator.AskAsync(request, cancel, CommitByName);
        var codes = answer.Topics.SelectMany(topic => topic.Partitions).Select(result => result.ErrorCode);
        return codes.FirstOrDefault(code => code != ErrorCode.None);
    }

    /// <summary>A broker that does not answer is not asked at the start either.</summary>
    private async Task<bool> KnowsAsync(BrokerLink broker, MetadataRequest request)
    {
        try
        {
            var answer = await broker.AskAsync(request, cancel);
            return !answer.Topics.Exists(topic => topic.ErrorCode is ErrorCode.UnknownTopicOrPartition or ErrorCode.LeaderNotAvailable || topic.Partitions.Exists(partition => partition.LeaderId < 0));
        }
        catch (NotGradableException)
        {
            return true;
        }
    }

    private async Task<(long Id, short Epoch)> ProducerAsync()
    {
        (long, short) producer = default;
        await RetryAsync(async () =>
        {
            var (answer, _) = await links.AskAnyAsync(new InitProducerIdRequest { TransactionTimeoutMs = 60_000, ProducerEpoch = -1 }, cancel);
            producer = (answer.ProducerId, answer.ProducerEpoch);
            return (answer.ErrorCode, null);
        });
        return producer;
    }

    private Task WriteAsync(string topic, int partition, (long Id, short Epoch) producer, int sequence, List<Record> records)
    {
        var batch = new RecordBatchBuilder { ProducerId = producer.Id, ProducerEpoch = producer.Epoch, BaseSequence = sequence }.Build(records);
        var request = new ProduceRequest { Acks = -1, TimeoutMs = timeoutMs, TopicData = [new() { Name = topic, PartitionData = [new() { Index = partition, Records = new Records(batch) }] }] };
        var needs = new EvidenceNeeds();
        needs.Topic(topic);
        return RetryAsync(async () =>
        {
            var look = await DescribeAsync(needs);
            if (look.Topics[topic].Value?.Partitions.FirstOrDefault(p => p.Partition == partition)?.Leader is not { } leader || !look.Brokers.ContainsKey(leader)) return (ErrorCode.LeaderNotAvailable, null);
            var answer = await look.To(leader, topic).AskAsync(request, cancel, ProduceByName);
            var result = answer.Responses.FirstOrDefault()?.PartitionResponses.FirstOrDefault();
            // A duplicate was written by an attempt whose answer was lost.
            return result?.ErrorCode is ErrorCode.DuplicateSequenceNumber ? (ErrorCode.None, null) : (result?.ErrorCode ?? ErrorCode.UnknownServerError, result?.ErrorMessage);
        });
    }

    private async Task<Collection> DescribeAsync(EvidenceNeeds needs)
    {
        var look = new Collection(links, needs, null, Verdicts.LabMemory.Empty, TimeProvider.System, cancel);
        await new MetadataReader().ReadAsync(look);
        return look;
    }

    /// <summary>Tries again while an error passes by itself: leaders are being elected, the controller changes, a topic is not known everywhere yet.</summary>
    private async Task RetryAsync(Func<Task<(ErrorCode Code, string? Message)>> attempt, int maxTries = MostTries)
    {
        for (var left = maxTries; ; left--)
        {
            var (code, message) = await attempt();
            if (code == ErrorCode.None) return;
            var passes = code is ErrorCode.LeaderNotAvailable or ErrorCode.NotLeaderOrFollower or ErrorCode.NotController or ErrorCode.CoordinatorNotAvailable or ErrorCode.CoordinatorLoadInProgress
                or ErrorCode.NotCoordinator
                or ErrorCode.UnknownTopicOrPartition or ErrorCode.RequestTimedOut or ErrorCode.NotEnoughReplicas or ErrorCode.NotEnoughReplicasAfterAppend;
            if (left <= 0 || !passes) throw new SetupRefusedException(message is null ? code.ToString() : $"{code}: {message}");
            await Task.Delay(Pause, cancel);
        }
    }
}

/// <summary>The cluster was reached and does not want what a setup does.</summary>
internal sealed class SetupRefusedException(string reason) : Exception(reason);
