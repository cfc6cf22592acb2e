using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupMembersCheck
{
    public static CheckVerdict Evaluate(GroupMembers check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "개", "member");
        var which = Which(check);
        var expected = Words.Text(
            $"{check.Group} 그룹에 {which.Ko}멤버가 {Words.MustExist(check.Count)}", $"Group {check.Group} {Must} have {wanted.En}{which.En}.");
        if (!Scene.TryRead(scene.Now.Groups, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } group) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);
        if (group.IsRebalancing) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.GroupRebalancing, check.Group), expected, reading.Source);
        HashSet<string>? known = null;
        if (check.Since is { } since)
        {
            if (!scene.TryFrom(since, check.Group, expected, reading.Source, out var from, out unknown)) return unknown;
            if (from.Groups.GetValueOrDefault(check.Group) is not { Fault: null } then)
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"members of {check.Group} then"), expected, reading.Source);
            known = (then.Value?.Members ?? []).Where(member => !check.WasIdle || member.Owns.Count == 0)
                .Select(member => member.Id).ToHashSet(StringComparer.Ordinal);
        }
        var named = group.Members.Where(member => (check.ClientId?.Holds(member.ClientId) ?? true)
            && (check.InstanceId?.Holds(member.InstanceId) ?? true)
            && (check.Host?.Holds(member.Host) ?? true)).ToList();
        var stayed = named.FindAll(member => known?.Contains(member.Id) ?? true);
        var count = stayed.Count(member => (check.Idle is not { } idle || idle == (member.Owns.Count == 0))
            && (check.Topic is null || member.Owns.Any(owned => owned.Topic == check.Topic)));
        var observed = Words.Text(
            $"{check.Group} 그룹에 {which.Ko}멤버가 {Words.Exist(count)}",
            $"Group {check.Group} has {Words.ManyOrNo(count, "member")}{which.En}.");
        var subject = Subject.OfGroup(check.Group, check.Topic);
        var measured = subject.Number(Quantities.Members, count, check.Count);
        if (count > 0 || check is not { ClientId: not null, InstanceId: null, Host: null, Topic: null })
            return CheckVerdict.Of(measured, expected, observed, reading.Source);

        // Accepting a client that rejoined must not accept one that was never started.
        string state = named.Count == 0 ? "absent" : stayed.Count == 0 ? "rejoined" : "present";
        var client = measured.IsMet ? null : subject.Condition(Quantities.State, state, isMet: false);
        observed = ExplainAbsence(check, isMember: named.Count > 0, hasStayed: stayed.Count > 0);
        return CheckVerdict.Of([measured, client], expected, observed, reading.Source);
    }

    /// <summary>Says which condition the named client misses.</summary>
    private static Phrase ExplainAbsence(GroupMembers check, bool isMember, bool hasStayed)
    {
        var name = AsAttribute(Having("client.id", check.ClientId));
        if (!isMember) return Words.Text($"{check.Group} 그룹에 {name.Ko}멤버가 없습니다.", $"Group {check.Group} has no member{name.En}.");
        if (!hasStayed)
        {
            var since = Words.From(check.Since);
            return Words.Text(
                $"{name.Ko}멤버는 {since.Ko}그룹에 새로 참여했습니다. 그 전부터 계속 실행 중이던 컨슈머만 인정됩니다.",
                $"The member{name.En} has joined or rejoined the group{since.En}. Only one that kept running counts.");
        }

        return check.Idle == true
            ? Words.Text($"{name.Ko}멤버가 파티션을 맡고 있습니다.", $"The member{name.En} is not idle: it has a partition.")
            : Words.Text($"{name.Ko}멤버는 그룹에 있지만 맡은 파티션이 없습니다.", $"The member{name.En} is in the group, but has no partition.");
    }

    /// <summary>Which members count: before the Korean noun, after the English one.</summary>
    private static Phrase Which(GroupMembers check)
    {
        var idle = check.Idle switch
        {
            true => Words.Text("파티션 없이 대기 중인 ", check.Since is null ? " without a partition" : " that has no partition"),
            false => Words.Text("파티션을 할당받은 ", check.Since is null ? " with a partition" : " that has a partition"),
            null => Words.None,
        };
        string link = check.Idle is null ? "that" : "and";
        string stayed = check.Idle is null ? "있던 " : "그룹에 있으면서 ";
        var since = check.Since switch
        {
            null => Words.None,
            { Task: null } when check.WasIdle => Words.Text("실습을 시작할 때 대기 중이었고 지금 ", $" {link} was idle when the lab started"),
            { Task: { } task } when check.WasIdle => Words.Text(
                $"{Slot.ForTask(task)} 직후에는 대기 중이었고 지금 ", $" {link} was idle after {Slot.ForTask(task)}"),
            { Task: null } => Words.Text($"실습을 시작할 때부터 {stayed}", $" {link} has been in the group since the lab started"),
            { Task: var task } => Words.Text(
                $"{Slot.ForTask(task)}부터 {stayed}", $" {link} has been in the group since {Slot.ForTask(task)}"),
        };
        var joined = Words.Join(
            [Having("client.id", check.ClientId), Having("group.instance.id", check.InstanceId), Having("host", check.Host)], "인 ", " and ");

        // In parentheses, the member's name cannot be read as belonging to the partition.
        var conditions = joined.En.IsEmpty ? Words.None
            : idle.En.IsEmpty && since.En.IsEmpty ? AsAttribute(joined)
            : new($"{joined.Ko}이고 ", $" ({joined.En})");
        var topic = check.Topic is null ? Words.None : Words.Text($"{check.Topic} 토픽을 읽는 ", $" consuming topic {check.Topic}");
        return new(conditions.Ko + since.Ko + idle.Ko + topic.Ko, topic.En + conditions.En + idle.En + since.En);
    }

    private static Phrase Having(string name, TextCondition? condition)
    {
        if (condition is null) return Words.None;
        var wanted = Words.Condition(condition);
        return Words.Text($"{name}가 {wanted.Ko}", $"whose {name} is {wanted.En}");
    }

    private static Phrase AsAttribute(Phrase clause) => new($"{clause.Ko}인 ", $" {clause.En}");
}
