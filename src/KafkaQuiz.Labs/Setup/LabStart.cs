using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.Setup;

/// <summary>The start of a lab that nobody saw: what a cluster is like right after the lab's setup, as far as the lab's checks count from it.</summary>
public static class LabStart
{
    /// <summary>Whether the checks count from nothing but topics and their records: names are the learner's own, so before the setup there were none of them.</summary>
    public static bool IsKnown(Lab lab) =>
        !lab.Tasks.SelectMany(task => task.Check.Everything()).Any(check => check is ClusterId or ReplicaMoved
            or QuorumLeader { SameAsStart: not null } or PartitionLeader { SameAsStart: not null } or GroupCoordinator { SameAsStart: not null }
            or QuorumEpoch { Since.Task: null } or LeaderEpoch { Since.Task: null } or LogSize { Since.Task: null }
            or AnswerFact { Fact: { Name: "growth-rate", Since.Task: null } });

    /// <summary>
    /// The start as a look leaves it, from which the look is judged: the first one that sees the cluster is the start. What could not be seen then, for want of a right or because a leader was moving, is
    /// taken from the first look that sees it, and counts from there. The same object where nothing is new; null while there is none.
    /// </summary>
    public static ClusterEvidence? After(ClusterEvidence? start, ClusterEvidence look)
    {
        if (look.Cluster.Fault is not null) return start;
        if (start is null) return look;
        var filled = start with
        {
            Cluster = ClusterReset.AddOffsetsTopic(start.Cluster, look.Cluster.Value),
            Topics = Filled(start.Topics, look.Topics),
            Offsets = Filled(start.Offsets, look.Offsets),
            Configs = Filled(start.Configs, look.Configs),
            BrokerConfigs = Filled(start.BrokerConfigs, look.BrokerConfigs),
            Groups = Filled(start.Groups, look.Groups),
            Coordinators = Filled(start.Coordinators, look.Coordinators),
            Commits = Filled(start.Commits, look.Commits),
            LogDirs = Filled(start.LogDirs, look.LogDirs),
            Quorum = Filled(start.Quorum, look.Quorum),
            Inventory = Filled(start.Inventory, look.Inventory),
        };
        return filled == start ? start : filled;
    }

    /// <summary>The start, by what is there now; null where the setup was not run, or what it wrote is gone.</summary>
    public static ClusterEvidence? Of(Lab lab, ClusterEvidence now)
    {
        var prepared = lab.Setup.OfType<CreateTopic>().Select(step => step.Topic).Where(now.Topics.ContainsKey).ToList();
        var deletes = lab.Tasks.Any(task => task.Check.Everything().Any(check => check is TopicDeleted));
        if (prepared.Count > 0 && !deletes && prepared.All(name => now.Topics[name] is { Fault: null, Value: null })) return null;
        var (topics, offsets) = (new Dictionary<string, Reading<TopicSeen>>(StringComparer.Ordinal), new Dictionary<string, Reading<OffsetsSeen>>(StringComparer.Ordinal));
        foreach (var (name, reading) in now.Topics)
        {
            topics[name] = new Reading<TopicSeen>(reading.Source, null);
            offsets[name] = new Reading<OffsetsSeen>(reading.Source, null);
            if (lab.Setup.OfType<CreateTopic>().FirstOrDefault(step => step.Topic == name) is not { } made) continue;
            var ends = Ends(lab, made);
            var seen = now.Offsets.GetValueOrDefault(name)?.Value?.Partitions;
            if (reading.Value is { } topic)
            {
                if (seen is not null && ends.Where((end, partition) => seen.FirstOrDefault(p => p.Partition == partition)?.End is not { } there || there < end).Any()) return null;
                topics[name] = reading with { Value = topic with { Partitions = [.. topic.Partitions.Take(made.Partitions)] } };
            }
            // It may have been deleted since, which some labs ask for: that it was there shows in no other way.
            else topics[name] = reading with { Value = new TopicSeen("prepared", [.. ends.Select((_, partition) => new PartitionSeen(partition, null, [], []))]) };
            offsets[name] = new Reading<OffsetsSeen>(reading.Source, new OffsetsSeen([.. ends.Select((end, partition) => new PartitionOffsets(partition, 0, end))]));
        }
        return new ClusterEvidence { TakenAt = now.TakenAt, Cluster = now.Cluster, Topics = topics, Offsets = offsets };
    }

    private static IReadOnlyDictionary<string, Reading<T>> Filled<T>(IReadOnlyDictionary<string, Reading<T>> start, IReadOnlyDictionary<string, Reading<T>> look)
        where T : class =>
        start.Any(then => !ReferenceEquals(then.Value, Filled(then.Value, look.GetValueOrDefault(then.Key))))
            ? start.ToDictionary(then => then.Key, then => Filled(then.Value, look.GetValueOrDefault(then.Key))!, StringComparer.Ordinal)
            : start;

    private static Reading<T>? Filled<T>(Reading<T>? then, Reading<T>? now)
        where T : class => then is { Fault: not null } && now is { Fault: null } ? now : then;

    private static long[] Ends(Lab lab, CreateTopic made)
    {
        var ends = new long[made.Partitions];
        foreach (var step in lab.Setup.OfType<Produce>().Where(step => step.Topic == made.Topic))
        {
            var records = new ProducedRecords(step);
            for (var number = 0; number < step.Records; number++) ends[SetupWriter.Partition(records, number, made.Partitions)]++;
        }
        return ends;
    }
}
