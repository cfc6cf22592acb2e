using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>A value that a task's commands printed. It is graded as a fact of each learner's own cluster.</summary>
/// <param name="Fact">With the author's own names.</param>
/// <param name="Value">What it is in the author's cluster: a text or a number.</param>
/// <param name="Ask">The question.</param>
internal sealed record ProposedQuestion(Fact Fact, object Value, LocalizedText Ask)
{
    private const int MaxPartitions = 6;
    private const int MaxQuestions = 60;

    public string Id => "fact-" + Nodes.Digest(StepWriter.Write(Fact));

    /// <summary>The topic that it is about, if any.</summary>
    public string? Topic => Fact.Topic.Length == 0 ? null : Fact.Topic;

    private bool IsPrinted { get; init; } = true;

    /// <summary>Those that the text speaks of come first, and those that a learner can answer without looking come last.</summary>
    /// <param name="change">The task.</param>
    /// <param name="chosen">The ids of the questions that the author has ticked, which stay in any case.</param>
    public static List<ProposedQuestion> For(StateChange change, IEnumerable<string> chosen)
    {
        // A question is graded by the value after the task, which a look-up before the work did not print.
        var earlier = change.LooksOnlyBeforeWork ? ListAll(change with { After = change.Before }).ToList() : null;
        bool WasPrinted(ProposedQuestion question) =>
            question.IsPrinted && earlier?.Exists(old => old.Id == question.Id && old.Value.Equals(question.Value)) != false;

        var offered = ListAll(change).Where(question => WasPrinted(question) || chosen.Contains(question.Id)).Take(MaxQuestions);
        return [.. offered.OrderBy(question => question.CanBeGuessed(change)).ThenByDescending(question => question.IsAskedFor(change))];
    }

    public bool CanBeGuessed(StateChange change) => Fact.Name switch
    {
        "partition-leader" or "coordinator" => change.Start.LiveBrokers.Count == 1,
        "partitions" or "topic-config" => $"{Value}" == "1" || change.Tells($"{Value}"),
        _ => $"{Value}" == "0",
    };

    private bool IsAskedFor(StateChange change) => Fact.Name switch
    {
        "group-lag" => change.Text.Has("lag", "behind", "랙", "밀린"),
        "committed-offset" => change.Text.Has("commit", "current offset", "커밋"),
        "earliest-offset" => change.Text.Has("earliest", "oldest", "start offset", "오래된", "시작 오프셋"),
        "end-offset" => change.Text.Has("latest", "end offset", "끝 오프셋", "최신"),
        "partition-leader" => change.Text.Has("lead", "리더"),
        "in-sync-replicas" => change.Text.Has("isr", "sync", "replica", "복제본", "레플리카"),
        "partitions" => change.Text.Has("many partitions", "number of partitions", "파티션 수", "파티션 개수"),
        "coordinator" => change.Text.Has("coordinator", "코디네이터"),
        "topic-config" => change.Text.Has("config", "setting", "retention", "설정", "보존"),
        _ => false,
    };

    private static IEnumerable<ProposedQuestion> ListAll(StateChange change)
    {
        var named = change.After.Topics.Where(topic => change.Ran(topic.Name)).ToList();
        var topics = named.Count > 0 ? named : change.After.Topics;
        return AboutCluster(change).Concat(AboutGroups(change)).Concat(topics.SelectMany(topic => AboutTopic(change, topic)));
    }

    private static IEnumerable<ProposedQuestion> AboutCluster(StateChange change)
    {
        if (!change.Ran("kafka-metadata-quorum", "kafka-cluster", "kafka-broker-api-versions")) yield break;
        var state = change.After;
        yield return new(new("cluster-id"), state.Cluster.ClusterId, new("클러스터 ID는 무엇인가요?", "What is the cluster id?"))
        { IsPrinted = change.Ran("cluster-id", "--status") };
        yield return new(
            new("brokers"), state.LiveBrokers.Count, new("실행 중인 브로커는 몇 대인가요?", "How many brokers are running?"))
        { IsPrinted = change.Ran("kafka-broker-api-versions", "list-endpoints", "kafka-metadata-quorum") };
        if (state.Controller < 0) yield break;
        yield return new(
            new("active-controller"), state.Controller, new("활성 컨트롤러는 몇 번 노드인가요?", "Which node is the active controller?"))
        { IsPrinted = change.Ran("kafka-metadata-quorum") };
    }

