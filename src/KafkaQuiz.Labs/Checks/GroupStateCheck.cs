using System.Globalization;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupStateCheck
{
    public static CheckVerdict Evaluate(GroupState check, Scene scene)
    {
        var states = check.Is.Select(state => Plain(CultureInfo.InvariantCulture.TextInfo.ToTitleCase(state))).ToList();
        var expected = Words.Text(
            $"{check.Group} 그룹이 {string.Join(" 또는 ", states)} 상태여{Must}",
            $"Group {check.Group} {Must} be in the {string.Join(" or ", states)} state.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } group) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);
        var holds = check.Is.Any(state => string.Equals(Plain(state), Plain(group.State), StringComparison.OrdinalIgnoreCase));
        if (group.IsRebalancing && (!holds || group.IsBetweenRounds == true)) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.GroupRebalancing, check.Group), expected, reading.Source);
        var observed = Words.Text($"{check.Group} 그룹은 {group.State} 상태입니다.", $"Group {check.Group} is in the {group.State} state.");
        var measured = Subject.OfGroup(check.Group).Text(Quantities.State, group.State, new(OneOf: states));
        return CheckVerdict.Of(measured with { IsMet = holds }, expected, observed, reading.Source);
    }

    /// <summary>Kafka writes PreparingRebalance, its tools print it so, labs write preparing-rebalance.</summary>
    private static string Plain(string state) => state.Replace("-", "", StringComparison.Ordinal);
}
