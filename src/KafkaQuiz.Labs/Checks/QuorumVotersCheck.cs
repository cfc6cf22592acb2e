using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class QuorumVotersCheck
{
    /// <summary>A voter that was at the leader's end within this time keeps up: the leader writes at least every 0.5 s, and followers fetch all the time.</summary>
    private const long CurrentWithinMs = 3_000;

    /// <summary>Where brokers do not tell times (before 3.5): records that a voter may be behind while the leader writes.</summary>
    private const long CurrentWithinRecords = 20;

    public static CheckVerdict Evaluate(QuorumVoters check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Quorum, "quorum", expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { Leader: not null } quorum) return QuorumLeaderCheck.WithoutLeader(expected, reading.Source);
        var brokers = (scene.Now.Cluster.Value?.Brokers ?? []).Select(broker => broker.Id).ToHashSet();
        var behind = quorum.Voters.Where(voter => !IsCurrent(voter, quorum)).Select(voter => voter.Id).ToList();
        var both = quorum.Voters.Where(voter => brokers.Contains(voter.Id)).Select(voter => voter.Id).ToList();
        Measurement?[] measured =
        [
            Subject.Cluster.Number(Quantities.Voters, quorum.Voters.Count, check.Count),
            Subject.Cluster.Truth(Quantities.VotersCaughtUp, behind.Count == 0, check.Current),
            check.Apart is { } apart
                ? Subject.Cluster.Number(Quantities.VotersThatAreBrokers, both.Count, new(apart ? 0 : quorum.Voters.Count))
                : null,
        ];
        string voters = Words.Ids(quorum.Voters.Select(voter => voter.Id));
        var members = Words.Text(
            $"컨트롤러 쿼럼의 투표자는 {voters}번 노드입니다.",
            quorum.Voters.Count == 1
                ? (Wording)$"The only voter of the quorum is node {voters}."
                : (Wording)$"The voters of the quorum are nodes {voters}.");
        var roles = both.Count == 0
            ? Words.Text("브로커를 겸하는 투표자는 없습니다.", "No voter is also a broker.")
            : Words.Text($"{Words.Ids(both)}번 노드는 브로커를 겸합니다.", Nodes(both, "is also a broker", "are also brokers"));
        if (check.Apart is null) roles = Words.None;
        var lagging = behind.Count == 0
            ? Words.None
            : Words.Text(
                $"{Words.Ids(behind)}번 노드는 멈춰 있거나 아직 리더를 따라잡지 못했습니다.",
                Nodes(behind, "is down or still catching up", "are down or still catching up"));
        var observed = Words.Withheld(check, Words.Join(members, roles, lagging), Words.Text("투표자 목록", "the list of voters"));
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }

    private static Wording Nodes(List<int> ids, Wording singular, Wording plural) =>
        ids is [var id] ? (Wording)$"Node {id} {singular}." : (Wording)$"Nodes {Words.Ids(ids)} {plural}.";

    private static Phrase Expected(QuorumVoters check)
    {
        var count = check.Count ?? new NumberCondition(AtLeast: 1);
        var number = Words.Text(
            $"컨트롤러 쿼럼에 투표자가 {Words.MustExist(count)}", $"The controller quorum {Must} have {Words.Counted(count, "개", "voter").En}.");
        var roles = check.Apart switch
        {
            true => Words.Text($"투표자가 모두 컨트롤러 전용 노드여{Must}", $"The voters {Must} all be dedicated controllers."),
            false => Words.Text($"투표자가 모두 브로커를 겸해{Must}", $"The voters {Must} all be brokers too."),
            null => Words.None,
        };
        var caughtUp = Words.Text($"투표자가 모두 리더를 따라잡은 상태여{Must}", $"The voters {Must} all have caught up with the leader.");
        var progress = check.Current switch
        {
            true => caughtUp,
            false => Negate(caughtUp),
            null => Words.None,
        };
        bool hasOtherCondition = check.Apart is not null || check.Current is not null;
        return Words.Join(check.Count is null && hasOtherCondition ? Words.None : number, roles, progress);
    }

    private static bool IsCurrent(QuorumReplica voter, QuorumSeen quorum)
    {
        if (voter.Id == quorum.Leader) return true;
        if (voter.CaughtUpAgo is { } ago) return ago <= CurrentWithinMs;
        var end = quorum.Voters.FirstOrDefault(other => other.Id == quorum.Leader)?.LogEnd ?? quorum.HighWatermark;
        return end - voter.LogEnd <= CurrentWithinRecords;
    }
}
