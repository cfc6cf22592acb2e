using System.Globalization;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Lists every topic of a practice cluster. On a learner's own cluster, the grader reads no topics but the lab's.</summary>
internal static class InventoryReader
{
    public static async Task<Reading<InventorySeen>?> ReadAsync(Collection look)
    {
        if (!look.Needs.Inventory) return null;
        if (look.Links.Target.Access is null) return new(look.Source(ApiKey.Metadata), null, new NotGradable(NotGradableCause.NoJournal));
        return await look.ReadAsync<InventorySeen>(ApiKey.Metadata, look.Links.Target.Bootstrap[0], async () => await ListAsync(look));
    }

    private static async Task<InventorySeen> ListAsync(Collection look)
    {
        var request = new MetadataRequest { Topics = null, AllowAutoTopicCreation = false };
        var (metadata, _) = await look.Links.AskAnyAsync(request, look.Cancel);
        var all = metadata.Topics.Where(topic => !topic.IsInternal).OrderBy(topic => topic.Name, StringComparer.Ordinal).ToList();
        var listed = all.Take(InventorySeen.MaxTopics).ToList();
        var configs = await ConfigReader.ReadTopicsAsync(
            look, listed.Select(topic => topic.Name!), [CompanyRules.MinInSyncKey, CompanyRules.RetentionKey]);

        var topics = new List<ListedTopic>();
        foreach (var topic in listed)
        {
            var reading = configs[topic.Name!];
            if (reading.Fault is { } fault) throw new NotGradableException(fault);

            // It was deleted between the two requests.
            if (reading.Value is not { } settings) continue;
            topics.Add(new(
                topic.Name!,
                KafkaId.Text(topic.TopicId),
                topic.Partitions.Select(partition => partition.ReplicaNodes.Count).DefaultIfEmpty().Min(),
                ReadNumber(settings, CompanyRules.MinInSyncKey),
                ReadNumber(settings, CompanyRules.RetentionKey)));
        }

        return new(topics, IsComplete: listed.Count == all.Count);
    }

    private static long ReadNumber(ConfigsSeen settings, string key) =>
        long.TryParse(settings.Entries.GetValueOrDefault(key)?.Value, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw new NotGradableException(new NotGradable(NotGradableCause.NotTold, nameof(ApiKey.DescribeConfigs)));
}
