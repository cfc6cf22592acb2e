using System.Text;
using System.Text.Json;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Topics;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Applications;

/// <summary>Sends a producer's events for one partition, in order and one batch at a time. Only on the loop.</summary>
internal sealed class PartitionSender(ProducerApplication producer, SimulatedClient client, Partition partition)
{
    private const int MaxBatchRecords = 50;
    private const int MaxBatchesPerTick = 10;
    private const int DeliveryTimeoutMilliseconds = 120_000;

    /// <summary>What the Java client adds to a key and a value when it estimates the size of a record.</summary>
    private const int EstimatedOverhead = 88;

    private readonly Queue<int> _queue = new();

    /// <summary>Large events are sent alone, and one that is rejected does not hold up the others.</summary>
    private readonly Queue<int> _large = new();
    private Request? _inFlight;
    private int _retryLargeAt;
    private int _retries;

    /// <summary>A batch that the authorizer refuses fails at once, so it never times out.</summary>
    private bool _isDenied;

    public int Count => _queue.Count + _large.Count;

    public IEnumerable<int> Unsent => _queue.Concat(_large);

    private Simulation Simulation => producer.Simulation;

    public void Enqueue(int id) => (Simulation.Ledger.Events[id].PaddingBytes > 0 ? _large : _queue).Enqueue(id);

    public void Send()
    {
        if (Count == 0)
            return;
        var isSending = _inFlight is null || TryComplete();
        for (var batches = 0; isSending && batches < MaxBatchesPerTick && Count > 0; batches++)
            isSending = client.Connect(partition.Leader) is { } leader && TrySend(leader) && TryComplete();
        LogExpiry();
    }

    private bool TrySend(Node leader)
    {
        var isLarge = _queue.Count == 0;
        if (isLarge && Simulation.Tick < _retryLargeAt)
            return false;
        var source = isLarge ? _large : _queue;
        var count = Simulation.TakeCapacity(leader.Id, isLarge ? 1 : Math.Min(source.Count, MaxBatchRecords));
        if (count == 0)
            return false;

        var now = Simulation.Machine.Time.Milliseconds;
        var records = source.Take(count).Select(id => CreateRecord(producer.KeyOf(id), Simulation.Ledger.ValueOf(id), now)).ToList();
        var settings = producer.Settings!;
        var estimate = EstimatedOverhead + (records[0].Key?.Length ?? 0) + records[0].Value!.Value.Length;
        if (estimate > settings.MaxRequestSize)
        {
            Reject(source.Peek(), KafkaMessages.LargerThanRequest.Format(estimate, settings.MaxRequestSize));
            return false;
        }

        var hasPoison = producer.HasPoison && !isLarge;
        if (hasPoison)
            records.Add(CreateRecord(producer.KeyOf(source.Peek()), Encoding.UTF8.GetBytes("<event><amount>12,000</amount></event>"), now));
        var batch = new RecordBatchBuilder { Compression = settings.Compression }.Build(records);
        var request = CreateRequest(partition, batch, settings.Acks);
        _inFlight = new Request(client.SendAsync<ProduceResponse>(leader, request, version: 9), leader, source, count, hasPoison);
        return true;
    }

    /// <summary>
    /// A request for one batch. It waits as long as the leader needs, which spares the retries of an idempotent producer.
    /// </summary>
    public static ProduceRequest CreateRequest(Partition partition, byte[] batch, short acks) => new()
    {
        // The ledger needs the offsets, which acks=0 would not return.
        Acks = acks == 0 ? (short)1 : acks,
        TimeoutMs = (int)PracticeSimulation.Lifetime.TotalMilliseconds,
        TopicData =
            [new() { Name = partition.Topic.Name, PartitionData = [new() { Index = partition.Index, Records = new Records(batch) }] }],
    };

    private static Record CreateRecord(byte[]? key, byte[] value, long timestamp) =>
        key is null ? new Record { Value = value, Timestamp = timestamp } : new Record { Key = key, Value = value, Timestamp = timestamp };

    /// <returns>Whether the batch in flight was accepted.</returns>
    private bool TryComplete()
    {
        var request = _inFlight!;
        if (!request.Response.IsCompleted)
            return false;
        _inFlight = null;
        _isDenied = false;

        var result = request.Response.Result.Responses[0].PartitionResponses[0];
        if (result.ErrorCode != ErrorCode.None)
        {
            LogRefusal(request, result.ErrorCode);
            return false;
        }

        for (var index = 0; index < request.Count; index++)
        {
            if (Simulation.Ledger.MarkWritten(request.Source.Dequeue(), partition, result.BaseOffset + index))
                Simulation.Health.NoteSymptom(ServiceSymptom.OutOfOrder, partition, result.BaseOffset + index);
        }

        producer.CountPublished(request.Count);
        if (request.HasPoison)
        {
            producer.HasPoison = false;
            Simulation.Health.NotePoison(partition.Index, result.BaseOffset + request.Count);
        }

        _retries = 0;
        return true;
    }

    private void LogRefusal(Request request, ErrorCode code)
    {
        if (code is ErrorCode.MessageTooLarge or ErrorCode.RecordListTooLarge)
        {
            Reject(request.Source.Peek(), KafkaMessages.LargerThanAccepted.Format());
            return;
        }

        if (code == ErrorCode.TopicAuthorizationFailed)
        {
            LogDenial(request.Source.Peek());
            return;
        }

        _retries++;
        if (!producer.Log.IsDue("refused", partition.Index))
            return;
        var name = JsonNamingPolicy.SnakeCaseUpper.ConvertName(code.ToString());
        client.Log(KafkaMessages.ProduceRetry, client.CorrelationId, partition, int.MaxValue - _retries, name);
        if (code == ErrorCode.NotEnoughReplicas)
            BrokerWatcher.LogNotEnoughReplicas(request.Leader, partition);
    }

    private void LogDenial(int id)
    {
        _isDenied = true;
        if (!producer.Log.IsDue("denied"))
            return;
        var exception =
            $"org.apache.kafka.common.errors.TopicAuthorizationException: Not authorized to access topics: [{partition.Topic.Name}]";
        producer.Log.Write("ERROR", $"Could not publish event {id}; it stays in the outbox", producer.Logger, exception);
    }

    private void Reject(int id, string reason)
    {
        _retryLargeAt = Simulation.Tick + (Simulation.TicksPerMinute / 2);
        if (!producer.Log.IsDue("rejected"))
            return;
        var message = $"Could not publish event {id} ({Simulation.Ledger.ValueOf(id).Length} bytes); it stays in the outbox";
        producer.Log.Write("ERROR", message, producer.Logger, $"org.apache.kafka.common.errors.RecordTooLargeException: {reason}");
    }

    private void LogExpiry()
    {
        if (_isDenied || !_queue.TryPeek(out var oldest))
            return;
        var waited = Simulation.ToSpan(Simulation.Tick - Simulation.Ledger.Events[oldest].Tick);
        if (waited.TotalMilliseconds < DeliveryTimeoutMilliseconds || !producer.Log.IsDue("expired", partition.Index))
            return;
        var reason = KafkaMessages.BatchExpired.Format(Math.Min(_queue.Count, MaxBatchRecords), partition, DeliveryTimeoutMilliseconds);
        var message = $"Could not publish event {oldest}; it stays in the outbox";
        producer.Log.Write("ERROR", message, producer.Logger, $"org.apache.kafka.common.errors.TimeoutException: {reason}");
    }

    private sealed record Request(Task<ProduceResponse> Response, Node Leader, Queue<int> Source, int Count, bool HasPoison);
}
