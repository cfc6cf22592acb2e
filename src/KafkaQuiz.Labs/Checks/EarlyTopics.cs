namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Finds the topics that were created before the lab's first controller election. Kafka does not say when a topic was created, but a
/// snapshot can show it beside the quorum's initial epoch.
/// </summary>
internal static class EarlyTopics
{
    /// <returns>The ids of the known ones and of those that this snapshot shows; the same object if there is nothing new.</returns>
    public static IReadOnlyList<string>? Update(IReadOnlyList<string>? known, Lab lab, ClusterEvidence? baseline, ClusterEvidence now)
    {
        if (now.Quorum?.Value is not { Leader: not null } quorum || quorum.Epoch != baseline?.Quorum?.Value?.Epoch) return known;

        var found = lab.Tasks.SelectMany(task => task.Checks).OfType<TopicCreated>()
            .Where(check => check.AfterElection)
            .Select(check => now.Topics.GetValueOrDefault(check.Topic)?.Value)
            .Where(topic => topic is { HasId: true })
            .Select(topic => topic!.Id)
            .Except(known ?? [], StringComparer.Ordinal)
            .ToList();
        return found.Count == 0 ? known : [.. (known ?? []).Concat(found).TakeLast(EvidenceLimits.Names)];
    }
}
