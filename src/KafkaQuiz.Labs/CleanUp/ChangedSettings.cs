namespace KafkaQuiz.Labs.CleanUp;

/// <summary>
/// Finds the dynamic broker settings that still have a lab's value: the one that it asks for, or a slip that one of its hints recognises.
/// Any other value is the learner's own, and stays.
/// </summary>
internal static class ChangedSettings
{
    private const int BrokerSource = 2;
    private const int ClusterDefaultSource = 3;

    /// <param name="newestFirst">The attempts on this cluster.</param>
    /// <param name="broker">Null for the cluster-wide defaults.</param>
    /// <param name="current">The settings at that level.</param>
    public static IEnumerable<Leftover> Find(IReadOnlyList<PastAttempt> newestFirst, int? broker, ConfigsSeen? current)
    {
        string level = broker is null ? ClusterEvidence.ClusterDefault : $"{broker}";
        foreach (string key in current?.Entries.Keys ?? [])
        {
            string? currentValue = GetValue(current!, key, broker);
            string? value = currentValue;
            PastAttempt? lastChange = null;

            // A second attempt starts with the first one's value, so the original is found by going back through all of them.
            foreach (var attempt in newestFirst)
            {
                var atStart = attempt.Baseline?.BrokerConfigs.GetValueOrDefault(level)?.Value;
                if (atStart?.Knows(key, ClusterEvidence.PresentForm) != true || !IsLabValue(attempt.Lab, value)) continue;
                lastChange ??= attempt;
                value = GetValue(atStart, key, broker);
            }

            if (lastChange is not null && value != currentValue)
                yield return new Leftover(LeftoverKind.Setting, key, lastChange) { Broker = broker, OriginalValue = value };
        }
    }

    private static string? GetValue(ConfigsSeen configs, string key, int? broker)
    {
        var entry = configs.Entries.GetValueOrDefault(key);
        return entry?.Source == (broker is null ? ClusterDefaultSource : BrokerSource) ? entry.Value : null;
    }

    private static bool IsLabValue(Lab lab, string? value) => value is not null
        && lab.Tasks.SelectMany(task => task.Checks).OfType<BrokerConfig>()
            .Any(check => check.ClusterDefault && check.Value?.EqualTo == value);
}
