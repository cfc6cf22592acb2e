using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Labs.Programs;

/// <summary>Puts a run and its events into words.</summary>
public static class RunNarration
{
    private const int MaxRanges = 4;

    public static TimelineEntry ToTimelineEntry(RunEvent entry, bool isViolation = false) =>
        new TimelineEntry(entry.At, entry.Actor, entry.Kind, Describe(entry, InputNoun.Order), isViolation);

    /// <summary>An event in the terms of its run: an exercise has inputs where the course's labs have orders.</summary>
    public static TimelineEntry Narrate(ProgramRun run, RunEvent entry, bool isViolation = false)
    {
        if (run.Exercise is null) return ToTimelineEntry(entry, isViolation);
        LocalizedText text = entry switch
        {
            { Kind: RunEventKind.UnknownResult } => new($"기대와 다른 결과를 씀: {entry.Detail}", $"Wrote a wrong result: {entry.Detail}"),
            { Kind: RunEventKind.Written, Orders: [] } => new($"저장: {entry.Detail}", $"Stored {entry.Detail}"),
            { Kind: RunEventKind.RequestLost, Orders: [] } => new("쓰기를 저장하기 전에 연결을 끊음", "Cut the connection before a write was stored"),
            { Kind: RunEventKind.AckLost, Orders: [] } => new("쓰기를 저장한 뒤 응답 없이 연결을 끊음", "Cut the connection instead of acknowledging"),
            _ => Describe(entry, InputNoun.Input),
        };
        return new TimelineEntry(entry.At, entry.Actor, entry.Kind, text, isViolation);
    }

    /// <summary>The whole history. Where hidden results were wrong, it omits the writes that would tell which of them were right.</summary>
    public static IReadOnlyList<TimelineEntry> NarrateAll(ProgramRun run)
    {
        var hidden = run.Exercise is { } outcome && outcome.Differences.Any(difference => difference.IsHidden) ? outcome.HiddenOrders : [];
        bool GivesAway(RunEvent entry) => hidden.Count > 0
            && entry.Kind is RunEventKind.Written or RunEventKind.DeadLettered or RunEventKind.UnknownResult
            && (entry.Orders is [] || hidden.Any(entry.Concerns));
        return [.. run.Events.Where(entry => !GivesAway(entry)).Select(entry => Narrate(run, entry))];
    }

    /// <summary>Milliseconds as seconds with two decimals.</summary>
    public static string Seconds(int milliseconds) => (milliseconds / 1000m).ToString("0.00", CultureInfo.InvariantCulture);

    public static LocalizedText Name(RunActor actor) => actor switch
    {
        RunActor.Program => new("내 프로그램", "Your program"),
        RunActor.OtherMember => new("다른 멤버", "Other member"),
        RunActor.PreviousInstance => new("이전 인스턴스", "Previous instance"),
        _ => new("실습", "Lab"),
    };

    /// <summary>Where a run stands, and what the learner can do next.</summary>
    public static LocalizedText Status(ProgramRun run)
    {
        if (run.Notice is { } notice) return notice;
        return run.State switch
        {
            RunState.Running => new($"실행 중입니다({run.Round}/{run.Rounds} 라운드).", $"Running: round {run.Round} of {run.Rounds}."),
            RunState.Finished => RunInterruption.Find(new RunHistory(run))?.Text ?? Ending(run),
            RunState.Recorded when run.Note is { } note => note,
            RunState.Recorded => DescribeFailedRecording(run),
            _ => Status(run.State),
        };
    }

