using KafkaQuiz.Basics;
using KafkaQuiz.Console;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Console.Machine;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Sleep;
using KafkaQuiz.Workbench.Incidents;
using KafkaQuiz.Workbench.Saving;
using KafkaQuiz.Workbench.Security;

namespace KafkaQuiz.Workbench;

/// <summary>
/// What one learner works at: a practice machine with its clusters, and a terminal on it whose tools reach that machine and nothing else. Safe for
/// concurrent use. What it holds is in memory, see <see cref="LabEnvironmentOptions.MemoryLimit"/>, until it is saved or put to sleep.
/// </summary>
public sealed class LabEnvironment : IAsyncDisposable
{
    /// <summary>What may be done to a broker, as people, forms and the API name it.</summary>
    public static IReadOnlyDictionary<string, BrokerAction> Actions { get; } = new Dictionary<string, BrokerAction>(StringComparer.Ordinal)
    {
        ["start"] = BrokerAction.Start,
        ["stop"] = BrokerAction.Stop,
        ["kill"] = BrokerAction.Kill,
        ["hang"] = BrokerAction.Hang,
        ["slow"] = BrokerAction.Slow,
        ["cut-off"] = BrokerAction.CutOff,
        ["heal"] = BrokerAction.Heal,
    };

    /// <summary>host:port of the brokers of a lab's cluster, as the terminal and the learner's commands name them: those of the lab, where the learner starts them.</summary>
    public static IReadOnlyList<string> AddressesOf(Lab lab) =>
        lab.Servers.Count > 0 ? lab.Servers : NodeProperties.Servers(LabEnvironmentOptions.For(lab.Definition.Cluster).Brokers);

    private static readonly TimeSpan UsualSlowness = TimeSpan.FromMilliseconds(500);

    /// <summary>A machine that woke counts its changes from 0 again: numbers of before must not come back.</summary>
    private readonly long _born = TimeProvider.System.GetTimestamp();

    private readonly SaveEncryption? _encryption;

    private LabEnvironment(
        PracticeMachine machine, Func<ConsoleSession, ConsoleTerminal> terminal, LabEnvironmentOptions options, TerminalMemory? second = null)
    {
        Machine = machine;
        GraderAccess = new PracticeAccess(machine.Machine.GraderKey.Text, users => LabUsers.ReadAsync(this, users));
        _encryption = options.Encryption;
        ProgramRuns = new Programs.ProgramRuns(this, options.CountOutages);
        var adapter = new MachineOfConsole(machine) { OnBroker = LogBroker };
        Terminal = terminal(new ConsoleSession(ConsoleCluster.On(adapter))
        {
            Machine = adapter,
            Language = options.Language,
            Time = machine.Time,
            Budget = options.Budget ?? new(),
        });
        Terminals = [Terminal, new ConsoleTerminal(Terminal.Session.CreateSibling(), second ?? new TerminalMemory())];
        machine.Machine.FindPlainUsers = () => JaasFiles.ReadPlainUsers(Terminal.Session.Files);
        if (PracticeSimulation.Find(machine) is { } simulation) Incident = new IncidentBench(this, simulation);
    }

    /// <summary>The computer that servers run on.</summary>
    public PracticeMachine Machine { get; }

    /// <summary>A grader's <see cref="ClusterTarget.Access"/>. The terminals do not have it.</summary>
    public PracticeAccess GraderAccess { get; }

    /// <summary>Its simulated applications; null unless the lab is an incident.</summary>
    public IncidentBench? Incident { get; internal set; }

    /// <summary>The runs of a programming lab.</summary>
    public Programs.ProgramRuns ProgramRuns { get; }

    /// <summary>The learner's first terminal.</summary>
    public ConsoleTerminal Terminal { get; }

    /// <summary><see cref="Terminal"/> and a second one with the same files, so that a producer and a consumer can run together.</summary>
    public IReadOnlyList<ConsoleTerminal> Terminals { get; }

    /// <summary>Its clock: the wall clock plus what it was advanced by.</summary>
    public TimeProvider Time => Machine.Time;

    /// <summary>What the user has done; null unless a lab is being recorded. It is saved with the terminals.</summary>
    internal ActionLog? Log { get; private set; }

