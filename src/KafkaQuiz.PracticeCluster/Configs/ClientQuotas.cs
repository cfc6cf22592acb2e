using System.Net;

namespace KafkaQuiz.Practice.Configs;

/// <summary>
/// Client quotas by entity (KIP-546). Brokers enforce the two byte rates; the others are only stored. An entity is types (user, client-id,
/// ip) with names; null is the default. The rules are ClientQuotaControlManager.java's. Only on the loop.
/// </summary>
internal sealed class ClientQuotas
{
    public const string User = QuotaEntity.UserType;
    public const string ClientId = QuotaEntity.ClientIdType;
    public const string Ip = "ip";
    public const string ProducerByteRate = "producer_byte_rate";
    public const string ConsumerByteRate = "consumer_byte_rate";

    private static readonly string[] IntegralKeys = [ProducerByteRate, ConsumerByteRate];
    private static readonly string[] DoubleKeys = ["request_percentage", "controller_mutation_rate"];
    private const string ConnectionRate = "connection_creation_rate";

    private readonly Dictionary<Names, (Dictionary<string, string?> Entity, SortedDictionary<string, double> Values)> _quotas = [];

    /// <summary>The same values by key, for the look-up that every produce and fetch request makes.</summary>
    private readonly Dictionary<string, Dictionary<QuotaEntity, double>> _limits =
        new() { [ProducerByteRate] = [], [ConsumerByteRate] = [] };

    public IReadOnlyCollection<(Dictionary<string, string?> Entity, SortedDictionary<string, double> Values)> All => _quotas.Values;

    /// <summary>Bytes, roughly.</summary>
    public long Size => _quotas.Values.Sum(quota => SizeOf(quota.Entity));

    /// <summary>What <see cref="Size"/> grows by when the entity gets a quota.</summary>
    public long GetGrowth(IReadOnlyDictionary<string, string?> entity) => _quotas.ContainsKey(Names.Of(entity)) ? 0 : SizeOf(entity);

    /// <summary>The bytes per second that are set for <see cref="ProducerByteRate"/> or <see cref="ConsumerByteRate"/>.</summary>
    public IReadOnlyDictionary<QuotaEntity, double> GetLimits(string key) => _limits[key];

    /// <summary>Null when the entity may have this quota, else Kafka's message; the code is INVALID_REQUEST.</summary>
    public static string? Fault(IReadOnlyDictionary<string, string?> entity, IEnumerable<(string Key, double Value)> values)
    {
        foreach (var (type, name) in entity)
        {
            if (type is not (User or ClientId or Ip))
                return $"Unhandled client quota entity type: {type}";
            if (name is "")
                return $"Empty {type} not supported";
        }
        if (entity.Count == 0)
            return "Invalid empty client quota entity";
        if (entity.ContainsKey(Ip) && entity.Count > 1)
            return "Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId";
        if (entity.TryGetValue(Ip, out var ip) && ip is not null && !IPAddress.TryParse(ip, out _) && ip != "localhost")
            return $"{ip} is not a valid IP or resolvable host.";
        return values.Select(v => Fault(entity.ContainsKey(Ip), v.Key, v.Value)).FirstOrDefault(f => f is not null);
    }

    /// <summary>Sets a quota; null removes it.</summary>
    public void Set(IReadOnlyDictionary<string, string?> entity, string key, double? value)
    {
        var names = Names.Of(entity);
        if (!_quotas.TryGetValue(names, out var quota))
            _quotas[names] = quota = (new(entity), []);
        if (value is null)
            quota.Values.Remove(key);
        else
            quota.Values[key] = value.Value;
        if (quota.Values.Count == 0)
            _quotas.Remove(names);

        // From the stored entity, so that its names are kept once.
        var parts = quota.Entity.Select(part => (part.Key, part.Value));
        if (!_limits.TryGetValue(key, out var limits) || QuotaEntity.From(parts) is not { } clients)
            return;
        if (value is null)
            limits.Remove(clients);
        else
            limits[clients] = value.Value;
    }

    /// <summary>ClientQuotaEntity.toString of Java.</summary>
    public static string Show(IReadOnlyDictionary<string, string?> entity) =>
        $"ClientQuotaEntity(entries={{{string.Join(", ", entity.Select(e => $"{e.Key}={e.Value ?? "null"}"))}}})";

    private static long SizeOf(IReadOnlyDictionary<string, string?> entity) => 1000 + entity.Values.Sum(name => 2L * (name?.Length ?? 0));

    private static string? Fault(bool isIp, string key, double value)
    {
        var isInt = isIp && key == ConnectionRate;
        var isIntegral = isInt || (!isIp && IntegralKeys.Contains(key));
        if (!isIntegral && (isIp || !DoubleKeys.Contains(key)))
            return $"Invalid configuration key {key}";
        if (value <= 0)
            return $"Quota {key} must be greater than 0";
        if (!isIntegral)
            return null;
        if (value > (isInt ? int.MaxValue : long.MaxValue))
            return $"Proposed value for {key} is too large for {(isInt ? "an INT" : "a LONG")}.";
        return Math.Abs(value % 1) > 1e-6 ? $"{key} cannot be a fractional value." : null;
    }

    /// <summary>An entity as a key. A type that it lacks is empty, which no name may be.</summary>
    private readonly record struct Names(string? OfUser, string? OfClient, string? OfIp)
    {
        public static Names Of(IReadOnlyDictionary<string, string?> entity) =>
            new(entity.GetValueOrDefault(User, ""), entity.GetValueOrDefault(ClientId, ""), entity.GetValueOrDefault(Ip, ""));
    }
}
