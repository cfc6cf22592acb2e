using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Logs;

/// <summary>Says what retention would delete if time were advanced.</summary>
public static class RetentionForecast
{
    /// <summary>The topics, by name, that hold records whose <c>retention.ms</c> ends within the span. Kafka's own are left out.</summary>
    public static Task<IReadOnlyList<string>> ListExpiringTopicsAsync(PracticeMachine machine, TimeSpan span) =>
        machine.Machine.Loop.ReadAsync<IReadOnlyList<string>>(() =>
        {
            long end = (machine.Time.GetUtcNow() + span).ToUnixTimeMilliseconds();
            var topics = machine.Machine.Clusters.SelectMany(cluster => cluster.Topics.All);
            var expiring = topics.Where(topic => !topic.IsInternal && HasExpiredRecords(topic, end));
            return [.. expiring.Select(topic => topic.Name).Distinct().Order(StringComparer.Ordinal)];
        });

    /// <summary>The replicas of stopped brokers count too: they are cleaned as soon as their broker is back.</summary>
    private static bool HasExpiredRecords(Topic topic, long at) =>
        topic.Partitions.SelectMany(partition => partition.Replicas.Values).Any(replica =>
            topic.On(replica.Broker) is { IsDeleted: true, RetentionMs: >= 0 } settings
            && replica.Log.StartOffset < replica.Log.EndOffset
            && replica.Log.Segments.Any(segment => segment.Size > 0 && at - segment.LargestTimestamp >= settings.RetentionMs));
}
