using System.Text.Json;
using KafkaQuiz.Practice.Controller;
using KafkaQuiz.Practice.Groups;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Sleep;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>Runs the applications of a plan with one timer, which does five seconds of their work at a time. Only on the loop.</summary>
internal sealed class Simulation
{
    public const int TickMilliseconds = 5_000;
    public const int TicksPerMinute = 60_000 / TickMilliseconds;
    public const int TicksPerSample = 6;

    private const int MaxSteps = 300;
    private const int MaxStepLength = 400;

    private readonly List<Application> _applications;
    private readonly Dictionary<int, int> _usedCapacity = [];
    private readonly BrokerWatcher _brokers;
    private List<OperatorStep> _steps = [];

    public Simulation(Machine machine, SimulationPlan plan)
    {
        Machine = machine;
        Plan = plan;
        Ledger = new EventLedger(plan);
        Health = new HealthMonitor(this);
        Metrics = new MetricHistory(this);
        Changes = new ChangeRecorder(this);
        _brokers = new BrokerWatcher(this);

        // Producers come first, so that a consumer sees the records of the same tick.
        _applications = [.. plan.Applications.OrderBy(application => application.Role == ApplicationRole.Consumer).Select(Create)];
        Consumer = _applications.OfType<ConsumerApplication>().Single();
    }

    public Machine Machine { get; }

    public SimulationPlan Plan { get; }

    public EventLedger Ledger { get; }

    public HealthMonitor Health { get; }

    public MetricHistory Metrics { get; }

    public ChangeRecorder Changes { get; }

    public ConsumerApplication Consumer { get; }

    public IEnumerable<ProducerApplication> Producers => _applications.OfType<ProducerApplication>();

    public IEnumerable<TracerApplication> Tracers => _applications.OfType<TracerApplication>();

    /// <summary>The number of ticks so far: the clock of the applications.</summary>
    public int Tick { get; private set; }

    public ClusterState Cluster => Machine.Clusters[0].Current;

    public DateTimeOffset Now => Machine.Time.GetUtcNow();

    /// <summary>The plan's topic; null if it does not exist.</summary>
    public Topic? Topic => Cluster.Topics.TryGet(Plan.Topic, out var topic) ? topic : null;

    public static TimeSpan ToSpan(int ticks) => TimeSpan.FromMilliseconds((long)ticks * TickMilliseconds);

    /// <summary>Saves a machine's simulation, or restores it. Call <see cref="Resume"/> once the cluster is restored too.</summary>
    public static Simulation Exchange(SleepArchive archive, Machine machine)
    {
        var plan = ExchangeJson(archive, machine.Simulation?.Plan);
        var simulation = machine.Simulation ?? new Simulation(machine, plan);

        // The format has the time here once more, and the machine has already restored it.
        archive.Time(simulation.Now);
        simulation.Tick = archive.Int(simulation.Tick);
        simulation._steps = ExchangeJson(archive, simulation._steps);
        simulation.Ledger.Exchange(archive);
        simulation.Health.Exchange(archive);
        simulation.Metrics.Exchange(archive);
        foreach (var application in simulation._applications)
            application.Exchange(archive);
        return simulation;
    }

    public static T ExchangeJson<T>(SleepArchive archive, T? value)
        where T : class
    {
        var json = archive.Text(archive.IsWaking ? "" : JsonSerializer.Serialize(value));
        return archive.IsWaking ? JsonSerializer.Deserialize<T>(json) ?? throw new InvalidDataException("A value is missing.") : value!;
    }

    public void Start()
    {
        foreach (var application in _applications)
            application.Deploy(application.Plan.Settings, application.Plan.Instances);
        CreateOffsetsTopic();
        CommitFirstOffsets();
        Resume();
    }

    public void Resume()
    {
        Changes.CompareTopicSettings();
        Machine.Journal.Observer = Changes.Observe;
        Schedule();
    }

    public Application Find(string name) =>
        _applications.Find(application => application.Name == name) ?? throw new ArgumentException($"There is no application {name}.");

    public void Deploy(string name, string settings, int instances)
    {
        var application = Find(name);
        var changes = new List<string>();
        foreach (var (key, before, after) in ApplicationSettings.Compare(application.SettingsText, settings))
        {
            changes.Add($"{key} {before ?? "∅"} → {after ?? "∅"}");
            Changes.Record(new OperatorChange(ChangeKind.ApplicationSetting, name, key, before, after));
        }

        if (instances != application.Instances)
            changes.Add(RecordScaling(application, instances));
        if (changes.Count == 0)
            Changes.Record(new OperatorChange(ChangeKind.ApplicationRestarted, name));
        RecordStep($"{name}: {string.Join(", ", changes.Prepend("restart"))}");
        application.Deploy(settings, instances);
    }

