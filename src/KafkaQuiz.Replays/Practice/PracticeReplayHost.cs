using KafkaQuiz.Basics;
using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Replays.Probes;
using KafkaQuiz.Replays.Programs;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Replays.Practice;

/// <summary>Practice clusters for replays: a fresh one an attempt, virtual time, the console in process.</summary>
public sealed class PracticeReplayHost : IReplayHost
{
    private const int ParallelAttempts = 8;

    public string Name => "practice";

    /// <summary>A replay on practice clusters that runs eight attempts at a time. It raises the minimum size of the process's thread pool.</summary>
    public static LabReplay CreateParallelReplay()
    {
        // librdkafka's clients block pool threads, and the pool grows too slowly to keep the clusters' timers on time meanwhile.
        ThreadPool.GetMinThreads(out var workers, out var completionPorts);
        ThreadPool.SetMinThreads(Math.Max(workers, 3 * ParallelAttempts), completionPorts);
        return new LabReplay(new PracticeReplayHost()) { MaxParallelAttempts = ParallelAttempts };
    }

    public string? WhyNot(Lab lab) => null;

    public async Task<IReplayCluster> OpenAsync(Lab lab, CancellationToken cancel) =>
        new PracticeReplayCluster(await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab.Definition.Cluster), cancel), lab);
}

/// <summary>One attempt at a workbench.</summary>
internal sealed class PracticeReplayCluster(LabEnvironment bench, Lab lab) : IReplayCluster
{
    private ConsoleSteps Commands => field ??= new(bench, SeparateConsole ?? bench.Terminal.Session);

    /// <summary>Where console steps run, if not in the workbench's own terminal. It is disposed of with the cluster.</summary>
    public ConsoleSession? SeparateConsole { get; init; }

    public EvidenceTimeouts Timeouts { get; init; } = EvidenceTimeouts.Default;

    public TimeProvider Time => bench.Time;

    public IncidentBench? Incident => bench.Incident;

    public GradingTriggers CreateTriggers(GradingTriggers.Snapshot takeSnapshot) =>
        new(bench, SeparateConsole ?? bench.Terminal.Session, takeSnapshot);

    public Task<string?> ServersAsync(CancellationToken cancel) => bench.ServersAsync(lab.Servers).WaitAsync(cancel);

    public Task<HostPort?> WhereAsync(HostPort advertised) => bench.WhereAsync(advertised);

    public Func<Func<JournalEvent, bool>, Task<(long Position, IReadOnlyList<JournalEvent> Events)>> Journal => bench.JournalAsync;

    public PracticeAccess Access => bench.GraderAccess;

    public Func<Task<long>> Change => bench.ChangeAsync;

    public Func<Task<Labs.Programs.ProgramRun>> Program => bench.ProgramRuns.ReadAsync;

    public Task<SetupResult> SetUpAsync(Lab lab, ClusterTarget target, EgressPolicy policy, CancellationToken cancel) =>
        PracticeSetup.RunAsync(lab, bench, target, policy, cancel);

    public async Task RunProgramAsync(RunProgram step, CancellationToken cancel) =>
        await ProgramSteps.RunAsync(bench.ProgramRuns, lab, (await ServersAsync(cancel))!, step, cancel);

    public async Task<IReadOnlyList<int>> BrokersAsync(CancellationToken cancel) =>
        await bench.ClusterAsync() is { } cluster ? [.. (await cluster.LookAsync()).Nodes.Where(node => node.Roles.HasFlag(KafkaQuiz.Practice.Nodes.NodeRoles.Broker)).Select(node => node.Id)] : [];

    public async Task ActAsync(BrokerAction action, int broker, TimeSpan delay, CancellationToken cancel)
    {
        await bench.ActAsync(action, broker, delay).WaitAsync(cancel);
        // The step ends when the broker is in sync, and polling through its catch-up time would be slow.
        if (action == BrokerAction.Start && lab.Definition.Cluster.CatchUpTime > TimeSpan.Zero)
            await bench.Machine.AdvanceAsync(lab.Definition.Cluster.CatchUpTime).WaitAsync(cancel);
    }

    public Task PassAsync(TimeSpan span, TimeSpan longest, CancellationToken cancel) => bench.Machine.AdvanceAsync(span).WaitAsync(cancel);

    public Task WriteFileAsync(string path, string text, CancellationToken cancel)
    {
        bench.Terminal.Session.Files.Write(path, text);
        return Task.CompletedTask;
    }

    public Task RunAsync(ConsoleStep step, CancellationToken cancel)
    {
        // All of them: any one may be down.
        string servers = string.Join(',', LabEnvironment.AddressesOf(lab));
        return Commands.RunAsync(step, ConsoleCommand.WithServers(step.Run, servers), cancel);
    }

    public Task InterruptAsync(int number, CancellationToken cancel) => Commands.InterruptAsync(number, cancel);

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Commands.DisposeAsync();
            if (SeparateConsole is not null) await SeparateConsole.DisposeAsync();
        }
        finally
        {
            await bench.DisposeAsync();
        }
    }
}
