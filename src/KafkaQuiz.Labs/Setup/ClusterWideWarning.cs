using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.Setup;

/// <summary>Warns before a lab that affects all topics of a learner's own cluster. Their own shell asks nothing before a change.</summary>
public static class ClusterWideWarning
{
    private static readonly LocalizedText ChangesSettings = new(
        "이 실습은 모든 토픽에 적용되는 브로커 설정을 바꿉니다. 값을 잘못 넣으면 다른 토픽의 레코드도 몇 분 안에 영구히 삭제될 수 있습니다.",
        "This lab changes broker settings that apply to all topics. A wrong value can permanently delete their records within minutes.");

    private static readonly LocalizedText StopsBrokers = new(
        "이 실습은 브로커를 중지합니다. 그동안 다른 토픽도 읽고 쓰지 못할 수 있고, 컨테이너를 중지하지 않고 삭제하면 데이터도 사라집니다.",
        "This lab stops brokers. Other topics may be unavailable meanwhile, and removing a container instead of stopping it loses data.");

    /// <param name="cluster">Null if it has not been read yet.</param>
    /// <returns>Null if the lab keeps to its own topics, or if the cluster has no others.</returns>
    public static LocalizedText? Find(Lab lab, ClusterSeen? cluster)
    {
        int? count = cluster?.OtherTopicCount;
        bool isYetToBeBuilt = count is null && lab.Definition.Cluster.Machine;
        if (count == 0 || isYetToBeBuilt || FindEffect(lab) is not { } effect) return null;

        LocalizedText found = count is null
            ? new("", "")
            : new($"이 클러스터에는 실습과 관계없는 토픽이 {count}개 있습니다. ", $"This cluster has {count} other {(count == 1 ? "topic" : "topics")}. ");
        return new(
            $"{effect.Ko} {found.Ko}보존해야 할 데이터가 있다면 연습 클러스터나 빈 Kafka에서 실습하세요.",
            $"{effect.En} {found.En}If it holds data that you need, use a practice cluster or an empty Kafka instead.");
    }

    private static LocalizedText? FindEffect(Lab lab)
    {
        if (lab.Definition.Cluster.Machine || EvidenceNeeds.Of(lab).DefaultConfigs.Count > 0) return ChangesSettings;
        return lab.Solution.Any(step => step is BrokerStep) ? StopsBrokers : null;
    }
}
