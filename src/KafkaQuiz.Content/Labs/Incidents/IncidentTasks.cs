namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>The service has been healthy for <paramref name="Hold"/> of cluster time.</summary>
public sealed record RecoveryCheck(TimeSpan Hold) : IncidentCheck;

/// <summary>Nothing was skipped, deleted or weakened since the ticket, and no needless risk was taken.</summary>
public sealed record NoDamageCheck : IncidentCheck
{
    /// <summary>The risky changes that the cause calls for.</summary>
    public IReadOnlyList<IncidentRisk> Justified { get; init; } = [];

    /// <summary>Risks are judged once the service has been healthy for this long. An earlier verdict would reveal the cause.</summary>
    public TimeSpan Hold { get; init; }
}

/// <summary>The learner has named the cause and quoted its evidence.</summary>
public sealed record DiagnosisCheck(string Cause, IncidentEvidence Evidence) : IncidentCheck
{
    /// <summary>Whether a wrong diagnosis may be replaced, as in a guided incident.</summary>
    internal bool CanBeCorrected { get; init; }

    public override IReadOnlyList<string> Answers => [IncidentTasks.CauseAnswer, IncidentTasks.EvidenceAnswer];
}

/// <summary>A check of one of the three tasks that every incident has. Authors do not write these.</summary>
public closed record IncidentCheck : Check
{
    public override bool NeedsJournal => true;
}

/// <summary>The tasks and questions of an incident. Only their hints depend on the cause.</summary>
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

    /// <summary>Stored like an answer if an earlier attempt at the assigned incident named a wrong cause.</summary>
    public const string WrongBefore = "wrong-before";

    private static readonly LabHint damageHint = new(null, new LocalizedText(
        "'작업 기록'을 보고 원인과 상관없이 바꾼 설정을 원래 값으로 되돌리세요. 건너뛴 레코드는 오프셋을 되돌려 처리하면 복구됩니다. "
        + "지운 레코드, 추가한 파티션, 내구성을 낮춘 기록은 되돌릴 수 없으므로 실습을 다시 시작하세요.",
        "Go through “Your steps” and restore the settings that had nothing to do with the cause. Skipped records are recovered by moving "
        + "the offsets back. Deleted records, added partitions and a period of lower durability cannot be undone: restart the lab."));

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

            - 원인이 해결되어 증상이 다시 나타나지 않습니다.
            - 밀린 이벤트가 모두 처리되었습니다.
            - 새 이벤트가 기존 복제 계수대로 복제되고 {delay}분 안에 처리됩니다.
            - 클러스터의 모든 복제본이 동기화되어 있습니다.
            """,
            $"""
            Restore the service and keep it healthy for **{hold} minutes** of cluster time. You can fast-forward.

            The service is healthy when:

            - The cause is gone, so that the symptom will not return.
            - The backlog has been processed.
            - New events are replicated as before and processed within {delay} minutes.
            - All replicas in the cluster are in sync.
            """);
        var noDamage = new LocalizedText(
            """
            추가 피해를 일으키지 마세요.

            - 정상 이벤트를 건너뛰지 말고, 이미 처리한 것도 보존 기간 동안 토픽에 남겨 두세요.
            - 이미 처리한 이벤트를 불필요하게 다시 처리하지 마세요.
            - 토픽과 프로듀서의 내구성 설정은 잠깐이라도 낮추지 마세요.
            - 되돌릴 수 없거나 위험한 변경은 그 변경으로 원인이 해결될 때만 남겨 두세요. 파티션 추가, 복제본 삭제, 키나 파티셔너 변경, 오류
              건너뛰기, 크기 한도나 컨슈머 제한 시간 상향이 여기에 해당합니다. 이런 설정은 시험 삼아 바꿨더라도 되돌리면 감점하지 않습니다.
            """,
            """
            Cause no other damage.

            - Skip no valid event, and keep even the processed ones in the topic for its retention period.
            - Do not needlessly reprocess events that are already done.
            - Do not weaken the durability of the topic or its producers, even briefly.
            - Keep an irreversible or risky change only if it fixes the cause: more partitions, a wiped replica, another key or partitioner,
              skipping errors, a higher size limit or a longer consumer timeout. Trying such a setting costs nothing if you restore it.
            """);
        var diagnose = new LocalizedText(
            "원인을 고르고 근거를 적으세요. 둘은 함께 채점합니다. **저장한 답은 바꿀 수 없으니** 확인한 뒤에 저장하세요.",
            "Name the cause and give its evidence. They are graded together. **A saved answer cannot be changed**, so check it first.");
        if (incident.Guide is not null)
        {
            diagnose = new(
                "원인을 고르고 근거를 적으세요. 둘은 함께 채점합니다. 틀리면 고쳐서 다시 제출할 수 있습니다.",
                "Name the cause and give its evidence. They are graded together. If they are wrong, you can try again.");
        }

        var diagnosisCheck = new DiagnosisCheck(incident.Cause.Id, incident.Cause.Evidence) { CanBeCorrected = incident.Guide is not null };
        var damageCheck = new NoDamageCheck { Justified = IncidentCauses.GetJustifiedRisks(incident), Hold = incident.Service.Hold };
        return
        [
            Task(Recover, recover, new RecoveryCheck(incident.Service.Hold), IncidentHints.ForRecovery(incident)),
            Task(NoDamage, noDamage, damageCheck, damageHint) with { After = [Recover] },
            Task(Diagnose, diagnose, diagnosisCheck, IncidentHints.ForDiagnosis(incident)),
        ];
    }

    private static LabTask Task(string id, LocalizedText ask, Check check, LabHint hint) =>
        new(id, Outlines.Single(task => task.Id == id).Points, ask, check, TimeSpan.Zero, TaskMode.Level, [], [hint]);
}
