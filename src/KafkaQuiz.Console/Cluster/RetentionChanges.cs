using System.Globalization;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Cluster;

/// <summary>Decides whether a change of brokers' settings can delete records. In doubt, it can.</summary>
internal static class RetentionChanges
{
    private const sbyte SetOperation = 0;
    private const long Unlimited = -1;
    private const string RetentionTime = "log.retention.ms";

    /// <summary>The broker settings that decide which records are kept, by the start of their keys.</summary>
    private static readonly string[] RetentionKeys =
        ["log.retention.", "log.local.retention.", "log.cleanup.", "log.cleaner.", "log.roll.", "log.segment.", "unclean.leader."];

    public static async Task<bool> CanDeleteRecordsAsync(
        ClusterClient client, IncrementalAlterConfigsRequest request, CancellationToken cancel)
    {
        foreach (var resource in request.Resources.Where(resource => resource.ResourceType == ConfigResource.Broker))
        {
            var changes = resource.Configs.Where(IsAboutRetention).Where(change => !IsAlwaysSafe(change)).ToList();
            if (changes.Count == 0) continue;
            if (client.AsksControllers || !changes.TrueForAll(SetsLimit)) return true;

            var brokers = await DescribeBrokersAsync(client, resource.ResourceName, cancel);
            if (brokers.Count == 0 || !brokers.TrueForAll(current => changes.TrueForAll(change => IsNoLower(change, current)))) return true;
        }

        return false;
    }

    private static bool IsAboutRetention(IncrementalAlterConfigsRequest.AlterableConfig change) =>
        RetentionKeys.Any(key => change.Name.StartsWith(key, StringComparison.Ordinal));

    private static bool IsAlwaysSafe(IncrementalAlterConfigsRequest.AlterableConfig change) =>
        change is { ConfigOperation: SetOperation, Name: "unclean.leader.election.enable", Value: "false" };

    /// <summary>A higher value of these keeps more. Deleting one is not safe: the value that then applies may be lower.</summary>
    private static bool SetsLimit(IncrementalAlterConfigsRequest.AlterableConfig change) =>
        change.ConfigOperation == SetOperation && change.Name
            is RetentionTime or "log.retention.bytes" or "log.local.retention.ms" or "log.local.retention.bytes"
            or "log.cleaner.delete.retention.ms" or "log.cleaner.min.compaction.lag.ms" or "log.cleaner.max.compaction.lag.ms";

    private static bool IsNoLower(IncrementalAlterConfigsRequest.AlterableConfig change, Dictionary<string, string?> current)
    {
        decimal? limit = ParseLimit(current.GetValueOrDefault(change.Name));
        if (change.Name == RetentionTime && current.GetValueOrDefault(RetentionTime) is null)
        {
            limit = current.GetValueOrDefault("log.retention.minutes") is { } minutes
                ? ParseLimit(minutes, unit: 60_000)
                : ParseLimit(current.GetValueOrDefault("log.retention.hours"), unit: 3_600_000);
        }

        return ParseLimit(change.Value) >= limit;
    }

    /// <returns>Null if it is no number, or stands for another setting's value.</returns>
    private static decimal? ParseLimit(string? text, decimal unit = 1)
    {
        if (!long.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out long number) || number < Unlimited) return null;
        return number == Unlimited ? decimal.MaxValue : number * unit;
    }

    /// <summary>The settings in force on a broker, or on all for an empty name. A broker that refuses to tell has none.</summary>
    private static async Task<List<Dictionary<string, string?>>> DescribeBrokersAsync(
        ClusterClient client, string name, CancellationToken cancel)
    {
        await client.MetadataAsync(topics: [], autoCreate: false, "listNodes", cancel);
        var brokers = client.Nodes.Keys
            .Select(id => new ConfigResource(ConfigResource.Broker, id.ToString(CultureInfo.InvariantCulture)))
            .Where(broker => name.Length == 0 || broker.Name == name);
        var results = await ConfigCalls.DescribeAsync(client, [.. brokers], synonyms: false, cancel);
        return [.. results.Values.Select(result =>
            result.Configs.DistinctBy(config => config.Name).ToDictionary(config => config.Name, config => config.Value))];
    }
}