    /// <summary>Begins or continues the <see cref="Log"/>.</summary>
    internal void StartLog(IReadOnlyList<UserAction> earlier)
    {
        var log = Log = new ActionLog(earlier);
        foreach (var (index, terminal) in Terminals.Index())
            terminal.Session.Recorder = action => log.Add(action with { Terminal = index });
    }

    /// <summary>Makes one; its nodes, if any, serve when this returns.</summary>
    public static async Task<LabEnvironment> StartAsync(LabEnvironmentOptions options, CancellationToken cancel = default)
    {
        var nodes = options.Machine ? [] : NodeProperties.Of(options);
        var bench = new LabEnvironment(new PracticeMachine(MachineOptions(options)), session => Fresh(session, options), options);
        try
        {
            var id = bench.Machine.NewClusterId();
            foreach (var properties in nodes)
            {
                var formatted = await bench.Machine.FormatAsync(properties, new StorageFormat(id) { ReleaseVersion = options.Release });
                if (formatted.ExitCode != 0) throw new InvalidOperationException(formatted.Output);
            }
            // A voter alone waits for the others: they start together.
            var servers = await Task.WhenAll(nodes.Select(bench.Machine.StartAsync)).WaitAsync(cancel);
            if (servers.FirstOrDefault(server => server.ExitCode is not null) is { } ended) throw new InvalidOperationException(string.Join('\n', ended.Log));
            return bench;
        }
        catch
        {
            await bench.DisposeAsync();
            throw;
        }
    }

    /// <summary>Saves it as it is; it goes on. Files of before are replaced one by one, each when the new one is whole.</summary>
    /// <param name="path">The machine's file; the terminal's is beside it, named path.terminal. Only their owner may read them.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">They cannot be written.</exception>
    public async Task SaveAsync(string path, CancellationToken cancel = default)
    {
        await TerminalFile.WriteAsync(TerminalFile.Of(path), GetTerminalMemory(), _encryption, cancel);
        await SaveMachineAsync(path, cancel);
    }

    /// <summary>Saves the machine without the terminals, for <see cref="WithMachineAsync"/>.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    internal Task SaveMachineAsync(string path, CancellationToken cancel) => MachineFile.SaveAsync(Machine, path, _encryption, cancel);

    /// <summary>Saves it and ends it, as if both were one moment: no client was told of anything that is not saved. It is still to be disposed of.</summary>
    /// <param name="path">As of <see cref="SaveAsync"/>.</param>
    /// <param name="cancel">Ends it; the bench goes on.</param>
    /// <exception cref="IOException">They cannot be written; the bench goes on.</exception>
    public async Task SleepAsync(string path, CancellationToken cancel = default)
    {
        await TerminalFile.WriteAsync(TerminalFile.Of(path), GetTerminalMemory(), _encryption, cancel);
        await MachineFile.SleepAsync(Machine, path, _encryption, cancel);
    }

    /// <summary>Wakes one that was saved: its servers run on at the ports they had, as far as those are free; its terminal shows what it showed. The files stay.</summary>
    /// <param name="path">As of <see cref="SaveAsync"/>.</param>
    /// <param name="options">Time, caps, language and catch-up time; the rest is as it was.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">There are no such files, they are damaged (<see cref="MachineFileException"/>) or of a newer version.</exception>
    public static async Task<LabEnvironment> WakeAsync(string path, LabEnvironmentOptions options, CancellationToken cancel = default) =>
        await WakeAsync(path, await TerminalFile.ReadAsync(TerminalFile.Of(path), options.Encryption, cancel), options, cancel);

    /// <summary>
    /// Another bench with this one's terminals and files, on a machine that was saved earlier. This one goes on, so the other's servers
    /// get new ports.
    /// </summary>
    /// <param name="path">What <see cref="PracticeMachine.SaveAsync"/> wrote.</param>
    /// <param name="options">Time, caps, language and catch-up time.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">There is no such file, or it is damaged.</exception>
    public Task<LabEnvironment> WithMachineAsync(string path, LabEnvironmentOptions options, CancellationToken cancel = default) =>
        WakeAsync(path, GetTerminalMemory(), options, cancel);

