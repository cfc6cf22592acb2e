using KafkaQuiz.Practice.Sleep;

namespace KafkaQuiz.Practice.Applications;

/// <summary>What all simulated applications share: settings, a number of instances and a log. Only on the loop.</summary>
internal abstract class Application(Simulation simulation, ApplicationPlan plan)
{
    private IReadOnlyList<string> _ignoredSettings = [];
    private string? _error;

    public Simulation Simulation { get; } = simulation;

    public ApplicationPlan Plan { get; } = plan;

    public string Name => Plan.Name;

    public ApplicationLog Log { get; } = new(simulation);

    public Traffic Traffic { get; set; } = plan.Traffic;

    public string SettingsText { get; private set; } = "";

    public int Instances { get; private set; }

    /// <summary>Its <c>app.release</c>, which only appears in the log.</summary>
    public string Release { get; private set; } = "";

    /// <summary>The logger of the application's own code, as opposed to Kafka's client.</summary>
    public string Logger { get; } = $"com.example.{plan.Name.Replace("-", "", StringComparison.Ordinal)}.App";

    /// <summary>The instances that run; none if the settings are invalid.</summary>
    protected int RunningInstances => _error is null ? Instances : 0;

    public void Deploy(string settings, int instances)
    {
        SetRunning(0);
        SettingsText = settings;
        Instances = instances;
        Configure();
        if (_error is not null)
            Log.Write("ERROR", "Application failed to start", Logger, $"org.apache.kafka.common.config.ConfigException: {_error}");
        else if (instances > 0)
            Log.Write("INFO", $"Starting {Name} {Release} with {instances} instance(s)", Logger);
        SetRunning(RunningInstances);
    }

    public void Scale(int instances)
    {
        Log.Write("INFO", $"Scaling {Name} from {Instances} to {instances} instance(s)", Logger);
        Instances = instances;
        SetRunning(RunningInstances);
    }

    public ApplicationState GetState() => new(Name, Plan.Role, Instances, SettingsText, _error)
    {
        IgnoredSettings = _ignoredSettings,
        IsReleaseChanged = Simulation.Health.Baseline is { } baseline && baseline.Releases[Name] != Release,
    };

    /// <summary>The client id of an instance. It looks like the name of a pod, and survives restarts.</summary>
    public string InstanceName(int index)
    {
        const string Letters = "bcdfghjklmnpqrstvwxz2456789";
        var hash = SeededHash.Compute(Simulation.Plan.Seed, JavaHash.Of(Name), index);
        var suffix = new char[5];
        for (var position = 0; position < suffix.Length; position++)
        {
            suffix[position] = Letters[hash % Letters.Length];
            hash /= Letters.Length;
        }

        return $"{Name}-{new string(suffix)}";
    }

    public virtual void Exchange(SleepArchive archive)
    {
        SettingsText = archive.Text(SettingsText);
        Instances = archive.Int(Instances);
        Traffic = Simulation.ExchangeJson(archive, Traffic);
        Log.Exchange(archive);
        if (!archive.IsWaking)
            return;
        Configure();
        SetRunning(RunningInstances);
    }

    /// <summary>Does one tick of work.</summary>
    public abstract void Run();

    /// <exception cref="InvalidSettingException">A value is missing or not allowed.</exception>
    protected abstract void ReadSettings(ApplicationSettings settings);

    /// <summary>Starts or gracefully stops instances until so many run.</summary>
    protected abstract void SetRunning(int instances);

    private void Configure()
    {
        try
        {
            var settings = new ApplicationSettings(SettingsText);
            Release = settings.Text("app.release", "1.0.0");
            ReadSettings(settings);
            _ignoredSettings = settings.UnreadKeys;
            _error = null;
        }
        catch (InvalidSettingException error)
        {
            _ignoredSettings = [];
            _error = error.Message;
        }
    }
}
