using KafkaQuiz.Labs.Checks.Kinds;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>What a check is about. Two checks with the same subject can hold by the same work.</summary>
/// <param name="Aspect">The kind of state.</param>
/// <param name="Name">The topic, group, setting or answer.</param>
/// <param name="Detail">Narrows it down; null for all of it.</param>
internal sealed record CheckSubject(CheckSubject.Kind Aspect, string Name, string? Detail = null)
{
    internal enum Kind
    {
        /// <summary>That a topic exists, and its partitions, replicas and leaders.</summary>
        TopicLayout,
        TopicSetting,
        Records,
        BrokerSetting,
        GroupOffsets,
        GroupMembers,
        Answer,
    }

    private bool IsOfTopic => Aspect is Kind.TopicLayout or Kind.TopicSetting or Kind.Records;

    public static CheckSubject Layout(string topic) => new(Kind.TopicLayout, topic);

    public static CheckSubject TopicSetting(string topic, string key) => new(Kind.TopicSetting, topic, key);

    public static CheckSubject Records(string topic, string? content = null) => new(Kind.Records, topic, content);

    public static CheckSubject BrokerSetting(string key) => new(Kind.BrokerSetting, key);

    public static CheckSubject GroupOffsets(string group, string topic) => new(Kind.GroupOffsets, group, topic);

    public static CheckSubject GroupMembers(string group) => new(Kind.GroupMembers, group);

    public static CheckSubject Answer(string id) => new(Kind.Answer, id);

    /// <summary>Whether the work that makes <paramref name="other"/> hold may make <paramref name="check"/> hold too.</summary>
    public static bool MayFollowFrom(Check check, Check other) =>
        From(check).Any(subject => Array.Exists(From(other), subject.MayFollowFrom));

    /// <summary>Whether both describe the same records or the same members, which are not reached one check at a time.</summary>
    public static bool AreOfOneResult(Check check, Check other) =>
        From(check) is [{ Aspect: Kind.Records or Kind.GroupMembers }] && MayFollowFrom(check, other);

    public bool MayFollowFrom(CheckSubject other)
    {
        if (Name != other.Name) return false;

        // Any work on a topic has created it, and with it a layout.
        if (Aspect == Kind.TopicLayout) return other.IsOfTopic;
        return Aspect == other.Aspect && (Detail is null || other.Detail is null || Detail == other.Detail);
    }

    private static CheckSubject[] From(Check check) => CheckKinds.For(check).ListSubjects(check);
}
