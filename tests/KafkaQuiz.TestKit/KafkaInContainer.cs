#if TESTCONTAINERS
using Docker.DotNet.Models;
using DotNet.Testcontainers.Configurations;
using Testcontainers.Kafka;

namespace KafkaQuiz.TestKit;

/// <summary>One broker from Testcontainers, set up so that Kafka's tools print the same as for a broker from KAFKA_HOME.</summary>
internal static class KafkaInContainer
{
    private const string Loopback = "127.0.0.1";

    /// <summary>Variables that replace those of Testcontainers. Null removes one.</summary>
    private static readonly Dictionary<string, string?> Variables = new(StringComparer.Ordinal)
    {
        // kafka-topics --describe would print it for every topic.
        ["KAFKA_LOG_FLUSH_INTERVAL_MESSAGES"] = null,

        // kafka-metadata-quorum prints the voters' addresses.
        ["KAFKA_CONTROLLER_QUORUM_VOTERS"] = $"1@{Loopback}:{KafkaBuilder.ControllerPort}",

        // kafka-log-dirs prints it, and the golden tests mask only folders that are named like those of LocalCluster.
        ["KAFKA_LOG_DIRS"] = "/tmp/kafkaquiz-kafka-container/node-1",
    };

    /// <summary>Testcontainers uses another address for a remote engine, and for tests that run in a container themselves.</summary>
    private static bool ConnectsToLoopback => TestcontainersSettings.DockerHostOverride is { } host
        ? host == Loopback
        : TestcontainersSettings.OS.DockerEndpointAuthConfig.Endpoint.Scheme is "unix" or "npipe" && !File.Exists("/.dockerenv");

    // The builder sets some variables only in Build, so WithEnvironment cannot replace them.
    public static KafkaContainer Build() => new KafkaBuilder("apache/kafka:4.3.1").WithCreateParameterModifier(Configure).Build();

    private static void Configure(CreateContainerParameters parameters)
    {
        var kept = parameters.Env!.Where(variable => !Variables.ContainsKey(variable.Split('=')[0]));
        var added = Variables.Where(variable => variable.Value is not null).Select(variable => $"{variable.Key}={variable.Value}");
        parameters.Env = [.. kept, .. added];

        // The broker has no authentication, and ports are published on all interfaces by default.
        if (!ConnectsToLoopback) return;
        foreach (var binding in parameters.HostConfig!.PortBindings!.Values.SelectMany(bindings => bindings))
            binding.HostIP = Loopback;
    }
}
#endif
