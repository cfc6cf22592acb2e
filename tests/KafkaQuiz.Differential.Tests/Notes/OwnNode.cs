using System.Net;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>A single node in the JVM of the tools that is never fenced, and that checks retention and compaction all the time.</summary>
internal sealed class OwnNode : IDifferentialCluster
{
    private static readonly string[] Base =
    [
        .. ToolSteps.PatientNode, "broker.heartbeat.interval.ms=500", "offsets.topic.replication.factor=1",
        "offsets.topic.num.partitions=1", $"offsets.commit.timeout.ms={Patience.Milliseconds}", "group.initial.rebalance.delay.ms=0",
        "log.initial.task.delay.ms=0", "log.retention.check.interval.ms=100", "log.cleaner.backoff.ms=100",
    ];

    private readonly KafkaTools _tools;
    private readonly string _file = $"own-node-{Guid.NewGuid():N}.properties";
    private bool _isRunning;

    public OwnNode(KafkaTools tools)
    {
        _tools = tools;
        Files = new(tools.Folder);
        Conversation = new(this, new Symbols(new Dictionary<string, string>()), "note");
    }

    public SingleNode Files { get; }

    public Conversation Conversation { get; }

    public string Name => "kafka";

    public string BootstrapServers => Files.Servers;

    /// <summary>Steps that ask each of three brokers ask this one every time.</summary>
    public IPEndPoint Address(int broker) => IPEndPoint.Parse(Files.Servers);

    /// <summary>Starts it with further lines in its file, after a clean shutdown if it runs.</summary>
    public async Task StartAsync(params string[] settings)
    {
        await StopAsync(1);
        Files.Write(_file, [.. Base, .. settings]);
        await _tools.SucceedAsync(
            ["kafka-storage", "format", "--standalone", "--ignore-formatted", "-t", ToolSteps.ClusterId, "-c", _file]);
        await StartAsync(1);
    }

    public async Task StartAsync(int broker)
    {
        await _tools.StartAsync(_file, ["kafka-server-start", _file]);
        _isRunning = true;
        await Conversation.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers.Count > 0);
    }

    public async Task StopAsync(int broker)
    {
        if (_isRunning)
            await _tools.EndAsync(_file);
        _isRunning = false;
    }

    /// <summary>The command line of a tool that connects to this node.</summary>
    public string[] Tool(string name, params string[] arguments) => [name, "--bootstrap-server", Files.Servers, .. arguments];

    public Task KillAsync(int broker) => throw new NotSupportedException("The node shares a process.");

    public Task HangAsync(int broker) => throw new NotSupportedException("The node shares a process.");

    public Task PassAsync(TimeSpan span) => Task.Delay(span);

    public void AssertSound()
    {
    }

    public async ValueTask DisposeAsync()
    {
        await Conversation.DisposeAsync();
        await StopAsync(1);
    }
}
