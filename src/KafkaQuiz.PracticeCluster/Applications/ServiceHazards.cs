using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>A condition that leads to a symptom sooner or later. Saved by its number, so new ones go last.</summary>
internal enum ServiceHazard
{
    TooFewConsumers,
    HotKey,
    OverloadedLeader,
    SlowPolls,
    OversizedRecords,
    ShortRetention,
    WrongTopic,
    WrongListener,
    FillingDisk,
}

/// <summary>
/// Finds the hazards in a simulation's settings and traffic. A symptom can stay away for a while although its cause is still there, as
/// after a backlog was drained or a disk emptied. Causes without a hazard show a symptom for as long as they last. Only on the loop.
/// </summary>
internal sealed class ServiceHazards(Simulation simulation, Topic topic)
{
    private const long MillisecondsPerMinute = 60_000;

    private long EventsPerMinute => simulation.Producers.Sum(producer => producer.Traffic.PerMinute);

    private long MillisecondsPerEvent => simulation.Consumer.Plan.ProcessingMilliseconds;

    public List<ServiceHazard> Find() => [.. Enum.GetValues<ServiceHazard>().Where(IsPresent)];

    public bool IsPresent(ServiceHazard hazard) => hazard switch
    {
        ServiceHazard.TooFewConsumers => HasTooFewConsumers(),
        ServiceHazard.HotKey => simulation.Producers.Any(HasHotKey),
        ServiceHazard.OverloadedLeader => HasOverloadedLeader(),
        ServiceHazard.SlowPolls =>
            simulation.Consumer.Settings is { } consumer
            && consumer.MaxPollRecords * MillisecondsPerEvent > consumer.MaxPollIntervalMilliseconds,
        ServiceHazard.OversizedRecords => simulation.Producers.Any(HasOversizedRecords),
        ServiceHazard.ShortRetention => RetentionOf(topic) < simulation.Consumer.Settings?.ScheduleMinutes * MillisecondsPerMinute,
        ServiceHazard.WrongTopic => simulation.Producers.Any(producer => producer.Settings?.Topic != topic.Name),
        ServiceHazard.WrongListener =>
            simulation.Cluster.Brokers.Values.Any(broker => !simulation.Machine.IsHere(broker.Listeners[0].AdvertisedHost)),
        _ => simulation.Plan.DiskBytes > 0 && simulation.Tracers.Sum(FindRetainedBytes) > simulation.Plan.DiskBytes,
    };

    private bool HasTooFewConsumers()
    {
        var working = Math.Min(simulation.Consumer.Instances, topic.Partitions.Count);
        return EventsPerMinute * MillisecondsPerEvent > working * MillisecondsPerMinute;
    }

    private bool HasHotKey(ProducerApplication producer)
    {
        if (producer.Settings is not { KeyField: "customer", IgnoresKeys: false })
            return false;
        var hotPerMinute = producer.Traffic.PerMinute * producer.Traffic.HotPercent / 100;
        return hotPerMinute * MillisecondsPerEvent > MillisecondsPerMinute || ExceedsBrokerCapacity(hotPerMinute);
    }

    private bool HasOverloadedLeader()
    {
        var mostLed = topic.Partitions.CountBy(partition => partition.Leader).Max(leader => leader.Value);
        return ExceedsBrokerCapacity(EventsPerMinute * mostLed / topic.Partitions.Count);
    }

    private bool ExceedsBrokerCapacity(long eventsPerMinute) =>
        simulation.Plan.BrokerCapacity > 0 && eventsPerMinute > simulation.Plan.BrokerCapacity;

    /// <summary>The producer checks its limit before compression, and the broker afterwards.</summary>
    private bool HasOversizedRecords(ProducerApplication producer)
    {
        if (producer.Traffic.LargeEvery == 0 || producer.Settings is not { } settings)
            return false;
        var bytes = producer.Traffic.LargeBytes;
        return bytes > settings.MaxRequestSize || (settings.Compression == CompressionType.None && bytes > topic.Settings.MaxMessageBytes);
    }

    /// <summary>The most that one partition of the tracer's topic would hold within a simulation's lifetime.</summary>
    private long FindRetainedBytes(TracerApplication tracer)
    {
        var lifetime = (long)PracticeSimulation.Lifetime.TotalMilliseconds;
        if (!simulation.Cluster.Topics.TryGet(tracer.TopicName, out var traces))
            return tracer.BytesPerMinute * lifetime / MillisecondsPerMinute;

        var bytes = tracer.BytesPerMinute * Math.Min(lifetime, RetentionOf(traces)) / MillisecondsPerMinute / traces.Partitions.Count;
        return Math.Min(bytes, ServiceProfile.ToLimit(traces.Settings, traces.Settings.RetentionBytes));
    }

    private static long RetentionOf(Topic stored) => ServiceProfile.ToLimit(stored.Settings, stored.Settings.RetentionMs);
}
