using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>One process of the consumer: it polls, processes the records one by one, commits, and polls again. Only on the loop.</summary>
internal sealed class ConsumerInstance
{
    private const int RetryDelayTicks = Simulation.TicksPerMinute / 2;

    private readonly ConsumerApplication _application;
    private readonly ConsumerSettings _settings;
    private readonly SimulatedClient _client;
    private readonly GroupMembership _membership;
    private readonly Queue<PolledRecord> _batch = new();
    private IReadOnlyList<(string Topic, int Partition)>? _assignment;
    private List<OwnedPartition> _owned = [];
    private int _polls;
    private long _millisecondsSincePoll;
    private int _millisecondsOnRecord;

    public ConsumerInstance(ConsumerApplication application, string id)
    {
        _application = application;
        _settings = application.Settings!;
        _client = new SimulatedClient(
            application, id, $"[Consumer clientId={id}, groupId={_settings.GroupId}]", _settings.BootstrapServers);
        _membership = new GroupMembership(application.Simulation, _client, _settings);
        _client.Log(KafkaMessages.Subscribed, string.Join(", ", _settings.Topics));
    }

    public string Id => _client.Id;

    public bool HasCrashed { get; private set; }

    /// <summary>The last poll returned nothing.</summary>
    public bool HasCaughtUp { get; private set; }

    public bool IsIdle => _membership.IsMember && _membership.Assignment.Count == 0;

    private Simulation Simulation => _application.Simulation;

    public void Run()
    {
        if (!_client.Bootstrap())
            return;
        _membership.Heartbeat();
        var budget = Simulation.TickMilliseconds;
        while (budget > 0 && !HasCrashed && (_batch.Count > 0 || Poll()))
        {
            budget -= Work(budget);
            if (_batch.Count == 0 && !HasCrashed)
                Commit();
        }
    }

    /// <summary>A graceful shutdown, which commits what has been processed.</summary>
    public void Close()
    {
        if (!_membership.NeedsRejoin || _batch.Count > 0)
            Commit();
        _membership.Close();
    }

    /// <returns>The milliseconds spent on the first record of the batch.</returns>
    private int Work(int budget)
    {
        var needed = Math.Max(1, _application.Plan.ProcessingMilliseconds);
        var spent = Math.Min(budget, needed - _millisecondsOnRecord);
        _millisecondsOnRecord += spent;
        _millisecondsSincePoll += spent;
        if (_membership.IsMember && _millisecondsSincePoll > _settings.MaxPollIntervalMilliseconds)
        {
            _client.Log(KafkaMessages.PollTimeout);
            _membership.Leave("consumer poll timeout has expired.");
        }

        if (_millisecondsOnRecord == needed)
        {
            _millisecondsOnRecord = 0;
            Process(_batch.Dequeue());
        }

        return spent;
    }

    private void Process(PolledRecord record)
    {
        var owned = record.Source;
        if (Simulation.Tick < owned.PausedUntil)
            return;
        if (record.EventId == EventLedger.Malformed && !HandleMalformed(record))
            return;
        owned.Position = record.Offset + 1;
        _application.CountProcessed();
        if (record.EventId < 0 || Simulation.Ledger.MarkProcessed(record.EventId) is not { } symptom)
            return;

        Simulation.Health.NoteSymptom(symptom, owned.Partition!, record.Offset);
        Simulation.Health.CountAffectedEvent(symptom);
        if (symptom == ServiceSymptom.OutOfOrder && _application.Log.IsDue("order"))
        {
            var customer = Simulation.Ledger.CustomerOf(record.EventId);
            var message = $"Event {record.EventId} of {customer} ({owned} at offset {record.Offset}) arrived after a newer one";
            _application.Log.Write("WARN", message, _application.Logger);
        }
    }

    /// <returns>Whether the application moves on to the next record.</returns>
    private bool HandleMalformed(PolledRecord record)
    {
        const string Exception = "com.fasterxml.jackson.core.JsonParseException: The value is not the JSON of an event";
        var failure = $"Could not process the record of {record.Source} at offset {record.Offset}";
        switch (_settings.OnError)
        {
            case "skip":
                _application.Log.Write("WARN", $"{failure}; skipping it", _application.Logger, Exception);
                return true;
            case "retry":
                record.Source.PausedUntil = Simulation.Tick + RetryDelayTicks;
                DropRecordsOf(record.Source);
                if (_application.Log.IsDue("retry", record.Source.Index))
                    _application.Log.Write("ERROR", $"{failure}; will retry", _application.Logger, Exception);
                return false;
            default:
                Crash(failure, Exception);
                return false;
        }
    }

    private void DropRecordsOf(OwnedPartition owned)
    {
        var others = _batch.Where(record => record.Source != owned).ToList();
        _batch.Clear();
        others.ForEach(_batch.Enqueue);
    }

    private void Crash(string message, string exception)
    {
        _application.Log.Write("ERROR", $"{message}; {Id} exits", _application.Logger, exception);
        HasCrashed = true;
        _membership.Close();
    }

    private void Commit()
    {
        var changed = _owned.FindAll(owned => owned.Position is not null && owned.Position != owned.Committed);
        if (changed.Count == 0)
            return;
        if (_membership.Commit(changed.Select(owned => (owned.Topic, owned.Index, owned.Position!.Value))))
        {
            changed.ForEach(owned => owned.Committed = owned.Position);
        }
        else if (!_membership.IsMember)
        {
            var exception = $"org.apache.kafka.clients.consumer.CommitFailedException: {KafkaMessages.CommitFailed.Format()}";
            _application.Log.Write("ERROR", $"{Id} could not commit its offsets", _application.Logger, exception);
            _client.Log(KafkaMessages.PartitionsLost, $"[{string.Join(", ", _owned)}]");
            _owned = [];
        }
    }

