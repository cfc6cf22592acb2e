using System.Text;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Data.Events;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>
/// Hands events to Kafka. Those of one learner go one after the other, each once the one before it is acknowledged: whatever fails, or is sent again by another node, a reader
/// that drops repeats sees them in their order.
/// </summary>
internal sealed class EventSender : IDisposable
{
    private readonly KafkaTopic _topic;
    private readonly ILogger? _log;
    private readonly IProducer<string, byte[]> _producer;
    private volatile string _trouble = "";

    /// <param name="settings">Where events go.</param>
    /// <param name="log">Told of what can never be sent.</param>
    /// <param name="topic">Which of the topics; null for the main one.</param>
    public EventSender(Settings settings, ILogger? log = null, KafkaTopic? topic = null)
    {
        _topic = topic ?? KafkaTopic.FromSettings(settings).First();
        _log = log;
        _producer = KafkaClient.Connect(settings.Events!.Client, reason => _trouble = reason);
    }

    /// <summary>What last kept the client from the brokers; empty where nothing did.</summary>
    public string Trouble => _trouble;

    /// <param name="events">In their order.</param>
    /// <param name="acknowledged">Told of each that every replica in sync has, on any thread.</param>
    /// <param name="cancellationToken">Ends the waiting; what is under way may still arrive.</param>
    /// <exception cref="KafkaException">Some were not taken, and none that follow them.</exception>
    public Task SendAsync(IEnumerable<OutboxEvent> events, Action<OutboxEvent> acknowledged, CancellationToken cancellationToken) =>
        Task.WhenAll(events.GroupBy(waiting => waiting.LearnerId).Select(own => SendInOrderAsync(own, acknowledged, cancellationToken)));

    public void Dispose() => _producer.Dispose();

    private async Task SendInOrderAsync(IEnumerable<OutboxEvent> own, Action<OutboxEvent> acknowledged, CancellationToken cancellationToken)
    {
        foreach (var waiting in own)
        {
            try
            {
                if (_topic.Write(waiting) is { } value) await SendAsync(_topic.Name, waiting, _topic.ContentType, value, cancellationToken);
            }
            catch (Exception fault) when (fault is JsonException or KafkaException { Error.Code: ErrorCode.MsgSizeTooLarge or ErrorCode.InvalidRecord })
            {
                // However often it is tried. Kept, it would hold back all that comes after it, and in the end those of everybody.
                _log?.LogError(
                    "The event {Id} ({Type}) can never be published to {Topic} and is given up: {Reason}",
                    waiting.Id, waiting.Type, _topic.Name, fault.Message);
            }

            acknowledged(waiting);
        }
    }

    private Task<DeliveryResult<string, byte[]>> SendAsync(string topic, OutboxEvent waiting, string contentType, byte[] value, CancellationToken cancellationToken)
    {
        var headers = new Headers { { "content-type", Encoding.UTF8.GetBytes(contentType) } };
        return _producer.ProduceAsync(topic, new Message<string, byte[]> { Key = waiting.LearnerId.ToString(), Value = value, Headers = headers }, cancellationToken);
    }
}
