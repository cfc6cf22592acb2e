namespace KafkaQuiz.Content.Labs.Incidents.Own;

/// <summary>What the simulation of each of <see cref="IncidentCauses"/> shows, so that an author picks one that fits her ticket.</summary>
public static class CauseSymptoms
{
    private static readonly Dictionary<string, LocalizedText> symptoms = new()
    {
        ["hot-key"] = new("파티션 하나에만 랙이 쌓임", "one partition lags"),
        ["key-missing"] = new("이벤트 순서가 뒤바뀜", "events are out of order"),
        ["oversized-records"] = new("큰 레코드의 쓰기만 실패함", "writes of large records fail"),
        ["typo-topic"] = new("오류 없이 레코드가 빠짐", "records go missing without an error"),
        ["partitions-added"] = new("이벤트 순서가 뒤바뀜", "events are out of order"),
        ["too-few-consumers"] = new("모든 파티션에 랙이 쌓임", "all partitions lag"),
        ["idle-consumers"] = new("컨슈머를 늘려도 랙이 쌓임", "the lag grows despite more consumers"),
        ["rebalance-loop"] = new("같은 레코드를 반복 처리하고 랙이 쌓임", "records are processed repeatedly, and the lag grows"),
        ["poison-record"] = new("파티션 하나가 멈춤", "one partition is stuck"),
        ["renamed-group"] = new("레코드를 건너뜀", "records are skipped"),
        ["offsets-reset"] = new("레코드를 건너뜀", "records are skipped"),
        ["short-retention"] = new("배치 작업의 결과에 누락이 생김", "a batch job has gaps"),
        ["shrunken-isr"] = new("일부 파티션에 쓴 레코드가 도착하지 않음", "writes to some partitions do not arrive"),
        ["piled-leaders"] = new("쓰기가 느려짐", "writes are slow"),
        ["wrong-listener"] = new("일부 파티션을 읽지도 쓰지도 못함", "clients cannot reach some partitions"),
        ["full-disk"] = new("브로커가 멈추고 파티션이 오프라인이 됨", "a broker halts, and partitions go offline"),
        ["lost-quorum"] = new("노드 여러 대가 내려가 쓰기가 멈춤", "several nodes are down, and writes stop"),
        ["lost-access"] = new("프로듀서 하나의 쓰기가 모두 거부됨", "all writes of one producer are refused"),
    };

    /// <summary>The symptom of a cause in the scenario that the draft gets with it.</summary>
    public static LocalizedText Describe(string cause, IncidentDraft draft)
    {
        // Only the batch job's consumer starts new partitions at their end.
        return symptoms[(cause, draft.BasedOn) is ("partitions-added", "gaps-in-the-report") ? "short-retention" : cause];
    }
}