    /// <summary>Wakes a saved machine with terminals from elsewhere.</summary>
    /// <exception cref="IOException">There is no such file, or it is damaged.</exception>
    internal static async Task<LabEnvironment> WakeAsync(string path, TerminalMemory memory, LabEnvironmentOptions options, CancellationToken cancel)
    {
        var machine = await MachineFile.WakeAsync(path, MachineOptions(options), options.Encryption, cancel);
        try
        {
            var bench = new LabEnvironment(machine, session => new ConsoleTerminal(session, memory), options, memory.Second);
            if (memory.Actions is { } actions) bench.StartLog(actions);
            bench.ProgramRuns.Restore(memory.ModelRuns);
            return bench;
        }
        catch
        {
            await machine.DisposeAsync();
            throw;
        }
    }

    /// <summary>The cluster that the learner works on: the one whose servers run, the newest of several; null while no server was started.</summary>
    public async Task<PracticeCluster?> ClusterAsync()
    {
        var clusters = await Machine.ClustersAsync();
        if (clusters.Count < 2) return clusters.Count == 0 ? null : clusters[0];
        foreach (var cluster in clusters.Reverse())
        {
            if ((await cluster.LookAsync()).Nodes.Any(node => node.Process == NodeProcess.Running)) return cluster;
        }
        return clusters[^1];
    }

    /// <summary>Real addresses that a client or grader connects to now; null while there are none.</summary>
    /// <param name="named">host:port as the learner's servers are to be called; empty for the brokers of the cluster.</param>
    public async Task<string?> ServersAsync(IReadOnlyList<string> named)
    {
        var cluster = await ClusterAsync();
        if (named.Count == 0) return cluster?.BootstrapServers is { Length: > 0 } servers ? await InTouchFirstAsync(cluster, servers.Split(',')) : null;
        var real = new List<string>();
        foreach (var address in named)
        {
            if (HostPort.TryParse(address, out var typed) && await Machine.ResolveAsync(typed.Host, typed.Port) is { } found) real.Add(found);
        }
        return real.Count == 0 ? null : cluster is null ? string.Join(',', real) : await InTouchFirstAsync(cluster, real);
    }

    /// <summary>
    /// The same for who would wait in vain: null also while no server that the learner started has come up. A broker has its port before it has registered, and one
    /// that does not find its controller never does.
    /// </summary>
    /// <param name="named">As of <see cref="ServersAsync"/>.</param>
    public async Task<string?> ServingAsync(IReadOnlyList<string> named) =>
        named.Count > 0 && await ClusterAsync() is { } cluster && (await cluster.LookAsync()).Nodes.All(node => node.Process == NodeProcess.Starting)
            ? null : await ServersAsync(named);

    /// <summary>A broker that the network cuts off from the others goes on telling what it last knew: whoever asks about the cluster begins at another.</summary>
    private static async Task<string> InTouchFirstAsync(PracticeCluster cluster, IReadOnlyList<string> servers)
    {
        var cutOff = (await cluster.LookAsync()).Nodes.Where(node => node.IsCutOff).Select(node => Port(node.Address)).ToHashSet(StringComparer.Ordinal);
        return string.Join(',', servers.OrderBy(server => cutOff.Contains(Port(server))));

        static string Port(string address) => address[(address.LastIndexOf(':') + 1)..];
    }

    /// <summary>The real address of a listener on the machine; null where nothing listens. A grader's <see cref="ClusterTarget.Where"/>.</summary>
    public async Task<HostPort?> WhereAsync(HostPort advertised) =>
        await Machine.ResolveAsync(advertised.Host, advertised.Port) is { } real && HostPort.TryParse(real, out var parsed) ? parsed : null;

    /// <summary>What the machine's clusters wrote down. A grader's <see cref="ClusterTarget.Journal"/>.</summary>
    public Task<(long Position, IReadOnlyList<JournalEvent> Events)> JournalAsync(Func<JournalEvent, bool> isWanted) =>
        Machine.JournalAsync(isWanted);

