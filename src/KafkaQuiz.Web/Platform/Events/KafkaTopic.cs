using KafkaQuiz.Data.Events;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>A topic that events go to, and the form that they have there.</summary>
/// <param name="Reader">The <see cref="IOutboxReader.Name"/>.</param>
/// <param name="Subject">The <see cref="IOutboxReader.Subject"/>.</param>
/// <param name="Name">The topic's name.</param>
/// <param name="Types">The types of events that it carries.</param>
/// <param name="ContentType">For the header of each record.</param>
/// <param name="Write">Makes a record's value; null to leave the event out.</param>
internal sealed record KafkaTopic(
    string Reader, string Subject, string Name, IReadOnlyCollection<string> Types, string ContentType, Func<OutboxEvent, byte[]?> Write)
{
    /// <summary>The topics that the settings turn on, the main one first.</summary>
    public static IEnumerable<KafkaTopic> FromSettings(Settings settings)
    {
        if (settings.Events is not { } target) yield break;
        var site = settings.PublicSite;
        yield return new("events", "Events", target.Topic, FactTypes.Activity, CloudEvent.ContentType, AsCloudEvent);
        if (target.Xapi) yield return new("events-xapi", "xAPI statements", target.XapiTopic, FactTypes.Activity, "application/json", AsStatement);
        if (target.Results)
            yield return new("events-results", "Results", target.ResultsTopic, [FactTypes.ResultUpdated], CloudEvent.ContentType, AsCloudEvent);

        byte[] AsCloudEvent(OutboxEvent waiting) => CloudEvent.Write(waiting, site);

        byte[]? AsStatement(OutboxEvent waiting) => XapiStatement.Write(waiting, site!);
    }
}
