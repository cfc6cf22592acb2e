using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using KafkaQuiz.Data.Events;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>An event as other systems read it: CloudEvents 1.0 in the JSON format (https://github.com/cloudevents/spec), the learner as its subject.</summary>
internal static class CloudEvent
{
    public const string ContentType = "application/cloudevents+json; charset=UTF-8";

    /// <summary>What stands before a fact's type, so that it is unique among everybody's.</summary>
    public const string TypePrefix = "io.kafkaquiz.";

    /// <param name="site">The server's public address without a trailing slash; null where it is not set.</param>
    public static byte[] Write(OutboxEvent waiting, string? site)
    {
        var written = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(written, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            json.WriteStartObject();
            json.WriteString("specversion", "1.0");
            json.WriteString("id", waiting.Id);
            json.WriteString("source", site ?? "/kafkaquiz");
            json.WriteString("type", TypePrefix + waiting.Type);
            json.WriteString("subject", waiting.LearnerId);
            json.WriteString("time", waiting.At);
            json.WriteString("datacontenttype", "application/json");
            if (site is not null) json.WriteString("dataschema", $"{site}/schemas/events/{waiting.Type}.json");
            json.WritePropertyName("data");
            json.WriteRawValue(waiting.Data);
            json.WriteEndObject();
        }

        return written.WrittenSpan.ToArray();
    }
}
