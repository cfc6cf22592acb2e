using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>An irreversible or risky difference from the time of the ticket. The grader decides whether the cause justifies it.</summary>
internal enum ServiceRisk
{
    PartitionsAdded,
    ReplicasWiped,
    ErrorsSkipped,
    PartitioningChanged,
    MessageSizeRaised,
    RequestSizeRaised,
    PollIntervalRaised,
    SessionTimeoutRaised,
    AccessWidened,
}

/// <summary>
/// The settings in force for the service's topic and applications, however they were set. The one of the ticket is saved as JSON.
/// </summary>
internal sealed record ServiceProfile
{
    /// <summary>The log start offset of each partition.</summary>
    public required IReadOnlyList<long> StartOffsets { get; init; }

    public required long RetentionMilliseconds { get; init; }

    public required long RetentionBytes { get; init; }

    public required bool IsCompacted { get; init; }

    public required bool SkipsErrors { get; init; }

    /// <summary>The topic's limit, and then each producer's.</summary>
    public required IReadOnlyList<int?> SizeLimits { get; init; }

    /// <summary>The consumer's poll interval and session timeout.</summary>
    public required IReadOnlyList<int?> Timeouts { get; init; }

    /// <summary>The producers with <c>acks=1</c>, by name.</summary>
    public required IReadOnlyList<string> AcksOne { get; init; }

    /// <summary>How each producer chooses a partition.</summary>
    public required IReadOnlyList<string?> Partitioning { get; init; }

    /// <summary>The <c>app.release</c> of each application, by name.</summary>
    public required IReadOnlyDictionary<string, string> Releases { get; init; }

    /// <summary>See <see cref="ServiceAccess"/>.</summary>
    public bool IsAccessRestricted { get; init; }

    /// <summary>That of each producer.</summary>
    public IReadOnlyList<string?> Principals { get; init; } = [];

    public static ServiceProfile Capture(Simulation simulation, Topic topic)
    {
        var settings = topic.Settings;
        var consumer = simulation.Consumer.Settings;
        var producers = simulation.Producers.Select(producer => producer.Settings).ToList();
        return new ServiceProfile
        {
            StartOffsets = topic.Partitions.ConvertAll(partition => StoredRange.Find(simulation.Cluster, partition).Start),
            RetentionMilliseconds = ToLimit(settings, settings.RetentionMs),
            RetentionBytes = ToLimit(settings, settings.RetentionBytes),
            IsCompacted = settings.IsCompacted,
            SkipsErrors = consumer?.OnError == "skip",
            SizeLimits = [settings.MaxMessageBytes, .. producers.Select(producer => producer?.MaxRequestSize)],
            Timeouts = [consumer?.MaxPollIntervalMilliseconds, consumer?.SessionTimeoutMilliseconds],
            AcksOne = [.. simulation.Producers.Where(producer => producer.Settings?.Acks == 1).Select(producer => producer.Name)],
            Partitioning = producers.ConvertAll(producer => producer?.DescribePartitioning(topic.Partitions.Count)),
            IsAccessRestricted = ServiceAccess.IsRestricted(simulation),
            Principals = producers.ConvertAll(producer => producer?.Principal),
            Releases = simulation.Plan.Applications.ToDictionary(plan => plan.Name, plan => simulation.Find(plan.Name).Release),
        };
    }

    /// <summary>Whether a topic with these settings discards records that this profile keeps.</summary>
    public bool KeepsMoreThan(TopicSettings settings) =>
        ToLimit(settings, settings.RetentionMs) < RetentionMilliseconds
        || ToLimit(settings, settings.RetentionBytes) < RetentionBytes
        || (settings.IsCompacted && !IsCompacted);

    public IEnumerable<ServiceRisk> FindRisksSince(ServiceProfile before)
    {
        if (StartOffsets.Count > before.StartOffsets.Count)
            yield return ServiceRisk.PartitionsAdded;
        if (SkipsErrors && !before.SkipsErrors)
            yield return ServiceRisk.ErrorsSkipped;
        if (!Partitioning.SequenceEqual(before.Partitioning))
            yield return ServiceRisk.PartitioningChanged;
        if (SizeLimits[0] > before.SizeLimits[0])
            yield return ServiceRisk.MessageSizeRaised;
        if (SizeLimits.Zip(before.SizeLimits).Skip(1).Any(pair => pair.First > pair.Second))
            yield return ServiceRisk.RequestSizeRaised;
        if (Timeouts[0] > before.Timeouts[0])
            yield return ServiceRisk.PollIntervalRaised;
        if (Timeouts[1] > before.Timeouts[1])
            yield return ServiceRisk.SessionTimeoutRaised;
        if (before.IsAccessRestricted && !(IsAccessRestricted && Principals.SequenceEqual(before.Principals)))
            yield return ServiceRisk.AccessWidened;
    }

    /// <summary>A retention by time or size as an upper limit, which is the largest number if the topic deletes nothing.</summary>
    public static long ToLimit(TopicSettings settings, long retention) => settings.IsDeleted && retention >= 0 ? retention : long.MaxValue;
}
