using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Differential.Tests.Clusters;

/// <summary>
/// Finds, in the log of a real cluster, the time-outs that no scenario asked for. They change leaders, ISRs and epochs for good, so the
/// first one is kept for the cluster's life.
/// </summary>
internal sealed partial class TimeoutLog
{
    private readonly Lock _lock = new();
    private readonly HashSet<int> _broken = [];

    /// <summary>The log line of the first time-out; null if there was none.</summary>
    public string? First { get; private set; }

    /// <summary>Says whether a scenario has stopped or frozen a broker, whose time-outs are then expected.</summary>
    public void SetBroken(int broker, bool isBroken)
    {
        lock (_lock)
        {
            if (isBroken) _broken.Add(broker);
            else _broken.Remove(broker);
        }
    }

    public void Read(string line)
    {
        lock (_lock)
        {
            if (First is null && IsUnexpectedTimeout(line)) First = line;
        }
    }

    private bool IsUnexpectedTimeout(string line) => SessionTimeout().Match(line) is { Success: true } fenced
        ? !_broken.Contains(int.Parse(fenced.Groups["broker"].Value, CultureInfo.InvariantCulture))
        : _broken.Count == 0 && ReplicationTimeout().IsMatch(line);

    /// <summary>broker.session.timeout.ms.</summary>
    [GeneratedRegex(@"Fencing broker (?<broker>\d+) .*because its session has timed out")]
    private static partial Regex SessionTimeout();

    /// <summary>replica.lag.time.max.ms, and controller.quorum.fetch.timeout.ms as a follower and the leader report it.</summary>
    [GeneratedRegex("Shrinking ISR from|due to fetch timeout|Did not receive fetch request from the majority")]
    private static partial Regex ReplicationTimeout();
}
