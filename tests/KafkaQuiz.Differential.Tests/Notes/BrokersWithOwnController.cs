using System.Text.Json;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Recording;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>
/// Brokers 1 to 3 and a separate controller, for one test. They run in the JVM of the tools, where they start in a few seconds. No session
/// expires and no follower counts as lagging within a test, so leaders and ISRs change only when a broker announces its shutdown, however
/// busy the machine is.
/// </summary>
internal sealed class BrokersWithOwnController(KafkaTools tools) : IDifferentialCluster
{
    public const int Controller = 4;

    /// <summary>A broker that does not run until <see cref="StartEmptyAsync"/>.</summary>
    public const int Spare = 5;

    private readonly List<SingleNode> _nodes = SingleNode.Several(tools.Folder, Spare);
    private readonly List<int> _running = [];
    private readonly HashSet<int> _stoppedInSession = [];
    private readonly string _name = $"own-controller-{Guid.NewGuid():N}";
    private string[] _settings = [];

    public string Name => "kafka";

    public string BootstrapServers => string.Join(',', _nodes.Take(3).Select(node => node.Servers));

    /// <summary>The lines that tell a node where the controller is.</summary>
    public string[] Quorum =>
        ["controller.quorum.bootstrap.servers=", $"controller.quorum.voters={Controller}@{_nodes[Controller - 1].Controller}"];

    /// <summary>Further lines for the file of a broker, given its id and its client address. The controller does not get them.</summary>
    public Func<int, string, string[]> SettingsOfBroker { get; init; } = (_, _) => [];

    /// <param name="settings">Further lines for every node's file.</param>
    public async Task<Conversation> StartAllAsync(params string[] settings)
    {
        _settings = settings;
        foreach (int id in new[] { Controller, 1, 2, 3 })
            await StartEmptyAsync(id);

        var conversation = new Conversation(this, new Symbols(new Dictionary<string, string>()), "note");
        await conversation.WaitUntilWholeAsync();
        return conversation;
    }

    /// <summary>Starts a node with a newly formatted data folder.</summary>
    public async Task StartEmptyAsync(int id)
    {
        var node = _nodes[id - 1];
        if (Directory.Exists(node.Data))
            Directory.Delete(node.Data, recursive: true);
        string[] role = id == Controller
            ? ["process.roles=controller", $"listeners=CONTROLLER://{node.Controller}"]
            : ["process.roles=broker", $"listeners=PLAINTEXT://{node.Servers}", .. SettingsOfBroker(id, node.Servers)];
        node.Write(
            FileOf(id),
            [
                .. role, $"node.id={id}", .. Quorum,
                "replica.lag.time.max.ms=3600000", "broker.heartbeat.interval.ms=500", "auto.leader.rebalance.enable=false",
                .. ToolSteps.PatientNode, .. _settings,
            ]);
        await tools.SucceedAsync(["kafka-storage", "format", "-t", ToolSteps.ClusterId, "-c", FileOf(id)]);
        await StartAsync(id);
    }

    /// <summary>Restarts the controller with a further line in its file.</summary>
    public async Task RestartControllerAsync(string setting)
    {
        await StopAsync(Controller);
        await File.AppendAllTextAsync(Path.Combine(tools.Folder, FileOf(Controller)), "\n" + setting);
        await StartAsync(Controller);
    }

    public string DataOf(int id) => _nodes[id - 1].Data;

    /// <summary>The command line of a tool that connects to the brokers that run.</summary>
    public string[] Tool(string name, params string[] arguments)
    {
        var servers = _running.Where(id => id != Controller).Select(id => _nodes[id - 1].Servers);
        return [name, "--bootstrap-server", string.Join(',', servers), .. arguments];
    }

    /// <summary>The command line that elects a leader for partition 0.</summary>
    public string[] Election(string type, string topic) =>
        Tool("kafka-leader-election", "--election-type", type, "--topic", topic, "--partition", "0");

    /// <summary>Gives partition 0 these replicas.</summary>
    public async Task ReassignAsync(string topic, params int[] replicas)
    {
        string file = Path.Combine(tools.Folder, "reassignment.json");
        var plan = new { version = 1, partitions = new[] { new { topic, partition = 0, replicas } } };
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(plan));
        await tools.SucceedAsync(Tool("kafka-reassign-partitions", "--reassignment-json-file", file, "--execute"));
    }

    public async Task StartAsync(int broker)
    {
        // A broker cannot register again while its old session lasts. A controller that starts has no sessions of fenced brokers.
        if (_stoppedInSession.Contains(broker))
        {
            await StopAsync(Controller);
            await StartAsync(Controller);
        }

        await tools.StartAsync(FileOf(broker), ["kafka-server-start", FileOf(broker)]);
        _running.Add(broker);
    }

    public async Task StopAsync(int broker)
    {
        _running.Remove(broker);
        if (broker == Controller)
            _stoppedInSession.Clear();
        else
            _stoppedInSession.Add(broker);
        var run = await tools.EndAsync(FileOf(broker));
        TestContext.Current.TestOutputHelper?.WriteLine($"Node {broker} logged:\n{run.Errors}");
    }

    public Task KillAsync(int broker) => throw new NotSupportedException("The nodes share a process.");

    public Task HangAsync(int broker) => throw new NotSupportedException("The nodes share a process.");

    public Task PassAsync(TimeSpan span) => Task.Delay(span);

    public void AssertSound()
    {
    }

    /// <summary>Stops the controller last, since a broker needs it for a controlled shutdown.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (int id in _running.OrderBy(id => id == Controller).ToList())
            await StopAsync(id);
    }

    private string FileOf(int id) => $"{_name}-{id}.properties";
}
