using KafkaQuiz.Practice.Apis;

namespace KafkaQuiz.Practice.Quotas;

/// <summary>One broker's account of one kind of quota. Each broker enforces a quota by itself. Only on the loop.</summary>
/// <param name="key"><c>producer_byte_rate</c> or <c>consumer_byte_rate</c>.</param>
internal sealed class ByteRateQuota(string key)
{
    /// <summary>Clients choose their ids, so the number and length of those that are remembered must be limited.</summary>
    public const int MaxAccounts = 1_000;

    private const int MaxNameLength = 256;
    private const long IdleMilliseconds = 3_600_000;

    private readonly Dictionary<(string User, string ClientId), QuotaUsage> _accounts = [];

    /// <summary>The accounts in use. An empty user or client id stands for all of them.</summary>
    public IEnumerable<(string User, string ClientId, QuotaUsage Usage)> ListAccounts(long now) => _accounts
        .Where(account => now - account.Value.LastUsed < IdleMilliseconds)
        .Select(account => (account.Key.User, account.Key.ClientId, account.Value));

    /// <summary>The account that a request is charged to, with its current limit.</summary>
    /// <returns>Null while nobody has a quota of this kind, and for a grader, whom a learner's quotas must not lock out.</returns>
    public QuotaUsage? Find(RequestContext context)
    {
        var limits = context.Cluster.Quotas.GetLimits(key);
        if (limits.Count == 0 || GraderRequests.IsRead(context.Header.ClientId, context.Header.Key))
            return null;

        string principal = context.Session.Principal;
        string user = principal[(principal.IndexOf(':', StringComparison.Ordinal) + 1)..];
        string clientId = context.Header.ClientId ?? "";
        var entity = QuotaEntity.ListByPrecedence(user, clientId).FirstOrDefault(limits.ContainsKey);
        bool hasQuota = limits.TryGetValue(entity, out double limit);

        // A user's quota is shared by all of that user's clients, and a client id's by all users. A default is not shared.
        var sharing = hasQuota ? entity : GetSharingWithoutQuota(limits.Keys);
        var usage = Open((sharing.User is null ? "" : Shorten(user), sharing.ClientId is null ? "" : Shorten(clientId)), context);
        usage.Limit = hasQuota ? limit : null;
        usage.LastUsed = context.Cluster.Time.Milliseconds;
        return usage;
    }

    /// <summary>Kafka measures clients without a quota too: like the others if all quotas are of one type, else by client id.</summary>
    private static QuotaEntity GetSharingWithoutQuota(IEnumerable<QuotaEntity> entities) =>
        entities.DistinctBy(entity => (entity.User is null, entity.ClientId is null)).Take(2).ToList() is [var only]
            ? only
            : new QuotaEntity(null, QuotaEntity.Default);

    private static string Shorten(string name) => name.Length <= MaxNameLength ? name : name[..MaxNameLength];

    private QuotaUsage Open((string User, string ClientId) name, RequestContext context)
    {
        if (_accounts.TryGetValue(name, out var usage))
            return usage;
        if (_accounts.Count >= MaxAccounts)
            _accounts.Remove(_accounts.MinBy(account => account.Value.LastUsed).Key);
        var config = context.Node.Config;
        return _accounts[name] = new QuotaUsage(config.Number("quota.window.num"), config.Number("quota.window.size.seconds") * 1000);
    }
}
