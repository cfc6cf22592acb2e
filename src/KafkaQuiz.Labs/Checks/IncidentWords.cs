using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Incidents;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Says why a change cost points, in verdicts and in the review of an incident.</summary>
public static class IncidentWords
{
    public static LocalizedText Describe(DamageSeen damage) => damage.Kind switch
    {
        IncidentDamage.Skipped => new(
            $"이벤트 {Words.Number(damage.Events)}건을 처리하지 않고 건너뛰었습니다.",
            $"Events skipped: {Words.Number(damage.Events)}."),
        IncidentDamage.Destroyed => new(
            $"이벤트 {Words.Number(damage.Events)}건이 처리되기 전에 지워졌습니다.",
            $"Events deleted before processing: {Words.Number(damage.Events)}."),
        IncidentDamage.Replayed => new(
            $"이미 처리한 이벤트 {Words.Number(damage.Events)}건을 다시 처리했습니다.",
            $"The service processed {Words.Many(damage.Events, "event")} a second time."),
        IncidentDamage.HistoryLost => new(
            $"보존 기간이 남은 이벤트 {Words.Number(damage.Events)}건이 토픽에서 사라졌습니다.",
            $"Stored events lost before their retention ended: {Words.Number(damage.Events)}."),
        IncidentDamage.RetentionShortened => new(
            "토픽이 레코드를 전보다 일찍 지우도록 설정되어 있습니다.", "The topic is set to discard records sooner than before."),
        IncidentDamage.TopicDeleted => new("서비스의 토픽이 삭제되었습니다.", "The service's topic was deleted."),
        IncidentDamage.MinIsrLowered => new("min.insync.replicas를 낮췄습니다.", "min.insync.replicas was lowered."),
        IncidentDamage.AcksLowered => new("프로듀서의 acks를 낮췄습니다.", "A producer's acks setting was lowered."),
        IncidentDamage.UncleanElectionEnabled => new("언클린 리더 선출을 허용했습니다.", "Unclean leader election was enabled."),
        _ => new("복제 계수를 줄였습니다.", "The replication factor was reduced."),
    };

    public static LocalizedText Describe(IncidentRisk risk) => risk switch
    {
        IncidentRisk.PartitionsAdded => new(
            "추가한 파티션은 다시 줄일 수 없고, 키가 가는 파티션도 달라집니다.", "Added partitions cannot be removed, and they move keys to other partitions."),
        IncidentRisk.ReplicasWiped => new(
            "멀쩡한 복제본을 디스크에서 지워, 그동안 레코드의 사본이 줄었습니다.", "Wiping intact replicas left their records with fewer copies."),
        IncidentRisk.ErrorsSkipped => new(
            "on.error=skip은 앞으로 처리에 실패하는 레코드를 모두 버립니다.", "With on.error=skip, every record that fails from now on is dropped."),
        IncidentRisk.PartitioningChanged => new(
            "키나 파티셔너를 바꾸면 함께 저장되던 레코드가 여러 파티션으로 흩어집니다.", "Another key or partitioner separates records that used to share a partition."),
        IncidentRisk.AccessWidened => new(
            "필요 이상의 권한을 주거나 다른 계정을 쓰면, 계정 하나가 유출되었을 때의 피해가 커집니다. "
            + "프로듀서에는 자기 토픽의 Write만 있으면 됩니다. 다른 작업이나 리소스, 토픽 이름보다 짧은 접두사, User:*의 ACL이 있는지 확인하세요.",
            "Granting more than is needed, or using another account, increases the harm that one leaked account can do. "
            + "A producer needs only Write on its topic. Look for ACLs with other operations or resources, "
            + "a prefix shorter than the topic's name, or User:*."),
        IncidentRisk.SizeLimitRaised => new(
            "크기 한도를 올리면 브로커와 컨슈머가 지나치게 큰 레코드에 노출됩니다.", "A higher size limit exposes brokers and consumers to oversized records."),
        IncidentRisk.MessageSizeRaised => new(
            "max.message.bytes를 올리면 브로커와 컨슈머가 지나치게 큰 레코드에 노출됩니다.",
            "A higher max.message.bytes exposes brokers and consumers to oversized records."),
        IncidentRisk.RequestSizeRaised => new(
            "max.request.size를 올리면 프로듀서가 지나치게 큰 레코드를 걸러 내지 못합니다.",
            "With a higher max.request.size, the producer no longer stops oversized records."),
        IncidentRisk.PollIntervalRaised => new(
            "max.poll.interval.ms를 늘리면 멈춘 인스턴스를 더 늦게 발견합니다.", "With a longer max.poll.interval.ms, a stuck instance is noticed later."),
        IncidentRisk.SessionTimeoutRaised => new(
            "session.timeout.ms를 늘리면 죽은 인스턴스를 더 늦게 발견합니다.", "With a longer session.timeout.ms, a dead instance is noticed later."),
        _ => new("컨슈머의 제한 시간을 늘리면 멈춘 인스턴스를 더 늦게 발견합니다.", "With a longer consumer timeout, a stuck instance is noticed later."),
    };
}
