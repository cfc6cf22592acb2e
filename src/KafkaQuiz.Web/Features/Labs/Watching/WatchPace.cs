using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>How long a watch waits between two snapshots.</summary>
internal static class WatchPace
{
    /// <summary>The shortest time from one snapshot to the next: a change is shown within a second.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>From a change to the snapshot that it causes, so that a command's requests are graded together and not halfway.</summary>
    public static readonly TimeSpan SettleTime = Interval / 4;

    /// <summary>For a cluster that cannot be reached, after a failure of the grader, and for an incident that no page shows.</summary>
    public static readonly TimeSpan SlowInterval = TimeSpan.FromSeconds(3);

    /// <summary>Between two snapshots of a quiet cluster that no page shows, whose evidence depends on time.</summary>
    public static readonly TimeSpan MaxRest = TimeSpan.FromSeconds(30);

    /// <summary>An idle server grades a change sooner than this. Later, the learner's next action waits for the grading.</summary>
    public static readonly TimeSpan OverdueAfter = 2 * Interval;

    /// <summary>Asking for a relay costs nothing, and its learner waits for the first tick.</summary>
    public static bool IsUnreachable(LabVerdict verdict) => verdict.Fault is { Cause: not NotGradableCause.NoRelay };

    /// <summary>The shortest time from a snapshot of a practice cluster to the next. An incident's applications never stop.</summary>
    public static TimeSpan FindInterval(LabRun run, LabVerdict verdict, bool hasPage)
    {
        if (hasPage || run.Lab.Incident is null) return Interval;
        return verdict.IsComplete || run.HasGivenUp ? MaxRest : SlowInterval;
    }

    /// <summary>How long a practice cluster whose verdict may change with time is left alone, unless it changes.</summary>
    /// <param name="run">Its session.</param>
    /// <param name="verdict">Of the last snapshot.</param>
    /// <param name="hasPage">Whether a page shows it.</param>
    /// <param name="quietFor">The time since it last changed.</param>
    /// <returns>Null if it must be polled.</returns>
    public static TimeSpan? FindRest(LabRun run, LabVerdict verdict, bool hasPage, TimeSpan quietFor)
    {
        if (hasPage) return IsUnreachable(verdict) ? SlowInterval : null;
        if (StableVerdict.IsWaiting(verdict, run.Answers.Values)) return null;
        return TimeSpan.FromTicks(Math.Clamp(quietFor.Ticks, Interval.Ticks, MaxRest.Ticks));
    }
}
