using KafkaQuiz.Labs.Programs;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Lists the reasons why the next snapshot of a cluster may differ although nothing has happened there.</summary>
internal static class EvidenceValidity
{
    /// <returns>See <see cref="ClusterEvidence.ValidFor"/>.</returns>
    public static TimeSpan Compute(Collection look, ClusterEvidence evidence, RecordReader records)
    {
        bool mayDifferAtOnce = look.SawFailure
            || look.UsedEarlierRequest
            || look.Needs.DependsOnTime
            || evidence.Program?.Value?.State == RunState.Running
            || (evidence.Quorum is { } quorum && !IsSteady(quorum.Value));
        return mayDifferAtOnce ? TimeSpan.Zero : records.ValidFor(look);
    }

    /// <summary>A replica that has stopped fetching is behind after some seconds, and an observer is dropped after minutes.</summary>
    private static bool IsSteady(QuorumSeen? quorum) =>
        quorum is { Leader: not null } && !quorum.Voters.Concat(quorum.Observers).Any(replica => replica.FetchedAgo > 0);
}
