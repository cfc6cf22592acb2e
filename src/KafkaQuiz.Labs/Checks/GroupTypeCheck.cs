using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupTypeCheck
{
    public static CheckVerdict Evaluate(GroupType check, Scene scene)
    {
        var wanted = Words.Wanted(check.Is, Phrase.Same(check.Is), "올바른", "correct");
        var expected = Words.Text(
            $"{check.Group} 그룹이 {wanted.Ko} 프로토콜을 사용해{Must}", $"Group {check.Group} {Must} use the {wanted.En} protocol.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } group) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);
        if (group.Type is not { } type) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotTold, $"{check.Group}: type"), expected, reading.Source);
        var observed = Words.Text($"{check.Group} 그룹은 {type} 프로토콜을 사용합니다.", $"Group {check.Group} uses the {type} protocol.");
        var measured = Subject.OfGroup(check.Group).Text(Quantities.GroupType, type, new(EqualTo: check.Is));
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
