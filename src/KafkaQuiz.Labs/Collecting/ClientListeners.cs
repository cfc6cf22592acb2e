using KafkaQuiz.Basics;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// The listeners that a broker tells clients of. Where nothing is advertised these are the ones that it listens at, without the controller's
/// (KafkaConfig.effectiveAdvertisedBrokerListeners); one that names no host gets the host's own name.
/// </summary>
internal static class ClientListeners
{
    public const string Advertised = "advertised.listeners";

    private const string Listeners = "listeners";
    private const string ControllerNames = "controller.listener.names";
    private const string Protocols = "listener.security.protocol.map";

    /// <summary>The configs that tell.</summary>
    public static readonly string[] Keys = [Advertised, Listeners, ControllerNames, Protocols];

    /// <param name="configs">Of the broker.</param>
    /// <param name="host">Its host as the cluster tells it.</param>
    public static IEnumerable<(string Name, string? Protocol, string Address)> Of(ConfigsSeen configs, string host)
    {
        var controllers = Parts(Value(ControllerNames)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var protocols = Parts(Value(Protocols)).Select(part => part.Split(':', 2)).Where(pair => pair.Length == 2).DistinctBy(pair => pair[0], StringComparer.OrdinalIgnoreCase)
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.OrdinalIgnoreCase);
        foreach (var part in Parts(Value(Advertised) is { Length: > 0 } advertised ? advertised : Value(Listeners)))
        {
            var pair = part.Split("://", 2);
            if (pair.Length != 2 || controllers.Contains(pair[0])) continue;
            var address = pair[1].StartsWith(':') && int.TryParse(pair[1].AsSpan(1), out var port) ? new HostPort(host, port).ToString() : pair[1];
            yield return (pair[0], protocols.GetValueOrDefault(pair[0], pair[0]), address);
        }

        string Value(string key) => configs.Entries.GetValueOrDefault(key)?.Value ?? "";
    }

    /// <summary>A config of a broker as it works: of the advertised listeners what clients are told, also where none are set.</summary>
    public static ConfigSeen? InForce(ConfigsSeen? configs, string key, BrokerSeen? broker)
    {
        var entry = configs?.Entries.GetValueOrDefault(key);
        if (key != Advertised || configs is null || broker is null || !string.IsNullOrEmpty(entry?.Value)) return entry;
        var told = string.Join(',', Of(configs, broker.Host).Select(listener => $"{listener.Name}://{listener.Address}"));
        return told.Length == 0 ? entry : (entry ?? new ConfigSeen(null, 0)) with { Value = told };
    }

    private static IEnumerable<string> Parts(string list) => list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Take(EvidenceLimits.Brokers);
}