    /// <summary>The number of the last change on the machine. A grader's <see cref="ClusterTarget.Change"/>.</summary>
    public async Task<long> ChangeAsync() => _born + await Machine.WaitForChangeAsync(-1, CancellationToken.None);

    /// <summary>Does something to a broker, as the buttons of a lab's page and the steps of a lab do.</summary>
    /// <param name="action">What is done.</param>
    /// <param name="broker">Node id.</param>
    /// <param name="delay">How late a slow one is. Default 500 ms.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such node.</exception>
    public async Task ActAsync(BrokerAction action, int broker, TimeSpan? delay = null)
    {
        var cluster = await ClusterAsync() ?? throw new ArgumentOutOfRangeException(nameof(broker), broker, "No server has been started yet.");
        switch (action)
        {
            case BrokerAction.Stop: await cluster.StopBrokerAsync(broker); break;
            case BrokerAction.Kill: await cluster.KillBrokerAsync(broker); break;
            case BrokerAction.Start: await StartNodeAsync(cluster, broker); break;
            case BrokerAction.Hang: await cluster.HangBrokerAsync(broker); break;
            case BrokerAction.Slow: await cluster.SlowBrokerAsync(broker, delay ?? UsualSlowness); break;
            case BrokerAction.CutOff: await cluster.CutOffBrokerAsync(broker); break;
            case BrokerAction.Heal:
                await cluster.HealBrokerAsync(broker);
                await cluster.SlowBrokerAsync(broker, TimeSpan.Zero);
                break;
            default: throw new ArgumentOutOfRangeException(nameof(action), action, null);
        }

        LogBroker(action, broker);
    }

    private void LogBroker(BrokerAction action, int broker) =>
        Log?.Add(new(UserActionKind.Broker, Actions.First(named => named.Value == action).Key, broker));

    /// <summary>Like a service manager, it reads the node's file again, so the learner's edits take effect.</summary>
    private Task StartNodeAsync(PracticeCluster cluster, int node)
    {
        var runs = Machine.Servers.Where(server => server.NodeId == node).ToList();
        var isDown = runs.Count > 0 && runs.TrueForAll(server => server.ExitCode is not null);
        var file = Terminal.Session.Files.Read($"{VirtualFiles.Home}/{NodeProperties.PathOf(node)}");
        return isDown && file is not null && NodeProperties.IsProvisioned(node, runs[0].Properties)
            ? Machine.StartAsync(file)
            : cluster.StartBrokerAsync(node);
    }

    private TerminalMemory GetTerminalMemory()
    {
        var first = Terminal.Memory with { Actions = Log?.Actions, ModelRuns = ProgramRuns.Recorded?.ToJson() };
        var second = Terminals[1];
        if (second.Transcript.End == 0 && second.Session.Variables.Count == 0) return first;
        var withoutShared = second.Memory with { Files = new Dictionary<string, string>(), Folders = [], Servers = [] };
        return first with { Second = withoutShared };
    }

    private static PracticeMachineOptions MachineOptions(LabEnvironmentOptions options) => new()
    {
        Time = options.Time,
        MemoryLimit = options.MemoryLimit,
        Shared = options.Shared,
        Seed = options.Seed,
        WorkingDirectory = VirtualFiles.Home,
        HasHistory = options.Release is not null,
        CatchUpTime = options.CatchUpTime,
        StartsEarlierBy = options.StartsEarlierBy,
    };

    /// <summary>The configuration files that a new workbench has.</summary>
    internal static void WriteInitialFiles(VirtualFiles files, LabEnvironmentOptions options)
    {
        if (options.Machine)
        {
            KafkaConfigFiles.AddTo(files);
            return;
        }

        foreach (var (index, properties) in NodeProperties.Of(options).Index()) files.Write(NodeProperties.PathOf(index + 1), properties);
    }

    private static ConsoleTerminal Fresh(ConsoleSession session, LabEnvironmentOptions options)
    {
        WriteInitialFiles(session.Files, options);
        return new ConsoleTerminal(session);
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Task.WhenAll(Terminals.Select(terminal => terminal.DisposeAsync().AsTask()));
        }
        finally
        {
            await Machine.DisposeAsync();
        }
    }
}
