using KafkaQuiz.Practice.Sleep;

namespace KafkaQuiz.Practice.Applications;

/// <summary>
/// The instances of the consumer. Like an orchestrator, it restarts those that crash and starts batch jobs. Only on the loop.
/// </summary>
internal sealed class ConsumerApplication(Simulation simulation, ApplicationPlan plan) : Application(simulation, plan)
{
    private const int RestartDelayTicks = Simulation.TicksPerMinute;

    private readonly List<Slot> _slots = [];
    private int _processedThisMinute;
    private int _nextRunTick;

    public ConsumerSettings? Settings { get; private set; }

    /// <summary>The client ids of the members that have no partition.</summary>
    public IEnumerable<string> IdleClients =>
        _slots.Select(slot => slot.Instance).OfType<ConsumerInstance>().Where(instance => instance.IsIdle).Select(instance => instance.Id);

    private int ScheduleTicks => Settings!.ScheduleMinutes * Simulation.TicksPerMinute;

    public override void Run()
    {
        if (_slots.Count == 0)
            return;
        var isRunDue = ScheduleTicks > 0 && Simulation.Tick >= _nextRunTick;
        if (isRunDue)
            _nextRunTick = Simulation.Tick + ScheduleTicks;

        // Real instances race each other. In a fixed order, they could read a customer's scattered events in order at every tick.
        var isReversed = Simulation.Plan.IsOrdered && Simulation.Tick % 2 == 1;
        for (var turn = 0; turn < _slots.Count; turn++)
        {
            var index = isReversed ? _slots.Count - 1 - turn : turn;
            var slot = _slots[index];
            if (slot.Instance is null && (isRunDue || Simulation.Tick >= slot.StartTick))
                slot.Instance = new ConsumerInstance(this, InstanceName(index));
            RunInstance(slot);
        }

        if (Simulation.Tick % Simulation.TicksPerMinute == 0)
            LogProgress();
    }

    public void CountProcessed()
    {
        _processedThisMinute++;
        Simulation.Metrics.CountProcessed();
    }

    public override void Exchange(SleepArchive archive)
    {
        base.Exchange(archive);
        _nextRunTick = archive.Int(_nextRunTick);

        // Members are not saved with their group, so an instance that was running starts again.
        foreach (var slot in _slots)
        {
            var startTick = archive.Int(slot.Instance is null ? slot.StartTick : 0);
            if (archive.IsWaking)
                slot.StartTick = startTick;
        }
    }

    protected override void ReadSettings(ApplicationSettings settings) => Settings = new ConsumerSettings(settings);

    protected override void SetRunning(int instances)
    {
        if (_slots.Count == 0)
            _nextRunTick = 0;
        while (_slots.Count > instances)
        {
            _slots[^1].Instance?.Close();
            _slots.RemoveAt(_slots.Count - 1);
        }

        while (_slots.Count < instances)
            _slots.Add(new Slot());
    }

    private void RunInstance(Slot slot)
    {
        if (slot.Instance is not { } instance)
            return;
        instance.Run();
        if (instance.HasCrashed)
        {
            slot.Instance = null;
            slot.StartTick = Simulation.Tick + RestartDelayTicks;
        }
        else if (ScheduleTicks > 0 && instance.HasCaughtUp)
        {
            instance.Close();
            slot.Instance = null;
            slot.StartTick = int.MaxValue;
            var minutes = Math.Ceiling(Simulation.ToSpan(_nextRunTick - Simulation.Tick).TotalMinutes);
            Log.Write("INFO", $"{instance.Id} has reached the end and exits; the next run starts in {minutes} minutes", Logger);
        }
    }

    private void LogProgress()
    {
        if (_processedThisMinute == 0 && ScheduleTicks > 0)
            return;
        var time = _processedThisMinute == 0 ? "" : $", {Plan.ProcessingMilliseconds} ms per record";
        Log.Write("INFO", $"Processed {_processedThisMinute} records in the last minute{time}", Logger);
        _processedThisMinute = 0;
    }

    private sealed class Slot
    {
        public ConsumerInstance? Instance { get; set; }

        public int StartTick { get; set; }
    }
}
