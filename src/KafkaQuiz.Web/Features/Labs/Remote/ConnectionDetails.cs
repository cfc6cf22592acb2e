namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>The details for connecting your own programs to the session's practice cluster.</summary>
/// <param name="UserName">The SASL user name, which identifies the session.</param>
/// <param name="Password">
/// The password for the gateway and the tunnel. Each call returns a new one. It expires with the session, with the sign-in or token that
/// requested it, and when the account's password changes.
/// </param>
/// <param name="TunnelUrl">The argument of <c>kafkaquiz connect</c>.</param>
/// <param name="Gateway">Null if the server has no Kafka gateway.</param>
/// <param name="RelayUrl">For 30 minutes, the address of a Python program that opens the tunnel without asking for the password.</param>
internal sealed record ConnectionDetails(string UserName, string Password, string TunnelUrl, GatewayConfig? Gateway, string RelayUrl)
{
    /// <summary>Never shows the password.</summary>
    public override string ToString() => UserName;
}

/// <summary>Client configurations for the gateway, which uses SASL/PLAIN over TLS.</summary>
/// <param name="BootstrapServers">Host and port.</param>
/// <param name="Java">A client.properties file for the Java client and Kafka's tools.</param>
/// <param name="Librdkafka">A client.properties file for librdkafka: Python, .NET, Go and kcat.</param>
/// <param name="KafkaJs">JavaScript that creates a KafkaJS client.</param>
internal sealed record GatewayConfig(string BootstrapServers, string Java, string Librdkafka, string KafkaJs)
{
    private static readonly string RetriablePlain = ReadRetriablePlain();

    /// <summary>Host names, user names and passwords contain no character that these formats would have to escape.</summary>
    public static GatewayConfig Create(string servers, string user, string password, bool isOwnHost = false)
    {
        string common = $"""
            bootstrap.servers={servers}
            security.protocol=SASL_SSL
            sasl.mechanism=PLAIN
            """;
        string java = $"""
            {common}
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="{user}" password="{password}";
            """;
        string librdkafka = $"""
            {common}
            sasl.username={user}
            sasl.password={password}
            """;
        // On a shared host, KafkaJS's own PLAIN takes a stopped broker for connected, and send() loses records (remote-access.md).
        string login = isOwnHost
            ? $"username: \"{user}\", password: \"{password}\""
            : $"authenticationProvider: retriablePlain(\"{user}\", \"{password}\")";
        string kafkaJs = $$"""
            const kafka = new Kafka({
              brokers: ["{{servers}}"],
              ssl: true,
              sasl: { mechanism: "plain", {{login}} },
            });
            """;
        return new GatewayConfig(servers, java, librdkafka, isOwnHost ? kafkaJs : $"{kafkaJs}\n\n{RetriablePlain}");
    }

    /// <summary>Never shows the password.</summary>
    public override string ToString() => BootstrapServers;

    /// <summary>The function of the Node.js starter, without its module's comment and export.</summary>
    private static string ReadRetriablePlain()
    {
        using var reader = new StreamReader(typeof(GatewayConfig).Assembly.GetManifestResourceStream("retriable-plain.js")!);
        string source = reader.ReadToEnd();
        return source[source.IndexOf("function ", StringComparison.Ordinal)..(source.LastIndexOf('}') + 1)];
    }
}
