using KafkaQuiz.Protocol.Acls;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The sentences of the check <c>access</c>.</summary>
internal static class AccessWords
{
    /// <summary>A learner chooses the names in ACLs, and Kafka does not limit their length.</summary>
    private const int MaxNameLength = 80;

    public static Phrase Expect(Access check)
    {
        var (user, resource) = (DescribeUser(check), Describe(check));
        List<Phrase> sentences = [];
        if (check.May.Count > 0)
        {
            var may = Name(check, check.May);
            sentences.Add(Words.Text(
                $"{user.Ko}에게 {resource.Ko}의 {may.Ko} 작업이 허용되어{Must}", $"{user.En} {Must} be allowed {may.En} on {resource.En}."));
        }

        if (check.MayNot.Count > 0)
        {
            var mayNot = Name(check, check.MayNot);
            sentences.Add(Words.Text(
                $"{user.Ko}에게 {resource.Ko}의 {mayNot.Ko} 작업이 거부되어{Must}", $"{user.En} {Must} be denied {mayNot.En} on {resource.En}."));
        }

        return Words.Join(sentences);
    }

    public static Phrase Report(Access check, Phrase resource, IReadOnlyList<AclOperation> allowed, IReadOnlyList<AclOperation> denied)
    {
        var user = DescribeUser(check);
        List<Phrase> sentences = [];
        if (allowed.Count > 0)
        {
            var names = Name(check, allowed);
            sentences.Add(Words.Text(
                $"{user.Ko}에게 {resource.Ko}의 {names.Ko} 작업이 허용됩니다.", $"{user.En} is allowed {names.En} on {resource.En}."));
        }

        if (denied.Count > 0)
        {
            var names = Name(check, denied);
            sentences.Add(Words.Text(
                $"{user.Ko}에게 {resource.Ko}의 {names.Ko} 작업이 거부됩니다.", $"{user.En} is denied {names.En} on {resource.En}."));
        }

        return Words.Join(sentences);
    }

    /// <summary>The resources that a check is about.</summary>
    public static Phrase Describe(Access check)
    {
        if (!check.IsForEvery) return Describe(check.Type, check.Name == Acl.Wildcard ? NameRange.All : NameRange.Literal(check.Name));

        var noun = Noun(check.Type);
        var every = check.Prefix.Length == 0
            ? Words.Text($"모든 {noun.Ko}", $"every {noun.En}")
            : Words.Text($"접두사가 {check.Prefix}인 모든 {noun.Ko}", $"every {noun.En} with the prefix {check.Prefix}");
        var exceptions = check.Except.Select(name => Phrase.Same(name))
            .Concat(check.ExceptPrefixes.Select(prefix => Words.Text($"접두사가 {prefix}인 것", $"those with the prefix {prefix}")))
            .ToList();
        if (exceptions.Count == 0) return every;

        var except = Words.Join(exceptions, ", ", ", ");
        return Words.Text($"{every.Ko}({except.Ko} 제외)", $"{every.En} (except {except.En})");
    }

    /// <summary>One resource, or a part of <see cref="NameRange.Split"/>.</summary>
    public static Phrase Describe(AclResourceType type, NameRange names)
    {
        if (type == AclResourceType.Cluster) return Words.Text("클러스터", "the cluster");

        var noun = Noun(type);
        string start = string.Concat(names.Name.EnumerateRunes().Take(MaxNameLength));
        string name = start.Length < names.Name.Length ? start + "…" : start;
        if (!names.IsPrefix) return Words.Text($"{name} {noun.Ko}", $"{noun.En} {name}");
        return names == NameRange.All
            ? Words.Text($"관계없는 {noun.Ko}", $"unrelated {noun.En}s")
            : Words.Text(
                $"접두사가 {name}인 다른 {noun.Ko}(앞으로 생길 것 포함)", $"other {noun.En}s with the prefix {name} (including future ones)");
    }

    private static Phrase DescribeUser(Access check) => check.User == Acl.Wildcard
        ? Words.Text("임의의 사용자(User:*)", "Any other user (User:*)")
        : Words.Text($"{check.User} 사용자", $"User {check.User}");

    private static Phrase Name(Access check, IReadOnlyList<AclOperation> operations) =>
        operations.Count == AclRule.ListOperations(check.Type).Count
            ? Words.Text("모든", "every operation")
            : Phrase.Same(string.Join(", ", operations));

    private static Phrase Noun(AclResourceType type) => type switch
    {
        AclResourceType.Topic => Words.Text("토픽", "topic"),
        AclResourceType.Group => Words.Text("컨슈머 그룹", "consumer group"),
        _ => Words.Text("트랜잭션 ID", "transactional id"),
    };
}
