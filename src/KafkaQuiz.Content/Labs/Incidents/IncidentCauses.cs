namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>
/// The diagnoses from which a learner chooses. An incident without a guide offers all of them, so the list reveals nothing. Each names
/// the evidence that goes with it, which differs by learner.
/// </summary>
public static class IncidentCauses
{
    public static IReadOnlyList<AnswerChoice> All { get; } =
    [
        Cause("hot-key", "핫 키 하나에 트래픽이 몰림", "A hot key", "그 키", "the key"),
        Cause("key-missing", "프로듀서가 키 없이 보냄", "A producer sends no key", "그 프로듀서의 릴리스 번호", "that producer's release"),
        Cause("oversized-records", "레코드가 크기 한도를 넘음", "Oversized records", "걸린 한도(바이트)", "the limit that they hit, in bytes"),
        Cause("typo-topic", "오타로 토픽이 자동 생성됨", "A topic auto-created by a typo", "그 토픽의 이름", "that topic's name"),
        Cause("partitions-added", "키를 쓰는 토픽에 파티션을 추가함", "Partitions added to a keyed topic",
            "추가 전과 후의 파티션 수", "the counts before and after"),
        Cause("too-few-consumers", "컨슈머 인스턴스가 부족함", "Too few consumers", "레코드 한 건의 처리 시간(ms)", "the time per record, in ms"),
        Cause("idle-consumers", "파티션이 모자라 컨슈머가 놀고 있음", "Idle consumers", "놀던 컨슈머 하나의 클라이언트 ID", "the client id of one of them"),
        Cause("rebalance-loop", "리밸런스가 끝없이 반복됨", "A rebalance loop", "초과한 제한 시간(ms)", "the timeout that was exceeded, in ms"),
        Cause("poison-record", "처리할 수 없는 포이즌 레코드", "A poison record", "그 파티션과 오프셋", "its partition and offset"),
        Cause("renamed-group", "컨슈머 그룹의 이름이 바뀜", "A renamed consumer group", "바뀌기 전의 그룹 ID", "the previous group id"),
        Cause("offsets-reset", "배포가 그룹의 오프셋을 최신으로 초기화함", "A deployment reset a group to the latest offset",
            "그 배포의 릴리스 번호", "that deployment's release"),
        Cause("short-retention", "읽기 전에 보존 기간이 끝남", "Retention outran the consumer", "당시의 retention.ms", "retention.ms at the time"),
        Cause("shrunken-isr", "ISR이 최솟값보다 작아짐", "An ISR below its minimum", "해당하는 파티션 번호 모두", "all affected partition numbers"),
        Cause("piled-leaders", "리더가 브로커 한 대에 몰림", "Leaders piled on one broker", "그 브로커의 ID와 맡은 파티션 수", "its id, and how many it led"),
        Cause("wrong-listener", "advertised.listeners가 잘못됨", "A wrong advertised listener", "잘못 알린 호스트 이름", "the advertised host"),
        Cause("full-disk", "브로커의 디스크가 가득 참", "A full disk", "디스크를 채운 토픽", "the topic that filled it"),
        Cause("lost-quorum", "컨트롤러 쿼럼을 잃음", "A lost controller quorum", "내려가 있던 노드의 ID 모두", "the ids of all nodes that were down"),
        Cause("lost-access", "애플리케이션이 접근 권한을 잃음", "An application lost its access", "거부된 사용자의 이름", "the user that was refused"),
    ];

    /// <summary>The name of a cause as plain text, without its evidence.</summary>
    public static LocalizedText GetName(string id) => All.Single(cause => cause.Value == id).Text.Select(text => text.Split("**")[1]);

    /// <summary>The risky changes that are remedies for an incident's cause.</summary>
    public static IReadOnlyList<IncidentRisk> GetJustifiedRisks(Incident incident) => incident.Cause.Id switch
    {
        "hot-key" or "key-missing" => [IncidentRisk.PartitioningChanged],
        "partitions-added" when incident.Service.IsOrdered => [IncidentRisk.PartitioningChanged],
        "oversized-records" when IsProducerLimit(incident) => [IncidentRisk.RequestSizeRaised, IncidentRisk.SizeLimitRaised],
        "oversized-records" => [IncidentRisk.MessageSizeRaised, IncidentRisk.SizeLimitRaised],
        "idle-consumers" => [IncidentRisk.PartitionsAdded],
        "rebalance-loop" => [IncidentRisk.PollIntervalRaised, IncidentRisk.TimeoutRaised],
        "poison-record" => [IncidentRisk.ErrorsSkipped],
        _ => [],
    };

    private static bool IsProducerLimit(Incident incident) => incident.Service.Applications.Any(
        application => incident.Cause.Evidence.Values.Contains(application.Settings.GetValueOrDefault("max.request.size")));

    private static AnswerChoice Cause(string id, string ko, string en, string evidenceKo, string evidenceEn) =>
        new(id, new LocalizedText($"**{ko}** (근거: {evidenceKo})", $"**{en}** (evidence: {evidenceEn})"));
}