    private static IEnumerable<ProposedQuestion> AboutGroups(StateChange change)
    {
        if (!Describes(change, "kafka-consumer-groups")) yield break;
        foreach (var group in change.After.Groups.Where(group => group.IsNamed && change.Ran(group.Name, "--all-groups", "$")))
        {
            string name = Code(group.Name);
            foreach (string topic in group.Topics)
            {
                yield return new(
                    new("group-lag") { Group = group.Name, Topic = topic },
                    change.After.Lag(group.Name, topic) ?? 0,
                    new($"`{topic}` 토픽에 대한 {name} 그룹의 랙은 모두 얼마인가요?", $"What is the total lag of group {name} on `{topic}`?"));
            }

            foreach (var (topic, partition, offset, _, _) in group.Offsets.Take(MaxPartitions))
            {
                yield return new(
                    new("committed-offset") { Group = group.Name, Topic = topic, Partition = partition },
                    offset,
                    new($"{name} 그룹이 `{topic}` 토픽의 {partition}번 파티션에 커밋한 오프셋은 얼마인가요?",
                        $"Which offset has group {name} committed on partition {partition} of `{topic}`?"));
            }

            if (!change.Ran("--state")) continue;
            yield return new(
                new("coordinator") { Group = group.Name },
                group.Coordinator,
                new($"{name} 그룹의 코디네이터는 몇 번 브로커인가요?", $"Which broker is the coordinator of group {name}?"));
        }
    }

    private static IEnumerable<ProposedQuestion> AboutTopic(StateChange change, TopicView topic)
    {
        bool isDescribed = Describes(change, "kafka-topics");
        var settings = topic.Config.Select(setting => new ProposedQuestion(
            new("topic-config") { Topic = topic.Name, Key = setting.Key },
            setting.Value,
            new($"`{topic.Name}` 토픽의 `{setting.Key}` 값은 무엇인가요?", $"What is `{setting.Key}` of `{topic.Name}`?")));
        return (isDescribed ? AboutReplicas(topic) : [])
            .Concat(isDescribed || Describes(change, "kafka-configs") ? settings : [])
            .Concat(change.Ran("kafka-get-offsets") ? AboutOffsets(topic) : []);
    }

    private static IEnumerable<ProposedQuestion> AboutReplicas(TopicView topic)
    {
        string name = topic.Name;
        yield return new(
            new("partitions") { Topic = name },
            topic.Partitions.Count,
            new($"`{name}` 토픽의 파티션은 몇 개인가요?", $"How many partitions does `{name}` have?"));
        yield return new(
            new("topic-id") { Topic = name }, topic.Id, new($"`{name}` 토픽의 ID는 무엇인가요?", $"What is the topic id of `{name}`?"));
        foreach (var log in topic.Partitions.Where(log => log.Leader >= 0).Take(MaxPartitions))
        {
            yield return new(
                new("partition-leader") { Topic = name, Partition = log.Index },
                log.Leader,
                new($"`{name}` 토픽 {log.Index}번 파티션의 리더는 몇 번 브로커인가요?", $"Which broker leads partition {log.Index} of `{name}`?"));
            if (log.Replicas.Count == 1) continue;
            yield return new(
                new("in-sync-replicas") { Topic = name, Partition = log.Index },
                string.Join(',', log.InSync),
                new($"`{name}` 토픽 {log.Index}번 파티션의 ISR에는 어느 브로커가 있나요?",
                    $"Which brokers are in the ISR of partition {log.Index} of `{name}`?"));
        }
    }

    private static IEnumerable<ProposedQuestion> AboutOffsets(TopicView topic)
    {
        string name = topic.Name;
        if (topic.Partitions.Count > 1)
        {
            yield return new(
                new("end-offset") { Topic = name },
                topic.End,
                new($"`{name}` 토픽의 끝 오프셋을 모두 더하면 얼마인가요?", $"What is the sum of the end offsets of `{name}`?"));
        }

        foreach (var log in topic.Partitions.Take(MaxPartitions))
        {
            yield return new(
                new("end-offset") { Topic = name, Partition = log.Index },
                log.End,
                new($"`{name}` 토픽 {log.Index}번 파티션의 끝 오프셋은 얼마인가요?", $"What is the end offset of partition {log.Index} of `{name}`?"));
            if (log.Start == 0) continue;
            yield return new(
                new("earliest-offset") { Topic = name, Partition = log.Index },
                log.Start,
                new($"`{name}` 토픽 {log.Index}번 파티션의 시작 오프셋은 얼마인가요?", $"What is the earliest offset of partition {log.Index} of `{name}`?"));
        }
    }

    private static bool Describes(StateChange change, string tool) => change.Ran(tool) && change.Ran("--describe");
}
