using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupExistsCheck
{
    public static CheckVerdict Evaluate(GroupExists check, Scene scene)
    {
        var expected = Words.Text($"{check.Group} 컨슈머 그룹이 있어{Must}", $"Consumer group {check.Group} {Must} exist.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Commits, check.Group, expected, out var commits, out unknown)) return unknown;
        if (reading.Value is null && commits.Value is null) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);

        var exists = Words.Text($"{check.Group} 컨슈머 그룹이 있습니다.", $"Consumer group {check.Group} exists.");
        return CheckVerdict.Of(Subject.OfGroup(check.Group).Truth(Quantities.Exists, true, wanted: true), expected, exists, reading.Source);
    }
}
