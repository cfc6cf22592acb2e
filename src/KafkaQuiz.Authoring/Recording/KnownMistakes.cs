using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Proposals;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Protocol.Acls;
using static KafkaQuiz.Authoring.Recording.CheckParts;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A mistake that a task's hint recognises.</summary>
/// <param name="When">The state after it.</param>
/// <param name="Share">What the task then earns; null if its rows decide, because it asks for other work too.</param>
/// <param name="Say">It has no names or values, which may be for the learner to find out.</param>
internal sealed record KnownMistake(Check When, decimal? Share, LocalizedText Say);

/// <summary>The mistakes that meet some rows of a task without doing what it is about, and would earn half of it that way.</summary>
internal static class KnownMistakes
{
    private const decimal ShareOfWideGrant = 0.2m;
    private const decimal ShareOfPlainReading = 0.25m;
    private const int MaxWideGrants = 6;

    private static readonly LocalizedText AutoCreated = new(
        "토픽이 프로듀서나 컨슈머 때문에 기본 설정으로 자동 생성되었습니다.\n\n토픽을 삭제한 뒤 `kafka-topics.sh --create`로 직접 만드세요.",
        "A producer or consumer has auto-created the topic, with default settings.\n\n"
        + "Delete it, and create it yourself with `kafka-topics.sh --create`.");

    private static readonly LocalizedText OtherBroker = new(
        "멈춘 브로커가 이 단계에서 말하는 브로커인지 확인하세요. Kafka가 장애를 감지하는 데는 10초쯤 걸립니다.\n\n"
        + "다른 브로커를 멈췄다면 다시 시작하고, 멈출 브로커를 먼저 조회하세요.",
        "Check that you stopped the broker that this task means. Kafka takes about 10 seconds to notice a failure.\n\n"
        + "If it was another one, start it again, and look up which one to stop.");

    private static readonly LocalizedText WideGrant = new(
        "이 단계에서 요구하는 것보다 훨씬 넓은 권한을 허용했습니다.\n\n"
        + "`kafka-acls.sh --list`에서 `*`나 `All`이 있는 ACL을 찾아 삭제하고, 필요한 사용자, 리소스, 작업만 허용하세요.",
        "You have allowed far more than this task asks for.\n\n"
        + "Find the ACL with `*` or `All` in `kafka-acls.sh --list` and remove it. Allow only this user, resource and operation.");

    private static readonly LocalizedText PlainReading = new(
        "컨슈머는 따로 지정하지 않으면 레코드의 값만 출력합니다.\n\n필요한 항목마다 `--formatter-property print.…=true`를 붙여 다시 읽으세요.",
        "A consumer prints only the values of records, unless it is told otherwise.\n\n"
        + "Read them again with `--formatter-property print.…=true` for each field.");

    public static List<KnownMistake> List(RecordedTask task)
    {
        var rows = task.Ticked.Select(row => row.Check).ToList();
        bool hasQuestions = task.AskedFacts.Any() || task.Questions.Any();
        KnownMistake?[] mistakes =
            [FindWideGrant(task), FindOtherBroker(task.Change, rows), FindAutoCreation(task.Change, rows), FindPlainReading(rows)];
        return [.. mistakes.OfType<KnownMistake>().Select(mistake => hasQuestions ? mistake with { Share = null } : mistake)];
    }

    private static KnownMistake? FindAutoCreation(StateChange change, List<Check> rows)
    {
        var created = rows.OfType<TopicExists>().Select(row => row.Topic).Where(topic => change.Before.Topic(topic) is null).ToList();
        if (created.Count == 0 || !change.Ran("--create")) return null;

        var layout = rows.FindAll(row => created.Contains(row.FindTopic()!)
            && row is TopicExists or CreatedExplicitly or TopicPartitions or ReplicationFactor or TopicConfig or PartitionReplicas);
        if (layout.Count == created.Count) return null;

        static Check[] IsAutoCreated(string topic) => [new TopicExists(topic), new Not(new CreatedExplicitly(topic, IfKnown: true))];
        var when = All(created.SelectMany(IsAutoCreated));
        return new(when, layout.Count == rows.Count ? 0 : null, AutoCreated);
    }

    private static KnownMistake? FindPlainReading(List<Check> rows)
    {
        var shown = rows.FindAll(row => row is GroupRead { Showing: not null });
        var read = rows.FindAll(row => row is GroupRead { Showing: null });
        if (shown.Count is 0 or > MaxParts || read.Count == 0) return null;

        bool onlyReads = rows.TrueForAll(row => row is GroupRead or GroupLag);
        return new(All([.. read, new Not(Any(shown))]), onlyReads ? ShareOfPlainReading : null, PlainReading);
    }

    /// <summary>It goes by the journal, so that starting the wrong broker again does not bring the points back.</summary>
    private static KnownMistake? FindOtherBroker(StateChange change, List<Check> rows)
    {
        if (!change.Events.Any(BrokerProposals.IsOutage)) return null;

        Check? NameBroker(Check row) => row switch
        {
            LiveBrokers { Exclude: [var broker] } => BrokerProposals.Stopped(change, broker),
            BrokerEvent { Broker: not null, IfKnown: false } or LeaderElected or QuorumLeader => row,
            PreferredLeaders when change.Text.AsksForFollower => row,
            _ => null,
        };
        var meant = rows.Select(NameBroker).OfType<Check>().Take(MaxParts).ToList();
        if (meant.Count == 0 || meant.Count == rows.Count) return null;

        bool onlyStops = rows.TrueForAll(row => row is BrokerCount or BrokerEvent || NameBroker(row) is not null);
        return new(All([BrokerProposals.Stopped(change, null), new Not(Any(meant))]), onlyStops ? 0 : null, OtherBroker);
    }

    private static KnownMistake? FindWideGrant(RecordedTask task)
    {
        bool Holds(Check check, RecordedEvidence state) => task.Change.Holds(check, state);

        var rows = task.Ticked.Select(row => row.Check).ToList();
        if (!rows.Exists(row => row is Access { MayNot.Count: > 0 })) return null;

        var wide = rows.OfType<Access>().Where(row => row.May.Count > 0 && !Holds(row, task.Part.Before))
            .SelectMany(Widen)
            .DistinctBy(grant => (grant.User, grant.Type, grant.Name, grant.May[0]))
            .Where(grant => !Holds(grant, task.Part.After) && !Holds(grant, task.Part.Before))
            .Take(MaxWideGrants).ToList();
        return wide.Count == 0 ? null : new(Any(wide), rows.TrueForAll(row => row is Access) ? ShareOfWideGrant : null, WideGrant);
    }

    /// <summary>The same for every user, on every resource, and with every operation, for which Delete stands.</summary>
    private static IEnumerable<Access> Widen(Access row)
    {
        string name = row is { IsForEvery: true, Prefix.Length: > 0 } ? row.Prefix : row.Name;
        var grant = new Access(row.User, row.Type, name, [row.May[0]], []);
        yield return grant with { User = Acl.Wildcard };
        if (row.Type != AclResourceType.Cluster) yield return grant with { Name = Acl.Wildcard };
        if (row.Type is AclResourceType.Topic or AclResourceType.Group) yield return grant with { May = [AclOperation.Delete] };
    }
}
