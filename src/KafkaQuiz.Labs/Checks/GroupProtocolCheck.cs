using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupProtocolCheck
{
    public static CheckVerdict Evaluate(GroupProtocol check, Scene scene)
    {
        var wanted = Words.Condition(check.Protocol);
        var expected = Words.Text(
            $"{check.Group} 그룹의 파티션 할당 전략이 {Words.MustBe(wanted.Ko)}", $"The assignor of group {check.Group} {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } group) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);
        if (group.IsRebalancing) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.GroupRebalancing, check.Group), expected, reading.Source);
        if (group.Protocol is null) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"{check.Group}: protocol"), expected, reading.Source);
        var observed = group.Protocol.Length == 0
            ? Words.Text($"{check.Group} 그룹은 아직 할당 전략을 정하지 않았습니다.", $"Group {check.Group} has not chosen an assignor yet.")
            : Words.Text($"{check.Group} 그룹의 할당 전략은 {group.Protocol}입니다.", $"Group {check.Group} uses the {group.Protocol} assignor.");
        string? assignor = group.Protocol.Length == 0 ? null : group.Protocol;
        var measured = Subject.OfGroup(check.Group).Text(Quantities.Assignor, assignor, check.Protocol);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
