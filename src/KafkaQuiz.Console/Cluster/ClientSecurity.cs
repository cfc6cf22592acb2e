using System.Net.Security;
using KafkaQuiz.Console.Shell;
using KafkaQuiz.Protocol.Client;

namespace KafkaQuiz.Console.Cluster;

/// <summary>
/// TLS and SASL of a <c>--command-config</c> file. Only <c>security.protocol</c>, <c>sasl.mechanism</c> (PLAIN, SCRAM) and
/// <c>sasl.jaas.config</c> or a <see cref="JaasFile"/> are taken; trust stores are not read, the session's own TLS options are used.
/// </summary>
internal static class ClientSecurity
{
    public static KafkaClientOptions Apply(ToolContext context, IReadOnlyDictionary<string, string> properties)
    {
        var options = context.Session.Client;
        if (!properties.TryGetValue("security.protocol", out var protocol))
            return options;

        if (context.Session.Machine is not null && protocol.ToUpperInvariant() is "SSL" or "SASL_SSL")
            throw RefuseTls(protocol.ToUpperInvariant().Replace("SSL", "PLAINTEXT", StringComparison.Ordinal));

        // A command of a lab's setup that names an identity acts as that one, and not as the grader.
        options = options with { GraderKey = null };
        return protocol.ToUpperInvariant() switch
        {
            "PLAINTEXT" => options with { Tls = null, Sasl = null },
            "SSL" => options with { Tls = options.Tls ?? new SslClientAuthenticationOptions(), Sasl = null },
            "SASL_PLAINTEXT" => options with { Tls = null, Sasl = Sasl(context, properties) },
            "SASL_SSL" => options with { Tls = options.Tls ?? new SslClientAuthenticationOptions(), Sasl = Sasl(context, properties) },
            _ => throw Config($"Invalid value {protocol} for configuration security.protocol: String must be one of (case insensitive): PLAINTEXT, SASL_PLAINTEXT, SASL_SSL, SSL"),
        };
    }

    private static ShellFault RefuseTls(string instead) => ShellFault.Refused(
        $"연습 클러스터에는 TLS가 없습니다. 클라이언트 설정을 이렇게 바꾸세요: security.protocol={instead}",
        $"The practice cluster has no TLS. In the client's settings, use security.protocol={instead}");

    private static SaslCredentials Sasl(ToolContext context, IReadOnlyDictionary<string, string> properties)
    {
        var mechanism = properties.GetValueOrDefault("sasl.mechanism", "GSSAPI") switch
        {
            "PLAIN" => SaslMechanism.Plain,
            "SCRAM-SHA-256" => SaslMechanism.ScramSha256,
            "SCRAM-SHA-512" => SaslMechanism.ScramSha512,
            var other => throw ShellFault.Unsupported($"sasl.mechanism={other}", "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512"),
        };
        var fields = LoginOptions(properties.GetValueOrDefault("sasl.jaas.config") ?? JaasFile.ReadClientEntry(context));
        return new SaslCredentials(mechanism, fields.GetValueOrDefault("username", ""), fields.GetValueOrDefault("password", ""));
    }

    private static JavaException Config(string message) => new("org.apache.kafka.common.config.ConfigException", message);

    private static JavaException IllegalArgument(string message) => JavaException.IllegalArgument(message);

    private static IReadOnlyDictionary<string, string> LoginOptions(string jaas)
    {
        try
        {
            return JaasEntry.Parse(jaas).Options;
        }
        catch (ArgumentException mistake)
        {
            throw IllegalArgument(mistake.Message);
        }
    }
}
