namespace KafkaQuiz.Content.Labs;

/// <summary>The service has been healthy for <paramref name="Hold"/> of cluster time.</summary>
public sealed record RecoveryCheck(TimeSpan Hold) : IncidentCheck;

/// <summary>Nothing was skipped, deleted or weakened since the ticket.</summary>
public sealed record NoDamageCheck : IncidentCheck;

/// <summary>The learner has named the cause and quoted its evidence.</summary>
public sealed record DiagnosisCheck(string Cause, IncidentEvidence Evidence) : IncidentCheck
{
    public override IReadOnlyList<string> Answers => [IncidentTasks.CauseAnswer, IncidentTasks.EvidenceAnswer];
}

/// <summary>A check of one of the three tasks that every incident has. Authors do not write these.</summary>
public abstract record IncidentCheck : Check
{
    public override bool NeedsJournal => true;
}

/// <summary>The tasks and questions of an incident. Their texts and hints are the same for every cause.</summary>
public static class IncidentTasks
{
    public const string Recover = "recover";
    public const string NoDamage = "no-damage";
    public const string Diagnose = "diagnose";

    public const string CauseAnswer = "cause";
    public const string EvidenceAnswer = "evidence";

    /// <summary>
    /// Stored among the answers when a learner opens the review of an unsolved incident. It is not asked, so nobody can clear it.
    /// </summary>
    public const string GaveUp = "gave-up";

    private const string DescribeGroups = "`kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --all-groups`";
    private const string DescribeTopics = "`kafka-topics.sh --bootstrap-server localhost:9092 --describe`";

    private static readonly LabHint recoveryHint = new(null, new LocalizedText(
        $"""
        먼저 차트에서 언제부터, 어느 쪽이 나빠졌는지 보세요. 쓰기가 줄었다면 프로듀서나 브로커를, 랙이 늘었다면 컨슈머를 의심합니다.

        그 시각 앞뒤의 로그를 읽으세요. 배포나 재시작이 있었나요? 처음 나온 WARN이나 ERROR는 무엇인가요?

        모든 파티션의 문제인지 일부의 문제인지 확인하세요: {DescribeGroups}, {DescribeTopics}
        """,
        $"""
        Start with the charts: when did it begin, and on which side? Fewer writes point to producers or brokers, growing lag to consumers.

        Read the logs around that time. Was there a deployment or a restart? What is the first WARN or ERROR?

        Find out whether all partitions are affected or only some: {DescribeGroups}, {DescribeTopics}
        """));

    private static readonly LabHint damageHint = new(null, new LocalizedText(
        "건너뛴 레코드는 오프셋을 되돌려 처리하면 복구됩니다. 그 밖의 피해는 되돌릴 수 없으므로 실습을 다시 시작하세요.",
        "Skipped records are recovered by moving the offsets back. Other damage cannot be undone: restart the lab."));

    private static readonly LabHint diagnosisHint = new(null, new LocalizedText(
        "증상이 아니라 그것을 일으킨 원인을 고르고, 고치기 전의 값을 근거로 적으세요. 로그와 '작업 기록'에 이전 값이 남아 있습니다.",
        "Choose what caused the symptom, and quote the value from before your fix. The logs and “Your steps” still have it."));

    public static IReadOnlyList<LabTaskOutline> Outlines { get; } = [new(Recover, 4), new(NoDamage, 3), new(Diagnose, 3)];

    public static IReadOnlyList<LabAnswer> Answers { get; } =
    [
        new(CauseAnswer, AnswerKind.Choice, new("원인은 무엇이었나요?", "What was the cause?"), null, IncidentCauses.All),
        new(EvidenceAnswer, AnswerKind.Text, new(
            "근거(선택한 원인의 괄호 안에 적힌 항목, 순서 무관)",
            "Evidence (the items in brackets after your chosen cause, in any order)"), null, []),
    ];

    internal static IReadOnlyList<LabTask> Create(Incident incident)
    {
        var delay = incident.Service.MaxDelay.TotalMinutes;
        var hold = incident.Service.Hold.TotalMinutes;
        var recover = new LocalizedText(
            $"""
            서비스를 복구하고, 정상 상태를 클러스터 시간으로 **{hold}분** 동안 유지하세요. 시간은 앞당길 수 있습니다.

            정상 상태의 조건:

            - 밀린 이벤트가 모두 처리되었습니다.
            - 새 이벤트가 기존 복제 계수대로 복제되고 {delay}분 안에 처리됩니다.
            - 클러스터의 모든 복제본이 동기화되어 있습니다.
            """,
            $"""
            Restore the service and keep it healthy for **{hold} minutes** of cluster time. You can fast-forward.

            The service is healthy when:

            - The backlog has been processed.
            - New events are replicated as before and processed within {delay} minutes.
            - All replicas in the cluster are in sync.
            """);
        var noDamage = new LocalizedText(
            "추가 피해를 일으키지 마세요. 정상 이벤트를 건너뛰거나 지우지 말고, 토픽과 프로듀서의 내구성 설정은 잠깐이라도 낮추지 마세요.",
            "Cause no other damage. Do not skip or delete valid events, and do not weaken the durability of the topic or its producers, "
            + "even briefly.");
        var diagnose = new LocalizedText(
            "원인을 고르고 근거를 적으세요. 둘은 함께 채점합니다. **저장한 답은 바꿀 수 없으니** 확인한 뒤에 저장하세요.",
            "Name the cause and give its evidence. They are graded together. **A saved answer cannot be changed**, so check it first.");
        return
        [
            Task(Recover, recover, new RecoveryCheck(incident.Service.Hold), recoveryHint),
            Task(NoDamage, noDamage, new NoDamageCheck(), damageHint) with { After = [Recover] },
            Task(Diagnose, diagnose, new DiagnosisCheck(incident.Cause.Id, incident.Cause.Evidence), diagnosisHint),
        ];
    }

    private static LabTask Task(string id, LocalizedText ask, Check check, LabHint hint) =>
        new(id, Outlines.Single(task => task.Id == id).Points, ask, check, TimeSpan.Zero, TaskMode.Level, [], [hint]);
}