    /// <returns>Whether there are records to process.</returns>
    private bool Poll()
    {
        _millisecondsSincePoll = 0;
        HasCaughtUp = false;
        if (_membership.NeedsRejoin)
        {
            _membership.Rejoin();
            return false;
        }

        if (!ReferenceEquals(_assignment, _membership.Assignment))
        {
            _assignment = _membership.Assignment;
            _owned = [.. _assignment.Select(assigned => new OwnedPartition(assigned.Topic, assigned.Partition))];
        }

        // Each partition in turn is read first, so that one with a backlog does not starve the others.
        _polls++;
        for (var index = 0; index < _owned.Count && !HasCrashed; index++)
            Fetch(_owned[(index + _polls) % _owned.Count]);
        HasCaughtUp = _batch.Count == 0;

        // This stores the positions after a reset, and repeats a commit that the coordinator missed.
        if (HasCaughtUp && !HasCrashed)
            Commit();
        return _batch.Count > 0 && !HasCrashed;
    }

    private void Fetch(OwnedPartition owned)
    {
        var partition = Simulation.Cluster.Topics.Find(owned.Topic, owned.Index);
        if (partition is null || Simulation.Tick < owned.PausedUntil || _client.Connect(partition.Leader) is null)
            return;
        if (FindPosition(owned, partition) is not { } position)
            return;

        foreach (var batch in partition.LeaderReplica!.Log.From(position, partition.HighWatermark))
        {
            if (_batch.Count >= _settings.MaxPollRecords)
                return;
            var records = batch.IsControl ? [] : ReadRecords(batch.Header);
            foreach (var record in records)
            {
                if (record.Offset >= position && _batch.Count < _settings.MaxPollRecords)
                    _batch.Enqueue(
                        new PolledRecord(owned, record.Offset, Simulation.Ledger.Identify(record.Value.GetValueOrDefault().Span)));
            }
        }
    }

    private static List<Record> ReadRecords(RecordBatch batch)
    {
        try
        {
            return batch.ReadRecords();
        }
        catch (MalformedMessageException)
        {
            // A broker does not look inside an uncompressed batch, so a learner's client can store one that cannot be read.
            return [new Record { Offset = batch.LastOffset }];
        }
    }

    /// <summary>Where to read next: the position so far, the committed offset, or what <c>auto.offset.reset</c> says.</summary>
    private long? FindPosition(OwnedPartition owned, Partition partition)
    {
        if (owned.Partition != partition)
        {
            owned.Partition = partition;
            var group = Simulation.Cluster.Groups.Find(_settings.GroupId);
            owned.Committed = group?.Offsets.GetValueOrDefault((owned.Topic, owned.Index))?.Offset;
            owned.Position = owned.Committed;
            if (owned.Position is null)
                _client.Log(KafkaMessages.NoCommittedOffset, owned);
        }

        var log = partition.LeaderReplica!.Log;
        if (owned.Position >= log.StartOffset && owned.Position <= log.EndOffset)
            return owned.Position;
        if (_settings.AutoOffsetReset == "none")
        {
            var reason = KafkaMessages.NoResetPolicy;
            var exception = owned.Position is { } invalid
                ? $"org.apache.kafka.clients.consumer.OffsetOutOfRangeException: {DescribeOutOfRange(partition, invalid)}"
                : $"{reason.Logger}: {reason.Format($"[{owned}]")}";
            Crash("Could not poll", exception);
            return null;
        }

        if (owned.Position is { } outside)
        {
            var message = KafkaMessages.OutOfRange;
            _client.Log(message with { Template = message.Template + ", resetting offset" }, DescribePosition(partition, outside), owned);
        }

        owned.Position = _settings.AutoOffsetReset == "earliest" ? log.StartOffset : partition.HighWatermark;
        _client.Log(KafkaMessages.OffsetReset, owned, DescribePosition(partition, owned.Position.Value));
        return owned.Position;
    }

    private string DescribeOutOfRange(Partition partition, long offset) =>
        KafkaMessages.OutOfRange.Format(DescribePosition(partition, offset), partition);

    private string DescribePosition(Partition partition, long offset)
    {
        var leader = SimulatedClient.Describe(Simulation.Cluster.Brokers[partition.Leader], partition.Leader);
        return $"FetchPosition{{offset={offset}, offsetEpoch=Optional.empty, "
            + $"currentLeader=LeaderAndEpoch{{leader=Optional[{leader}], epoch={partition.LeaderEpoch}}}}}";
    }

    private readonly record struct PolledRecord(OwnedPartition Source, long Offset, int EventId);

    private sealed class OwnedPartition(string topic, int index)
    {
        public string Topic => topic;

        public int Index => index;

        /// <summary>The partition to which <see cref="Position"/> belongs. A topic that is created again has new ones.</summary>
        public Partition? Partition { get; set; }

        /// <summary>The offset after the last processed record.</summary>
        public long? Position { get; set; }

        public long? Committed { get; set; }

        public int PausedUntil { get; set; }

        public override string ToString() => $"{topic}-{index}";
    }
}
