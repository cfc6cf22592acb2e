using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Client quotas, by DescribeClientQuotas.</summary>
internal static class QuotaReader
{
    public static async Task<Reading<QuotasSeen>?> ReadAsync(Collection look)
    {
        if (look.Needs.QuotaEntities.Count == 0) return null;
        var broker = look.Links.Target.Bootstrap[0];
        var reading = await look.ReadAsync(ApiKey.DescribeClientQuotas, broker, async () =>
        {
            (var answer, broker) = await look.Links.AskAnyAsync(new DescribeClientQuotasRequest(), look.Cancel);
            look.Require(answer.ErrorCode, "quotas", "Cluster:DescribeConfigs");
            var quotas =
                from entry in answer.Entries ?? []
                let entity = QuotaEntity.From(entry.Entity.Select(part => (part.EntityType, part.EntityName)))
                where entity is not null && look.Needs.QuotaEntities.Contains(entity.Value)
                from value in entry.Values
                where value.Key is ClientQuota.ProducerByteRate or ClientQuota.ConsumerByteRate
                select new QuotaSeen(entity!.Value.User, entity.Value.ClientId, value.Key, (long)value.Value);

            // In a fixed order, so that the same quotas are the same evidence.
            return new QuotasSeen([.. quotas
                .DistinctBy(quota => (quota.User, quota.ClientId, quota.Key))
                .OrderBy(quota => quota.User, StringComparer.Ordinal)
                .ThenBy(quota => quota.ClientId, StringComparer.Ordinal)
                .ThenBy(quota => quota.Key, StringComparer.Ordinal)]);
        });
        return reading with { Source = reading.Source with { Broker = broker.ToString() } };
    }
}
