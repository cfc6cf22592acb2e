namespace KafkaQuiz.Web.Host;

/// <summary>
/// Counts the signs of an outage that this node sees: a probe of the database that fails or is overdue, and other nodes that stop. If two
/// readings differ, clients may have been kept out between them.
/// </summary>
internal sealed class OutageCounter(TimeProvider time)
{
    /// <summary>Less than the shortest timeout that a programming lab requires of a program.</summary>
    public static readonly TimeSpan MaxProbeGap = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private long _count;

    /// <summary>By the wall clock, which also advances while the machine is suspended.</summary>
    private DateTimeOffset _probedAt = time.GetUtcNow();

    /// <summary>An overdue probe counts at once: after the process was frozen, other timers may fire before the probe's.</summary>
    public long Read()
    {
        lock (_gate)
        {
            CountOverdueProbe();
            return _count;
        }
    }

    public void ReportOutage()
    {
        lock (_gate) _count++;
    }

    public void ReportHealthy()
    {
        lock (_gate)
        {
            CountOverdueProbe();
            _probedAt = time.GetUtcNow();
        }
    }

    private void CountOverdueProbe()
    {
        if (time.GetUtcNow() - _probedAt > MaxProbeGap) _count++;
    }
}
