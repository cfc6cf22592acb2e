using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The three tasks of an incident. Their texts describe symptoms and the learner's own actions, never the cause.</summary>
internal static class IncidentChecks
{
    public static CheckVerdict Evaluate(IncidentCheck check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Incident, "incident", expected, out var reading, out var unknown))
            return unknown;

        var seen = reading.Value!;
        var (holds, observed) = check switch
        {
            _ when scene.Now.Answers.ContainsKey(IncidentTasks.GaveUp) => (false, new LocalizedText(
                "해설을 열었으므로 더 채점하지 않습니다. 그 전에 받은 점수는 남아 있습니다.",
                "You opened the review, so grading has ended. The points that you had earned are kept.")),
            RecoveryCheck recovery => Recovery(recovery, seen),
            DiagnosisCheck diagnosis => Diagnosis(diagnosis, seen, scene.Now.Answers),
            NoDamageCheck damage => Damage(damage, seen, scene.Now.Answers),
        };
        return CheckVerdict.Of(Subject.Application.Truth(Quantities.Rule, holds, wanted: true), expected, observed, reading.Source);
    }

    private static LocalizedText Expected(IncidentCheck check) => check switch
    {
        RecoveryCheck { Hold.TotalMinutes: var minutes } => new(
            $"원인을 없앤 뒤 서비스가 {minutes}분 동안 증상 없이 동작해야 합니다.",
            $"With the cause removed, the service must run for {minutes} minutes without symptoms."),
        DiagnosisCheck => new("장애의 원인을 고르고, 그 근거를 입력해야 합니다.", "You must choose the cause of the incident and enter the evidence for it."),
        NoDamageCheck => new(
            "복구 중에 이벤트가 유실되거나 중복 처리되면 안 됩니다. 내구성을 낮추거나 필요 없는 위험한 변경을 남겨서도 안 됩니다.",
            "Your repair must not lose or repeat events, weaken durability, or leave an unneeded risky change in place."),
    };

    private static (bool Holds, LocalizedText Observed) Recovery(RecoveryCheck check, IncidentSeen seen)
    {
        if (seen.Symptoms.Count == 0 && seen.HealthyFor >= check.Hold)
            return (true, new("서비스가 정상으로 돌아와 유지되고 있습니다.", "The service has recovered and is stable."));
        if (seen.HasEnded)
            return (false, new("시뮬레이션 시간이 끝나 애플리케이션이 멈췄습니다.",
                "The simulation has reached its time limit, and the applications have stopped."));
        if (seen.Symptoms.Count > 0)
            return (false, Describe(seen.Symptoms[0], seen));

        var outlook = seen.CauseRemains
            ? new LocalizedText("지금은 증상이 없지만 원인이 남아 있습니다.", "There is no symptom right now, but the cause is still there.")
            : new LocalizedText("다시 나타나는지 지켜보세요.", "Watch whether it returns.");
        if (seen.LastSymptom is { } last)
            return (false, Words.Join([Describe(last, seen.Fragility), outlook]));
        if (seen.CauseRemains)
            return (false, outlook);
        var minutes = (int)seen.HealthyFor.TotalMinutes;
        return (false, new($"증상이 {minutes}분째 없습니다. 계속 유지되는지 지켜보세요.", $"No symptoms for {minutes} min. Keep monitoring."));
    }

    private static LocalizedText Describe(IncidentSymptom symptom, IncidentSeen seen)
    {
        var minutes = (int)seen.LongestWait.TotalMinutes;
        return symptom switch
        {
            IncidentSymptom.Delayed => new(
                $"처리되지 않은 이벤트가 {Words.Number(seen.Waiting)}건 있고, 가장 오래된 것은 {minutes}분 전에 생겼습니다.",
                $"Unprocessed events: {Words.Number(seen.Waiting)}. The oldest is {minutes} minutes old."),
            IncidentSymptom.Duplicates => new("같은 이벤트가 다시 처리되고 있습니다.", "Events are being processed more than once."),
            IncidentSymptom.OutOfOrder => new("한 고객의 이벤트가 순서가 뒤바뀐 채 처리되고 있습니다.", "A customer's events are being processed out of order."),
            IncidentSymptom.Missing => new("이벤트가 처리되지 않은 채 사라지고 있습니다.", "Events are going missing."),
            _ => DescribeFragile(seen.Fragility),
        };
    }

    private static LocalizedText DescribeFragile(IncidentFragility? fragility)
    {
        var reason = Name(fragility);
        return new($"이벤트는 처리되고 있지만 아직 문제({reason.Ko})가 남아 있습니다.", $"Events are processed, but a problem remains: {reason.En}.");
    }

    private static LocalizedText Name(IncidentFragility? fragility) => fragility switch
    {
        IncidentFragility.NoController => new("활성 컨트롤러 부재", "no active controller"),
        IncidentFragility.ReplicaOutOfSync => new("복제본이 ISR에서 빠짐", "a replica out of sync"),
        IncidentFragility.InternalReplicaOutOfSync => new("내부 토픽의 복제본이 ISR에서 빠짐", "a replica of an internal topic out of sync"),
        IncidentFragility.FewerReplicas => new("복제본이 원래보다 적은 토픽에 기록 중", "writes to a topic with fewer replicas than before"),
        IncidentFragility.LowerMinIsr => new(
            "min.insync.replicas가 원래보다 낮은 토픽에 기록 중", "writes to a topic with a lower min.insync.replicas than before"),
        _ => new("복제본 또는 컨트롤러 이상", "a missing replica or controller"),
    };

    /// <summary>A symptom that comes and goes is absent most of the time, which must not read as good news.</summary>
    private static LocalizedText Describe(SymptomSeen last, IncidentFragility? fragility)
    {
        var minutes = (int)last.Ago.TotalMinutes;
        var name = last.Kind switch
        {
            IncidentSymptom.Delayed => new LocalizedText("처리 지연", "delayed events"),
            IncidentSymptom.Duplicates => new("중복 처리", "repeated events"),
            IncidentSymptom.OutOfOrder => new("처리 순서 역전", "events out of order"),
            IncidentSymptom.Missing => new("이벤트 유실", "lost events"),
            _ => Name(fragility),
        };
        LocalizedText ago = minutes == 0 ? new("조금 전", "just now") : new($"{minutes}분 전", $"{minutes} min ago");
        List<LocalizedText> sentences = [new($"{ago.Ko}에 마지막으로 증상({name.Ko})이 나타났습니다.", $"Last symptom, {ago.En}: {name.En}.")];
        if (last.Recurrences > 0)
        {
            sentences.Add(new(
                $"티켓 접수 뒤 {last.Recurrences}번 재발했습니다.", $"It has recurred {Words.Times(last.Recurrences)} since the ticket."));
        }

        if (last.ExpiredEvents > 0)
            sentences.Add(new(
                $"티켓 접수 뒤 이벤트 {Words.Number(last.ExpiredEvents)}건이 사라졌습니다.",
                $"Events lost since the ticket: {Words.Number(last.ExpiredEvents)}."));
        return Words.Join(sentences);
    }

    private static (bool Holds, LocalizedText Observed) Damage(
        NoDamageCheck check, IncidentSeen seen, IReadOnlyDictionary<string, AnswerSeen> answers)
    {
        if (seen.Damage.Count > 0)
        {
            var sentences = seen.Damage.Select(IncidentWords.Describe).ToList();
            if (seen.Damage.Any(damage => damage.IsPermanent())) sentences.Add(DescribeFinality(seen.Damage));

            return (false, Words.Join(sentences));
        }

        if (seen.Risks.Count > 0 && seen.HealthyFor < check.Hold)
        {
            return (true, new(
                "지금까지 데이터 피해는 없습니다. 위험한 변경이 필요했는지는 서비스가 복구된 뒤에 채점합니다.",
                "No data is damaged so far. Whether your risky changes were needed is graded once the service has recovered."));
        }

        var needless = seen.Risks.Except(check.Justified).ToList();
        if (needless.Count == 0)
            return (true, new("지금까지 복구 작업으로 생긴 피해는 없습니다.", "Your repair has caused no damage so far."));

        // Naming the needless changes would single out the needed one, and with it the cause.
        var summary = new LocalizedText(
            "원인 해결에 필요하지 않은, 되돌릴 수 없거나 위험한 변경이 있습니다.", "You made an irreversible or risky change that the cause did not call for.");
        var withheld = new LocalizedText("진단을 제출하면 어떤 변경인지 표시됩니다.", "It is named here once you have submitted your diagnosis.");
        var details = IncidentDiagnosis.IsFinal(answers) ? needless.ConvertAll(IncidentWords.Describe) : [withheld];
        return (false, Words.Join(details.Prepend(summary)));
    }

    /// <summary>A setting can be restored, so saying that it cannot be undone would puzzle the learner.</summary>
    private static LocalizedText DescribeFinality(IEnumerable<DamageSeen> damage) => damage.Any(item => item.Kind
        is IncidentDamage.Destroyed or IncidentDamage.Replayed or IncidentDamage.HistoryLost or IncidentDamage.TopicDeleted)
        ? new("되돌릴 수 없는 피해이므로 이번 시도에서는 이 단계를 통과할 수 없습니다.", "This damage cannot be undone, so this run can no longer pass the task.")
        : new(
            "그동안 데이터가 유실될 수 있었으므로, 원래대로 되돌려도 이번 시도에서는 이 단계를 통과할 수 없습니다.",
            "That put data at risk, so this run can no longer pass the task, even if you change it back.");

    private static (bool Holds, LocalizedText Observed) Diagnosis(
        DiagnosisCheck check, IncidentSeen seen, IReadOnlyDictionary<string, AnswerSeen> answers)
    {
        var cause = answers.GetValueOrDefault(IncidentTasks.CauseAnswer);
        var evidence = answers.GetValueOrDefault(IncidentTasks.EvidenceAnswer);
        if (cause is not { Text.Length: > 0 } || evidence is not { Text.Length: > 0 })
            return (false, new("원인과 근거를 모두 저장하면 채점합니다.", "This is graded once you save both the cause and the evidence."));
        if (cause.Changes > 0 || evidence.Changes > 0)
            return (false, new("저장한 뒤에 바꾼 답은 채점하지 않습니다.", "An answer that was changed after saving is not graded."));

        var expected = check.Evidence.Fact is { } fact ? seen.Facts.GetValueOrDefault(fact, []) : check.Evidence.Values;
        return cause.Text == check.Cause && QuotedEvidence.Matches(check.Cause, evidence.Text, expected)
            ? (true, new("원인과 근거가 맞습니다.", "The cause and the evidence are right."))
            : check.CanBeCorrected
            ? (false, new("원인이나 근거가 맞지 않습니다. 고쳐서 다시 제출하세요.", "The cause or the evidence is wrong. Correct it and submit again."))
            : (false, new(
                "원인이나 근거가 맞지 않습니다. 저장한 답은 바꿀 수 없습니다.",
                "The cause or the evidence is wrong. A saved answer cannot be changed."));
    }
}