    internal static LocalizedText Status(RunState state) => state switch
    {
        RunState.Waiting => new("준비되었습니다. 프로그램을 실행하세요.", "The lab is ready. Start your program."),
        RunState.Running => new("실행 중입니다. 끝나면 채점합니다.", "The run is in progress and will be graded when it ends."),
        RunState.Recorded => new("모범 답안을 기록하는 실행은 채점하지 않습니다.", "A run that records the model solution is not graded."),
        RunState.Slept => new(
            "실행 도중에 연습 클러스터가 일시 중지되어 이번 실행은 채점하지 않습니다. 다른 실습을 두 개 더 열면 일시 중지될 수 있습니다. 새로 실행하세요.",
            "The practice cluster was suspended during the run, so the run does not count. "
            + "Opening two other labs can cause this. Start a new run."),
        RunState.Disturbed => new(
            "실행 도중에 시간, 토픽 또는 브로커가 바뀌어 이번 실행은 채점하지 않습니다. 프로그램을 종료하고 새 실행을 준비하세요.",
            "The time, a topic or a broker was changed during the run, so it does not count. Stop your program and prepare a new run."),
        RunState.ConnectionRefused => new(
            "서버가 혼잡하거나 장애가 있어 연결을 받지 못했으므로 이번 실행은 채점하지 않습니다. 프로그램을 종료하고 잠시 후 새로 실행하세요.",
            "The server was too busy or had an outage, and refused a connection, so the run does not count. "
            + "Stop your program and start a new run in a moment."),
        RunState.Outage => new(
            "실행 도중에 서버 장애가 발생하여 이번 실행은 채점하지 않습니다. 잠시 후 새로 실행하세요.",
            "The server had an outage during the run, so the run does not count. Start a new run in a moment."),
        RunState.Interrupted => new(
            "페이지 새로 고침이나 연결 끊김으로 실행이 중단되어 이번 실행은 채점하지 않습니다. 다시 실행하세요.",
            "The run was interrupted by a page reload or a lost connection, so it is not graded. Run again."),
        RunState.UnsupportedAssignor => new(
            "실습의 가상 멤버가 이 프로그램의 파티션 할당 전략으로는 파티션을 주고받지 못해 이번 실행은 채점하지 않습니다. "
            + "range, roundrobin, sticky, cooperative-sticky 중 하나로 다시 실행하세요.",
            "The lab's simulated member could not exchange partitions under your program's assignor, so the run is not graded. "
            + "Run again with range, roundrobin, sticky or cooperative-sticky."),
        _ => new(
            "페이지나 시작 프로젝트에서 프로그램을 실행하세요. 그 밖의 프로그램은 먼저 새 실행을 준비해야 합니다.",
            "Run your program in the page or from a starter project. For any other program, prepare a new run first."),
    };

    private static LocalizedText DescribeFailedRecording(ProgramRun run)
    {
        var reason = run.Crash?.Describe()
            ?? (run.Exercise is { SkippedBeginning: true } ? ExerciseNotices.SkippedBeginning : Ending(run));
        return new(
            $"{reason.Ko} 이번 실행은 기록하지 않았습니다. 모범 답안은 입력 토픽을 처음부터 읽고, 입력이 끝날 때까지 실행되어야 합니다.",
            $"{reason.En} This run was not recorded. The model must read the input topic from its beginning, and keep running.");
    }

    internal static LocalizedText Ending(ProgramRun run)
    {
        if (run.Ending == RunEnding.Completed)
            return new("실행이 끝났습니다. 통과 여부는 단계별 채점 결과에서 확인하세요.", "The run has ended. The tasks show whether it passed or failed.");

        double silence = RunContract.MaxSilence.TotalSeconds;
        if (run.Stall is { } stall)
        {
            return new(
                $"{stall.Round}/{run.Rounds} 라운드에서 {silence}초 동안 새 결과도 커밋도 없었습니다. 그 뒤로는 부분 점수를 매기기 위해 계속 실행했습니다.",
                $"In round {stall.Round} of {run.Rounds}, nothing new was written or committed for {silence} s. "
                + "The run went on only to measure partial credit.");
        }

        LocalizedText reason = run.Ending switch
        {
            RunEnding.NoProgress when run.Exercise is not null =>
                new("기다리던 읽기, 결과 또는 커밋이 오지 않았습니다.", "an expected read, result or commit did not arrive."),
            RunEnding.NoProgress => new($"{silence}초 동안 새 결과도 커밋도 없었습니다.", $"nothing new was written or committed for {silence} s."),
            RunEnding.Deadline => new("제한 시간이 지났습니다.", "the time limit had passed."),
            RunEnding.Exited when run.Crash is not null => new("프로그램이 오류로 중단되었습니다.", "the program crashed."),
            RunEnding.Exited => new("프로그램이 종료되었습니다.", "the program exited."),
            RunEnding.TooMuch => new("프로그램이 보낸 요청이나 레코드가 너무 많습니다.", "the program sent too many requests or records."),
            RunEnding.NoMember => new("프로그램이 컨슈머 그룹의 멤버가 아닙니다.", "the program was not a member of the consumer group."),
            _ when new RunHistory(run).FindSecondConsumer() is not null => new(
                "프로그램의 컨슈머가 둘 이상이어서 실습의 가상 멤버가 파티션을 받지 못했습니다.",
                "the program had more than one consumer, which left no partition for the lab's simulated member."),
            _ => new("프로그램이 리밸런스를 끝내지 않았습니다.", "the program did not finish the rebalance."),
        };
        return new(
            $"{run.Round}/{run.Rounds} 라운드에서 실행이 끝났습니다. {reason.Ko}",
            $"The run ended in round {run.Round} of {run.Rounds}: {reason.En}");
    }

