using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Practice.Applications;

/// <summary>
/// Simulated producers and a consumer group that use a machine's first cluster, in its virtual time. Their records, members and
/// commits are real, so every tool sees them. They are saved with the machine, whose clock then stands still while it sleeps.
/// Safe for concurrent use.
/// </summary>
public sealed class PracticeSimulation
{
    /// <summary>The largest number of instances of one application.</summary>
    public const int MaxInstances = 12;

    /// <summary>The longest properties file, in characters.</summary>
    public const int MaxSettingsLength = 4_000;

    private readonly Machine _machine;
    private readonly Simulation _simulation;

    internal PracticeSimulation(Machine machine, Simulation simulation)
    {
        _machine = machine;
        _simulation = simulation;
    }

    /// <summary>How long the applications run after the ticket. It bounds their memory and the cost of advancing time.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromHours(6);

    /// <summary>Grows whenever <see cref="SimulationSnapshot.Samples"/> does.</summary>
    public int SampleCount => _simulation.Metrics.Count;

    /// <summary>Starts the applications on a machine whose cluster is running.</summary>
    /// <exception cref="InvalidOperationException">The machine already has applications.</exception>
    public static Task<PracticeSimulation> StartAsync(PracticeMachine machine, SimulationPlan plan)
    {
        var inner = machine.Machine;
        return inner.Loop.RunAsync(() =>
        {
            if (inner.Simulation is not null)
                throw new InvalidOperationException("The machine already runs a simulation.");
            var simulation = new Simulation(inner, plan);
            simulation.Start();
            inner.Simulation = simulation;
            return ValueTask.FromResult(new PracticeSimulation(inner, simulation));
        });
    }

    /// <summary>The applications of a machine; null if it has none.</summary>
    public static PracticeSimulation? Find(PracticeMachine machine) =>
        machine.Machine.Simulation is { } simulation ? new PracticeSimulation(machine.Machine, simulation) : null;

    /// <summary>Takes the current state as the one against which recovery and damage are measured.</summary>
    public Task OpenTicketAsync() => ChangeAsync(_simulation.Health.OpenTicket);

    public Task<SimulationStatus> GetStatusAsync() => ReadAsync(() => _simulation.Health.GetStatus());

    public Task<SimulationSnapshot> GetSnapshotAsync() => ReadAsync(_simulation.GetSnapshot);

    /// <summary>The logs of the applications and the brokers, by file name.</summary>
    public Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> GetLogsAsync() => ReadAsync(_simulation.GetLogs);

    /// <summary>Restarts an application with new settings. If they are invalid, it stays down and its log says why.</summary>
    /// <exception cref="ArgumentException">There is no such application, or a limit is exceeded.</exception>
    public Task DeployAsync(string application, string settings, int instances)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(settings.Length, MaxSettingsLength);
        CheckInstances(instances);
        return ChangeAsync(() => _simulation.Deploy(application, settings, instances));
    }

    /// <summary>Starts or stops instances, and leaves the others running.</summary>
    /// <exception cref="ArgumentException">There is no such application, or a limit is exceeded.</exception>
    public Task ScaleAsync(string application, int instances)
    {
        CheckInstances(instances);
        return ChangeAsync(() => _simulation.Scale(application, instances));
    }

    /// <summary>Changes what a producer has to publish.</summary>
    public Task SetTrafficAsync(string producer, Traffic traffic) => ChangeAsync(() => _simulation.Find(producer).Traffic = traffic);

    /// <summary>Makes a producer append one malformed record to its next batch.</summary>
    public Task SendPoisonAsync(string producer) => ChangeAsync(() => ((ProducerApplication)_simulation.Find(producer)).SendPoison());

    /// <summary>Adds an entry to <see cref="SimulationSnapshot.Steps"/>, unless the ticket is not open yet.</summary>
    public Task RecordStepAsync(string text) => ChangeAsync(() => _simulation.RecordStep(text));

    private static void CheckInstances(int instances)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(instances);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(instances, MaxInstances);
    }

    private Task<T> ReadAsync<T>(Func<T> read) => _machine.Loop.RunAsync(() => ValueTask.FromResult(read()));

    private Task ChangeAsync(Action change) => _machine.Loop.RunAsync(() =>
    {
        ObjectDisposedException.ThrowIf(_machine.IsAsleep, this);
        change();
        _machine.Changes.Note();
    });
}