    public void Scale(string name, int instances)
    {
        var application = Find(name);
        if (instances == application.Instances)
            return;
        RecordStep($"{name}: {RecordScaling(application, instances)}");
        application.Scale(instances);
    }

    public void RecordStep(string text)
    {
        if (Health.TicketAt is null)
            return;
        if (_steps.Count == MaxSteps)
            _steps.RemoveAt(0);
        _steps.Add(new OperatorStep(Now, text.Length <= MaxStepLength ? text : text[..MaxStepLength] + "…"));
    }

    /// <summary>How many of the wanted events a leader still accepts in this tick.</summary>
    public int TakeCapacity(int broker, int wanted)
    {
        if (Plan.BrokerCapacity == 0)
            return wanted;
        var used = _usedCapacity.GetValueOrDefault(broker);
        var granted = Math.Min(wanted, ShareOfTick(Plan.BrokerCapacity) - used);
        _usedCapacity[broker] = used + granted;
        return granted;
    }

    /// <summary>This tick's part of an amount per minute. The parts of any twelve ticks in a row add up to the amount.</summary>
    public int ShareOfTick(int perMinute) =>
        (int)((perMinute * (Tick + 1L) / TicksPerMinute) - (perMinute * (long)Tick / TicksPerMinute));

    public SimulationSnapshot GetSnapshot()
    {
        var applications = Plan.Applications.Select(application => Find(application.Name).GetState()).ToList();
        return new SimulationSnapshot(Now, Health.TicketAt, applications, Metrics.ToList(), [.. _steps]);
    }

    public IReadOnlyDictionary<string, IReadOnlyList<string>> GetLogs()
    {
        var logs = new OrderedDictionary<string, IReadOnlyList<string>>();
        foreach (var application in Plan.Applications)
            logs[application.Name + ".log"] = Find(application.Name).Log.ToList();
        foreach (var id in Cluster.Nodes.Keys)
            logs[$"server-{id}.log"] = _brokers.GetLog(id);
        return logs;
    }

    /// <returns>The change, as the list of steps shows it.</returns>
    private string RecordScaling(Application application, int instances)
    {
        Changes.Record(new(ChangeKind.ApplicationScaled, application.Name, Before: $"{application.Instances}", After: $"{instances}"));
        return $"instances {application.Instances} → {instances}";
    }

    private Application Create(ApplicationPlan plan) => plan.Role switch
    {
        ApplicationRole.Producer => new ProducerApplication(this, plan),
        ApplicationRole.Consumer => new ConsumerApplication(this, plan),
        _ => new TracerApplication(this, plan),
    };

    /// <summary>
    /// Broker 1 is the group's preferred coordinator. An incident can therefore break another broker and know that the group survives.
    /// </summary>
    private void CreateOffsetsTopic()
    {
        var brokers = Cluster.Brokers.Keys.ToList();
        var count = (int)Cluster.Configs.Number("offsets.topic.num.partitions");
        var factor = (int)Cluster.Configs.Number("offsets.topic.replication.factor");
        var first = CoordinatorPartition.Of(Consumer.Settings?.GroupId ?? "", count);
        IReadOnlyList<int> Replicas(int partition) =>
            [.. Enumerable.Range(partition - first + (count * brokers.Count), factor).Select(index => brokers[index % brokers.Count])];

        var creation = new TopicCreation(Coordinators.OffsetsTopic)
        {
            Assignments = [.. Enumerable.Range(0, count).Select(partition => (partition, Replicas(partition)))],
            Configs = new Dictionary<string, string> { ["cleanup.policy"] = "compact" },
        };
        if (creation.Check(Cluster).Code == ErrorCode.None)
            creation.Create(Cluster);
    }

    /// <summary>The service is older than its recorded history, so <c>auto.offset.reset</c> plays no part in its first start.</summary>
    private void CommitFirstOffsets()
    {
        if (Consumer.Settings is not { } settings || Topic is not { } topic)
            return;
        var group = Cluster.Groups.Classic(settings.GroupId);
        foreach (var partition in topic.Partitions)
            group.Offsets[(topic.Name, partition.Index)] = new CommittedOffset(0, -1, "", Now, topic.Id);
    }

    private void Schedule()
    {
        if (!Health.HasEnded)
            Machine.Timers.After(ToSpan(1), Run);
    }

    private void Run()
    {
        if (Machine.IsAsleep)
        {
            // Saving may still fail, and the machine then goes on.
            Schedule();
            return;
        }

        Tick++;
        Schedule();
        _usedCapacity.Clear();
        Health.CheckSafeguards();
        foreach (var application in _applications)
            application.Run();
        _brokers.CheckDisks();
        if (Tick % TicksPerSample == 0)
        {
            _brokers.WriteLogs();
            Health.Assess();
            Metrics.Record(_brokers.FullestDiskPercent());
        }

        Machine.Changes.Note();
    }
}