    /// <summary>"주문 3, 41~57번" and "orders 3, 41 to 57". The Korean always ends in 번, so that the same particles fit.</summary>
    internal static LocalizedText Orders(IEnumerable<int> orders, InputNoun noun)
    {
        var ids = orders.Distinct().Order().ToList();
        var ranges = new List<(int First, int Last)>();
        foreach (int id in ids)
        {
            if (ranges.Count > 0 && ranges[^1].Last == id - 1) ranges[^1] = (ranges[^1].First, id);
            else ranges.Add((id, id));
        }

        string english = ids.Count == 1 ? noun.En : noun.En + "s";
        return new($"{noun.Ko} {Join("~")}번", $"{english} {Join(" to ")}");

        string Join(string to)
        {
            var parts = ranges.Select(range => range.First == range.Last ? $"{range.First}" : $"{range.First}{to}{range.Last}").ToList();
            return string.Join(", ", parts.Count <= MaxRanges ? parts : [.. parts.Take(MaxRanges - 1), "…", parts[^1]]);
        }
    }

    private static LocalizedText Describe(RunEvent entry, InputNoun noun)
    {
        var (ko, en) = Orders(entry.Orders ?? [], noun);
        var (partition, offset, detail) = (entry.Partition, entry.Offset, entry.Detail);
        return entry.Kind switch
        {
            RunEventKind.Sent when entry.Number is { } count => new(
                $"{noun.Ko} {count}건을 한꺼번에 전송. 타임라인에는 그중 {ko}만 표시",
                $"Sent {count} {noun.En}s at once, of which the timeline follows {en}"),
            RunEventKind.Sent => DescribeInput(entry.Records!, noun),
            RunEventKind.Fetched => new($"파티션 {partition}에서 {ko}을 가져옴", $"Fetched {en} from partition {partition}"),
            RunEventKind.Written => DescribeWrite(entry, ko, en),
            RunEventKind.DeadLettered => new($"{ko}을 데드 레터 토픽에 씀", $"Wrote {en} to the dead-letter topic"),
            RunEventKind.UnknownResult when entry.Orders is not null => new(
                $"{ko}의 결과를 잘못된 형식으로 씀: {detail}", $"Wrote the result of {en} in the wrong form: {detail}"),
            RunEventKind.Overtaken => new($"{ko}의 결과를 거꾸로 저장", $"Stored the results of {en} in reverse order"),
            RunEventKind.UnknownResult => new(
                $"어느 {noun.Ko}과도 맞지 않는 결과를 씀: {detail}",
                $"Wrote a result that matches no {noun.En}: {detail}"),
            RunEventKind.WrongKey => new($"{ko}의 키가 고객 ID가 아님", $"Did not use the customer as the key of {en}"),
            RunEventKind.UnknownDeadLetter => new($"입력에 없는 값을 데드 레터 토픽에 씀: {detail}", $"Wrote an altered dead letter: {detail}"),
            RunEventKind.MissingHeader => new($"{ko}의 데드 레터에 error 헤더가 없음", $"Wrote the dead letter of {en} without an error header"),
            RunEventKind.Committed when entry.Transaction is not null => new(
                $"파티션 {partition}의 오프셋({offset})을 트랜잭션에 추가", $"Added offset {offset} of partition {partition} to the transaction"),
            RunEventKind.Committed => new($"파티션 {partition}의 오프셋 {offset} 커밋", $"Committed offset {offset} of partition {partition}"),
            RunEventKind.CommitRefused => new($"커밋이 거부됨({detail})", $"Had a commit rejected ({detail})"),
            RunEventKind.TransactionCommitted => new("트랜잭션 커밋", "Committed the transaction"),
            RunEventKind.TransactionAborted => new("트랜잭션 중단", "Aborted the transaction"),
            RunEventKind.Joined => new("그룹에 참여", "Joined the group"),
            RunEventKind.Assigned when detail is "" => new("할당받은 파티션 없음", "Was assigned no partitions"),
            RunEventKind.Assigned => new($"할당받은 파티션: {detail}", $"Was assigned partitions: {detail}"),
            RunEventKind.Left => new("그룹에서 나감", "Left the group"),
            RunEventKind.Expired => new("제때 응답하지 않아 그룹에서 제외됨", "Was removed from the group for not responding in time"),
            RunEventKind.Disconnected => new("연결을 닫음", "Closed its connections"),
            RunEventKind.WriteHeld => new($"{ko}의 쓰기를 저장하지 않고 지연시킴", $"Stalled the write of {en} before storing it"),
            RunEventKind.WriteRefused when entry.Number == 0 => new(
                $"{ko}의 쓰기를 거부하고 연결을 끊음", $"Rejected the write of {en} and closed the connection"),
            RunEventKind.WriteRefused when entry.Number == 1 => new(
                $"{ko}의 쓰기를 거부(NOT_LEADER_OR_FOLLOWER)", $"Rejected the write of {en} (NOT_LEADER_OR_FOLLOWER)"),
            RunEventKind.WriteRefused => new($"{ko}의 쓰기를 거부(NOT_ENOUGH_REPLICAS)", $"Rejected the write of {en} (NOT_ENOUGH_REPLICAS)"),
            RunEventKind.RequestLost => new($"{ko}의 쓰기를 저장하기 전에 연결을 끊음", $"Cut the connection before the write of {en} was stored"),
            RunEventKind.AckLost => new($"{ko}의 쓰기를 저장한 뒤 응답 없이 연결을 끊음", $"Cut the connection instead of acknowledging {en}"),
            RunEventKind.AckHeld => new($"{ko}의 쓰기를 저장한 뒤 응답을 지연시킴", $"Stored the write of {en}, and stalled its acknowledgement"),
            RunEventKind.Excused => new(
                $"추가 라운드에서 실행이 끝나 {ko}은 완료하지 않아도 됨", $"Ended the run in an extra round, so {en} need not be finished"),
            RunEventKind.LeaderKilled when entry.Orders is [] => new("리더를 강제 종료", "Killed the leader"),
            RunEventKind.LeaderKilled => new($"{ko}이 복제되기 전에 리더를 강제 종료", $"Killed the leader before it had replicated {en}"),
            RunEventKind.WorkSkipped => new($"{ko}의 느린 처리를 건너뜀", $"Skipped the slow processing of {en}"),
            RunEventKind.ReadHeld => new($"출력 토픽 읽기를 오프셋 {offset}에서 지연시킴", $"Stalled a read of the output at offset {offset}"),
            RunEventKind.TransactionFailed when detail is not null => new(
                $"트랜잭션의 요청을 거부({detail})", $"Rejected a request of the transaction ({detail})"),
            _ => new("트랜잭션의 오프셋을 거부(ILLEGAL_GENERATION)", "Rejected the offsets of the transaction (ILLEGAL_GENERATION)"),
        };
    }

