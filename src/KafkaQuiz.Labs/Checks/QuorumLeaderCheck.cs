using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class QuorumLeaderCheck
{
    public static CheckVerdict Evaluate(QuorumLeader check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Quorum, "quorum", expected, out var reading, out var unknown)) return unknown;
        var now = reading.Value?.Leader;
        var then = scene.Baseline?.Quorum?.Value?.Leader;
        if (check.SameAsStart is not null && then is null)
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "baseline of the quorum"), expected, reading.Source);
        var holds = (check.Exists is null || check.Exists == now is not null)
            && (check.Node is null || check.Node == now)
            && (check.SameAsStart is null || (now is not null && check.SameAsStart == (now == then)));
        var measured = check is { Node: null, SameAsStart: { } wanted } && now is not null
            ? Subject.Cluster.Truth(Quantities.SameLeader, now == then, wanted)
            : Subject.Cluster.Id(Quantities.Leader, now, check.Node)
                ?? Subject.Cluster.Condition(Quantities.Leader, now is null ? null : $"{now}", holds);
        return CheckVerdict.Of(measured with { IsMet = holds }, expected, Observed(check, now, then), reading.Source);
    }

    public static CheckVerdict WithoutLeader(Phrase expected, Source source) =>
        CheckVerdict.Of(Subject.Cluster.Missing(Quantities.Leader), expected, NoLeader, source);

    private static Phrase NoLeader { get; } = Words.Text("활성 컨트롤러가 없습니다.", "There is no active controller.");

    private static Phrase Expected(QuorumLeader check)
    {
        var sentences = new List<Phrase>();
        if (check.Node is { } node)
        {
            var wanted = Words.Wanted(
                $"{node}", Words.Text($"{node}번 노드", $"node {node}"), "직접 찾아야 하는 노드", "the node that you have to find");
            sentences.Add(Words.Text($"활성 컨트롤러가 {Words.MustBe(wanted.Ko)}", $"The active controller {Must} be {wanted.En}."));
        }
        if (check.SameAsStart is { } same)
        {
            sentences.Add(same
                ? Words.Text($"활성 컨트롤러가 실습을 시작할 때와 같아{Must}", $"The active controller {Must} be the same as when the lab started.")
                : Words.Text($"활성 컨트롤러가 실습을 시작할 때와 달라{Must}", $"The active controller {Must} have changed since the lab started."));
        }
        if (check.Exists == false) sentences.Add(Words.Text($"활성 컨트롤러가 없어{Must}", $"The cluster {Must} be without an active controller."));
        return sentences.Count > 0 ? Words.Join(sentences) : Words.Text($"활성 컨트롤러가 있어{Must}", $"There {Must} be an active controller.");
    }

    private static Phrase Observed(QuorumLeader check, int? now, int? then)
    {
        if (now is null) return NoLeader;
        if (check.SameAsStart is not null)
        {
            return now == then
                ? Words.Text("활성 컨트롤러는 실습을 시작할 때와 같습니다.", "The active controller is the same as when the lab started.")
                : Words.Text("실습을 시작한 뒤 활성 컨트롤러가 바뀌었습니다.", "The active controller has changed since the lab started.");
        }
        return Slot.ForFact(
            check,
            Words.Text($"활성 컨트롤러는 {now}번 노드입니다.", $"The active controller is node {now}."),
            Words.Text("활성 컨트롤러가 있습니다.", "There is an active controller."));
    }
}
