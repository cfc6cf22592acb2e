using System.Diagnostics;
using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Remote;

internal enum KafkaClientKind
{
    Java,
    Librdkafka,
    KafkaJs,
}

/// <summary>A learner's program of <c>Remote/Programs</c> in three clients, each configured as the lab's page says.</summary>
internal sealed class LabClients(LearnerNetwork network, string program, string classes, string certificateFile)
{
    /// <summary>Debian's interpreter, which has Debian's confluent_kafka.</summary>
    private const string Python = "/usr/bin/python3";

    private static readonly string Sources = Path.Combine(Repository.Root, "tests", "KafkaQuiz.EndToEnd", "Remote", "Programs");
    private static readonly string KafkaLibraries = Path.Combine(Environment.GetEnvironmentVariable("KAFKA_HOME") ?? "", "libs");

    private static readonly string NodeModules = NodePackages.Folder("kafkajs");

    /// <summary>Only the client's own libraries: the whole distribution takes seconds to load.</summary>
    private string ClassPath => string.Join(
        Path.PathSeparator,
        [classes, .. Directory.GetFiles(KafkaLibraries, "kafka-clients-*.jar"), .. Directory.GetFiles(KafkaLibraries, "slf4j-api-*.jar")]);

    public static void SkipIfMissing()
    {
        Assert.SkipUnless(Directory.Exists(KafkaLibraries), "KAFKA_HOME names no Kafka distribution");
        Assert.SkipWhen(Commands.Find("javac") is null, "Needs a JDK: javac is not on the PATH");
        Assert.SkipUnless(Directory.Exists("/usr/lib/python3/dist-packages/confluent_kafka"), "Needs Debian's python3-confluent-kafka");
        Assert.SkipUnless(Directory.Exists(Path.Combine(NodeModules, "kafkajs")), "KafkaJS is not installed: run eng/test-tools.sh once");
    }

    public Task CompileAsync(CancellationToken cancel) => Commands
        .In(classes, "javac", "-J-XX:TieredStopAtLevel=1", "-cp", ClassPath, "-d", classes, Path.Combine(Sources, $"{program}.java"))
        .RunAsync(cancel);

    /// <summary>Builds a library for <c>LD_PRELOAD</c> that resolves the names under <c>.test</c>, and returns its path.</summary>
    public async Task<string> CompileResolverAsync(CancellationToken cancel)
    {
        Assert.SkipWhen(Commands.Find("gcc") is null, "Needs gcc, which builds the resolver for wildcard names");
        var library = Path.Combine(classes, "test-names.so");
        var source = Path.Combine(Sources, "test-names.c");
        await Commands.In(classes, "gcc", "-shared", "-fPIC", "-o", library, source, "-ldl").RunAsync(cancel);
        return library;
    }

    /// <summary>The page's configuration for the gateway, with the lines that the reference gives for a private CA.</summary>
    public string GatewayConfig(KafkaClientKind client, JsonElement gateway) => client switch
    {
        KafkaClientKind.Java => $"{gateway.GetProperty("java")}\nssl.truststore.type=PEM\nssl.truststore.location={certificateFile}",
        KafkaClientKind.Librdkafka => $"{gateway.GetProperty("librdkafka")}\nssl.ca.location={certificateFile}",
        _ => gateway.GetProperty("kafkaJs").GetString()!,
    };

    /// <summary>Runs <c>kafkaquiz connect</c> on free ports, with the connection details of a lab's page.</summary>
    public RunningProgram StartTunnel(string folder, JsonElement details)
    {
        var url = details.GetProperty("tunnelUrl").GetString()!;
        var connect = network.Command(folder, "dotnet", Repository.CliDll, "connect", url, "--port", "0", "--lang", "ko");
        connect.Environment["KAFKAQUIZ_LAB_PASSWORD"] = details.GetProperty("password").GetString();
        return new RunningProgram(connect);
    }

    /// <summary>For a tunnel or a local broker.</summary>
    public static string PlainConfig(KafkaClientKind client, string servers) =>
        client == KafkaClientKind.KafkaJs ? $"const kafka = new Kafka({{ brokers: ['{servers}'] }});" : $"bootstrap.servers={servers}";

    /// <summary>Writes the configuration into <paramref name="folder"/>, and returns the command that uses it.</summary>
    public ProcessStartInfo Prepare(KafkaClientKind client, string folder, string config)
    {
        File.WriteAllText(Path.Combine(folder, client == KafkaClientKind.KafkaJs ? "client.js" : "client.properties"), config + "\n");
        if (client == KafkaClientKind.Java)
            return network.Command(folder, "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", ClassPath, program);
        if (client == KafkaClientKind.Librdkafka) return network.Command(folder, Python, Script("py"));

        var node = network.Command(folder, "node", Script("js"));
        node.Environment["NODE_PATH"] = NodeModules;
        node.Environment["NODE_EXTRA_CA_CERTS"] = certificateFile;
        node.Environment["KAFKAJS_NO_PARTITIONER_WARNING"] = "1";
        return node;
    }

    private string Script(string extension) => Directory.GetFiles(Sources, $"*.{extension}")
        .Single(file => Path.GetFileNameWithoutExtension(file).Equals(program, StringComparison.OrdinalIgnoreCase));
}