    private static LocalizedText DescribeWrite(RunEvent entry, string ko, string en)
    {
        LocalizedText how = entry switch
        {
            { Transaction: not null } => new("(트랜잭션)", " (in a transaction)"),
            { Number: 0 or 1 } => new($"(acks={entry.Number})", $" (acks={entry.Number})"),
            _ => LocalizedText.Same(""),
        };
        return new(
            $"{ko}의 결과를 출력 파티션 {entry.Partition}에 저장{how.Ko}",
            $"Stored the result of {en} in output partition {entry.Partition}{how.En}");
    }

    private static LocalizedText DescribeInput(IReadOnlyList<InputRecord> records, InputNoun noun)
    {
        var parts = records.GroupBy(record => record.Kind == InputKind.NoResult ? InputKind.Order : record.Kind).Select(group =>
        {
            var (ko, en) = Orders(group.Select(record => record.Order), noun);
            return group.Key switch
            {
                InputKind.Slow => new LocalizedText($"{ko}(느린 {noun.Ko})", $"{en} (slow)"),
                InputKind.Resent => new LocalizedText($"{ko}(재전송)", $"{en} (again)"),
                InputKind.Malformed => new LocalizedText($"{ko}(형식 오류)", $"{en} (malformed)"),
                InputKind.Aborted => new LocalizedText($"{ko}(중단된 트랜잭션)", $"{en} (in an aborted transaction)"),
                _ => new LocalizedText(ko, en),
            };
        }).ToList();
        string ko = string.Join(", ", parts.Select(part => part.Ko));
        string en = string.Join("; ", parts.Select(part => part.En));
        if (records is not [var only]) return new($"{ko} 전송", $"Sent {en}");
        return new(
            $"{ko} 전송: 파티션 {only.Partition}, 오프셋 {only.Offset}", $"Sent {en} to partition {only.Partition}, offset {only.Offset}");
    }
}
