using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class QuorumEpochCheck
{
    public static CheckVerdict Evaluate(QuorumEpoch check, Scene scene)
    {
        var wanted = Words.Condition(check.Epoch);
        var since = Words.From(check.Since);
        var epoch = Words.Text("컨트롤러 쿼럼의 에포크", "the epoch of the controller quorum");
        var subject = check.Since is null ? epoch : Words.Text($"{since.Ko}{epoch.Ko} 증가량", $"the increase in {epoch.En}{since.En}");
        var expected = Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Quorum, "quorum", expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { Leader: not null } quorum) return QuorumLeaderCheck.WithoutLeader(expected, reading.Source);
        long value = quorum.Epoch;
        if (check.Since is not null)
        {
            if (!scene.TryFrom(check.Since, "the quorum", expected, reading.Source, out var from, out unknown)) return unknown;
            if (from.Quorum?.Value is not { Epoch: >= 0 } then)
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "epoch of the quorum then"), expected, reading.Source);
            value -= then.Epoch;
        }
        var observed = Words.Sentence($"{subject.Ko}은 {value}입니다.", $"{subject.En} is {value}.");
        if (check.Since is null) observed = Words.Withheld(check, observed, epoch);
        else if (value == 0) observed = Words.Sentence($"{since.Ko}{epoch.Ko}는 그대로입니다.", $"{epoch.En} has not changed{since.En}.");
        else if (value > 0)
            observed = Words.Sentence($"{since.Ko}{epoch.Ko}가 {value} 올랐습니다.", $"{epoch.En} has risen by {value}{since.En}.");
        return CheckVerdict.Of(Subject.Cluster.Number(Quantities.Epoch, value, check.Epoch), expected, observed, reading.Source);
    }
}
