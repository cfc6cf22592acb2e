using System.Diagnostics;
using KafkaQuiz.Basics;
using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>
/// What the notes say about the official image. Its start script leaves settings and formatting to <c>KafkaDockerWrapper setup</c>,
/// which is in Kafka's jars and needs no Docker.
/// </summary>
[Collection(nameof(OwnNodes))]
public sealed class ImageClaimTests
{
    private const string ClusterId = "4L6g3nShT-eMCtK--X86sw";
    private const string Settings = "server.properties";

    private readonly string _folder;
    private readonly SingleNode _node;

    public ImageClaimTests(KafkaTools tools)
    {
        _folder = Path.Combine(tools.Folder, $"image-{Guid.NewGuid():N}");
        _node = new(_folder);
        foreach (string name in new[] { "default", "mounted", "final" })
            Directory.CreateDirectory(Path.Combine(_folder, name));
        Write("default", "broker.rack=of-the-image");
        foreach (string name in new[] { "log4j2.yaml", "tools-log4j2.yaml" })
            File.Copy(Path.Combine(JavaProgram.Home, "config", name), Path.Combine(_folder, "default", name));
    }

    [NeedsKafka]
    public async Task Given_no_settings_the_image_uses_its_defaults_and_formats_its_storage_with_CLUSTER_ID()
    {
        CourseNotes.AssertSays("7.1", "If you provide nothing, the image starts with its own defaults.");
        CourseNotes.AssertSays("8.2", "`CLUSTER_ID` is an exception. Storage is formatted with it");

        await SetUpAsync().SucceedAsync();

        Assert.Equal(Read("default", Settings), Read("final", Settings));
        Assert.Equal(ClusterId, Read(_node.Data, "meta.properties")["cluster.id"]);
    }

    [NeedsKafka]
    public async Task Variables_override_a_mounted_file_which_replaces_the_defaults()
    {
        CourseNotes.AssertSays("7.1", "With both, variables override the file.");
        Write("mounted", "num.partitions=2", "message.max.bytes=5000");

        await SetUpAsync(("KAFKA_MESSAGE_MAX_BYTES", "7000")).SucceedAsync();

        var settings = Read("final", Settings);
        Assert.Equal(("2", "7000"), (settings["num.partitions"], settings["message.max.bytes"]));
        Assert.DoesNotContain("broker.rack", settings.Keys);
    }

    [NeedsKafka]
    public async Task A_single_variable_replaces_all_defaults_so_that_process_roles_is_missing()
    {
        CourseNotes.AssertSays("7.1", "you have to supply every required setting, including `process.roles`");

        var (code, printed) = await SetUpAsync(("KAFKA_NUM_PARTITIONS", "3"));

        Assert.Equal(["num.partitions"], Read("final", Settings).Keys);
        Assert.NotEqual(0, code);
        Assert.Contains("Missing required configuration \"process.roles\"", printed, StringComparison.Ordinal);
    }

    private void Write(string folder, params string[] lines) => _node.Write(Path.Combine(folder, Settings), [.. _node.OnlyVoter, .. lines]);

    private Dictionary<string, string> Read(string folder, string file) =>
        JavaProperties.Load(File.ReadAllText(Path.Combine(_folder, folder, file)));

    private Task<(int Code, string Printed)> SetUpAsync(params (string Name, string Value)[] variables)
    {
        string[] arguments = ["kafka.docker.KafkaDockerWrapper", "setup", "-D", "default", "-M", "mounted", "-F", "final"];
        string script = Path.Combine(JavaProgram.Home, "bin", "kafka-run-class.sh");
        var start = new ProcessStartInfo(script, arguments) { WorkingDirectory = _folder };

        // KAFKA_HOME would become a setting too.
        foreach (string name in start.Environment.Keys.Where(name => name.StartsWith("KAFKA_", StringComparison.Ordinal)).ToList())
            start.Environment.Remove(name);
        start.Environment["CLUSTER_ID"] = ClusterId;
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        return Shell.RunAsync(start);
    }
}
