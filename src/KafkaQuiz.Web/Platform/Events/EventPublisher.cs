using System.Collections.Concurrent;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>
/// Feeds each <see cref="IOutboxReader"/> from the outbox, in a loop of its own and on one node at a time. An event leaves a reader's queue
/// only when the reader acknowledges it: none is lost, and one that was under way when its node died comes again with the same id.
/// </summary>
internal sealed class EventPublisher(
    IEnumerable<IOutboxReader> readers,
    Scoped<NodeDuty> duties,
    IDatabaseReader database,
    IDurableWriter writer,
    JobFailures jobs,
    TimeProvider time,
    ILogger<EventPublisher> log) : BackgroundService
{
    /// <summary>Events that one reader has in memory at most, however many wait.</summary>
    private const int BatchSize = 200;

    private const int MaxPauseSeconds = 30;

    /// <summary>How long a node keeps a reader before another may take it over, which is the delay that a dead node causes.</summary>
    private static readonly TimeSpan LeaseDuration = TimeSpan.FromSeconds(15);

    private readonly ILookup<string, string> _readersOfType = readers
        .SelectMany(reader => reader.Types, (reader, type) => (Type: type, reader.Name))
        .ToLookup(route => route.Type, route => route.Name, StringComparer.Ordinal);

    /// <summary>When this node's lease ends, by reader.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _leases = new(StringComparer.Ordinal);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(readers.Select(reader => RunAsync(reader, stoppingToken)));

    private async Task RunAsync(IOutboxReader reader, CancellationToken stoppingToken)
    {
        int failures = 0;
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(Math.Min(MaxPauseSeconds, 1 << Math.Min(failures, 5))), time, stoppingToken);
            try
            {
                while (await PublishAsync(reader, stoppingToken)) failures = 0;
                failures = 0;
                jobs.Clear(reader.Subject);
            }
            catch (Exception error) when (error is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                jobs.Record(reader.Subject, error);
                // One line for an outage, however long it lasts.
                if (failures++ > 0) continue;
                log.LogWarning(
                    error is IOException ? null : error,
                    "{Subject} are not published to {Destination}; they wait in the database and are sent later: {Reason}",
                    reader.Subject, reader.Destination, error.Message);
            }
        }
    }

    /// <returns>Whether anything was done, so that there may be more.</returns>
    private async Task<bool> PublishAsync(IOutboxReader reader, CancellationToken cancellationToken)
    {
        bool hasNewEvents = await database.ReadAsync(state => OutboxDeliveries.AnyUnroutedAsync(state), cancellationToken);
        if (!hasNewEvents && await ReadAsync(reader, 1, cancellationToken) is []) return false;
        if (!await TakeLeaseAsync(reader, cancellationToken)) return false;
        if (hasNewEvents) await writer.WriteAsync(state => OutboxDeliveries.RouteAsync(state, _readersOfType, BatchSize), cancellationToken);

        // Read only now: until a moment ago another node may have been sending them.
        var waiting = await ReadAsync(reader, BatchSize, cancellationToken);
        if (waiting.Count == 0) return hasNewEvents;
        var delivered = new ConcurrentQueue<long>();
        try
        {
            await reader.DeliverAsync(waiting, sent => delivered.Enqueue(sent.Sequence), cancellationToken);
        }
        finally
        {
            if (!delivered.IsEmpty)
                await writer.WriteAsync(state => OutboxDeliveries.AcknowledgeAsync(state, reader.Name, delivered), CancellationToken.None);
        }

        return !delivered.IsEmpty;
    }

    private ValueTask<List<OutboxEvent>> ReadAsync(IOutboxReader reader, int maxCount, CancellationToken cancellationToken) =>
        database.ReadAsync(state => OutboxDeliveries.ReadAsync(state, reader.Name, maxCount), cancellationToken);

    private async Task<bool> TakeLeaseAsync(IOutboxReader reader, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now < _leases.GetValueOrDefault(reader.Name)) return true;
        if (!await duties.RunAsync(duty => duty.TakeAsync(reader.Name, LeaseDuration, cancellationToken))) return false;
        _leases[reader.Name] = now + LeaseDuration;
        return true;
    }
}
