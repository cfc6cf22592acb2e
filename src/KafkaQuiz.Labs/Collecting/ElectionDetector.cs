using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Tells a slow controller election from a lost quorum. A broker leaves DescribeQuorum unanswered in both cases, but during an election
/// a majority of the voters still serves clients.
/// </summary>
internal sealed class ElectionDetector
{
    /// <summary>
    /// A broker waits 30 s for a frozen controller before it asks the next one. Voters that stay without a leader for twice as long
    /// cannot reach each other.
    /// </summary>
    public static readonly TimeSpan MaxElection = TimeSpan.FromMinutes(1);

    private IReadOnlyList<QuorumReplica>? _voters;
    private DateTimeOffset? _electingSince;

    /// <summary>Replaces "no active controller" with "not gradable" during an election. It needs the brokers of the first wave.</summary>
    public async Task<Reading<QuorumSeen>?> ReviewAsync(Collection look, Task<Reading<QuorumSeen>?> quorum)
    {
        var reading = await quorum;

        // A practice cluster elects sooner than the grader gives up, so its learners need not wait after cutting the network.
        bool isPracticeCluster = look.Links.Target.Journal is not null;
        if (isPracticeCluster || reading?.Value is not { } seen) return reading;

        if (seen.Leader is not null) _voters = seen.Voters;
        if (seen.Leader is not null || !await IsMajorityServingAsync(look))
        {
            _electingSince = null;
            return reading;
        }

        _electingSince ??= look.Now;
        return look.Now - _electingSince < MaxElection ? reading with { Value = null, Fault = NotGradable.ControllerElection } : reading;
    }

    /// <summary>A dedicated controller has no address for clients, so it never counts as serving.</summary>
    private async Task<bool> IsMajorityServingAsync(Collection look)
    {
        var voters = _voters ?? look.Baseline?.Quorum?.Value?.Voters ?? [];
        var addresses = voters.Select(voter => look.Brokers.GetValueOrDefault(voter.Id)).OfType<HostPort>().Distinct();
        bool[] answers = await Task.WhenAll(addresses.Select(address => IsServingAsync(look, address)));
        return answers.Count(isServing => isServing) > voters.Count / 2;
    }

    private static async Task<bool> IsServingAsync(Collection look, HostPort broker)
    {
        try
        {
            await look.Links.To(broker).AskAsync(ConnectionCheck.BrokersOnly(), look.Cancel);
            return true;
        }
        catch (NotGradableException)
        {
            return false;
        }
    }
}
