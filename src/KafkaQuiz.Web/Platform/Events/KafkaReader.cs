using Confluent.Kafka;
using KafkaQuiz.Data.Events;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>Delivers the outbox to one Kafka topic, with a producer of its own that connects when there is something to send.</summary>
internal sealed class KafkaReader(KafkaTopic topic, Settings settings, ILogger<KafkaReader> log) : IOutboxReader, IDisposable
{
    private EventSender? _sender;

    public string Name => topic.Reader;

    public string Subject => topic.Subject;

    public string Destination => $"the topic {topic.Name}";

    public IReadOnlyCollection<string> Types => topic.Types;

    public async Task DeliverAsync(IReadOnlyList<OutboxEvent> events, Action<OutboxEvent> acknowledge, CancellationToken cancellationToken)
    {
        var sender = _sender ??= new EventSender(settings, log, topic);
        try
        {
            await sender.SendAsync(events, acknowledge, cancellationToken);
        }
        catch (KafkaException error)
        {
            var reason = sender.Trouble.Length > 0 ? sender.Trouble : error.Message;

            // Some errors end a client for good, so the next try gets a new one.
            Dispose();
            throw new IOException(reason, error);
        }
    }

    public void Dispose() => Interlocked.Exchange(ref _sender, null)?.Dispose();
}
