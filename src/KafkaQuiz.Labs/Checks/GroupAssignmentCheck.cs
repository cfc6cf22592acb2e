using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupAssignmentCheck
{
    public static CheckVerdict Evaluate(GroupAssignment check, Scene scene)
    {
        string shares = Words.Ids(check.Sizes.OrderDescending());
        var wanted = Slot.ForAmount(shares, isSecret: false, Describe(check.Sizes), hidden: new("요구한 대로 나누어", "the required shares"));
        var expected = Words.Text(
            $"{check.Group} 그룹의 멤버들이 {check.Topic} 토픽의 파티션을 {wanted.Ko} 맡아{Must}",
            $"For topic {check.Topic}, the members of group {check.Group} {Must} have {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var topic, out unknown)) return unknown;
        if (topic.Value is null) return CheckVerdict.NoTopic(check.Topic, expected, topic.Source);
        if (reading.Value is not { } group) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);
        if (group.IsRebalancing) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.GroupRebalancing, check.Group), expected, reading.Source);

        var owned = group.Members.Select(member => member.Owns.Where(p => p.Topic == check.Topic).Select(p => p.Partition).ToList()).ToList();
        var sizes = owned.Select(partitions => partitions.Count).OrderDescending().ToList();
        var all = topic.Value.Partitions.Select(p => p.Partition).ToHashSet();
        var complete = all.SetEquals(owned.SelectMany(partitions => partitions)) && owned.Sum(partitions => partitions.Count) == all.Count;
        var measured = Subject.OfGroup(check.Group, check.Topic).Ids(Quantities.Assignment, sizes, check.Sizes.OrderDescending());
        var observed = sizes switch
        {
            [] => Words.Text($"{check.Group} 그룹에 멤버가 없습니다.", $"Group {check.Group} has no members."),
            [var only] => Words.Text(
                $"{check.Group} 그룹의 멤버는 하나뿐이고, 맡은 파티션이 {Words.Exist(only)}",
                $"The only member of group {check.Group} has {Words.ManyOrNo(only, "partition")}."),
            _ => Words.Text(
                $"{check.Group} 그룹의 멤버는 {sizes.Count}개이고, 파티션을 {Describe(sizes).Ko} 맡고 있습니다.",
                $"Group {check.Group} has {Words.Many(sizes.Count, "member")}, with {Describe(sizes).En}."),
        };
        return CheckVerdict.Of(measured with { IsMet = complete && measured.IsMet }, expected, observed, reading.Source);
    }

    private static Phrase Describe(IEnumerable<int> shares)
    {
        var sizes = shares.OrderDescending().ToList();
        if (sizes.Distinct().Count() <= 1)
            return new($"{sizes.FirstOrDefault()}개씩", $"{Words.Many(sizes.FirstOrDefault(), "partition")} each");
        return new($"각각 {string.Join("개, ", sizes)}개", $"{Words.Ids(sizes.SkipLast(1))} and {sizes[^1]} partitions");
    }
}
