using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Programs;

/// <summary>
/// The hints that differ for KafkaJS. It has no poll loop, send buffer or revoke callback, commits when a handler returns, and retries
/// each send separately, so advice for the other clients would fail the lab.
/// </summary>
internal static class KafkaJsHints
{
    private static readonly LocalizedText AwaitSend = new(
        "KafkaJS는 핸들러가 끝나면 그 레코드를 처리한 것으로 보고 커밋합니다. `producer.send`는 결과가 저장되기 전에 Promise부터 "
        + "반환합니다.\n\n"
        + "핸들러 안에서 `await producer.send(…)`로 기다리고, 오류를 삼키는 `.catch(…)`는 지우세요. 직접 커밋한다면 그 뒤에 그 "
        + "레코드까지만 커밋하세요.",
        "KafkaJS takes a record as finished, and commits it, when your handler returns. `producer.send` returns a promise "
        + "before the result is stored.\n\n"
        + "Write `await producer.send(…)` in the handler, and remove any `.catch(…)` that swallows its error. If you commit "
        + "yourself, do so after that, and no further than that record.");

    private static readonly LocalizedText CommitEachRecord = new(
        "파티션을 넘겨받은 멤버는 커밋된 오프셋부터 읽습니다. KafkaJS에는 파티션을 반납하기 직전에 커밋할 콜백이 없습니다.\n\n"
        + "오프셋을 모아 두거나 타이머로 커밋하지 마세요. `eachMessage`에서 `await producer.send(…)` 바로 뒤에 `await "
        + "consumer.commitOffsets(…)`로 그 레코드의 오프셋 + 1을 커밋하세요.",
        "A partition's next owner starts at the committed offset, and KafkaJS has no callback in which to commit before a "
        + "revocation.\n\n"
        + "Do not collect offsets or commit on a timer. In `eachMessage`, follow `await producer.send(…)` with `await "
        + "consumer.commitOffsets(…)` for that record's offset plus one.");

    private static readonly LocalizedText FinishInHandler = new(
        "핸들러가 끝나면 KafkaJS는 다음 레코드로 넘어가고 커밋합니다. 백그라운드로 넘긴 작업은 기다리지 않습니다.\n\n"
        + "느린 처리와 전송을 모두 핸들러 안에서 `await`하고, 그동안 `setInterval`로 1초마다 `heartbeat()`를 호출하세요.",
        "When your handler returns, KafkaJS moves on and commits. It does not wait for work in the background.\n\n"
        + "`await` both the slow work and the send in the handler. Meanwhile, call `heartbeat()` every second with "
        + "`setInterval`.");

    private static readonly LocalizedText PassErrorOn = new(
        "KafkaJS는 재시도(기본 5번)를 다 쓰면 `producer.send`에서 오류를 냅니다. 그 오류를 로그만 남기고 넘어가면 레코드가 사라집니다.\n\n"
        + "`await producer.send(…)`로 기다리고, 오류를 삼키는 `.catch(…)`나 `catch` 블록을 지우세요. 핸들러가 오류를 던져야 그"
        + " 레코드를 건너뛰지 않습니다. `retry.retries`도 낮추지 마세요.",
        "When KafkaJS runs out of retries, five by default, `producer.send` rejects. If the program only logs that, the record"
        + " is lost.\n\n"
        + "Write `await producer.send(…)`, and remove the `.catch(…)` or `catch` block that swallows its error: a handler that "
        + "throws does not skip its record. Do not lower `retry.retries`.");

    private static readonly LocalizedText CommitProcessed = new(
        "처리한 레코드는 파티션마다 5초쯤 안에 커밋해야 합니다. `autoCommit: false`이면 KafkaJS는 아무것도 커밋하지 않습니다.\n\n"
        + "`groupId`를 확인하세요. 자동 커밋을 껐다면 레코드마다 `await consumer.commitOffsets(…)`를, 트랜잭션에서는 `await"
        + " transaction.sendOffsets(…)`를 호출하세요.",
        "Each partition's processed records must be committed within about 5 seconds. With `autoCommit: false`, KafkaJS "
        + "commits nothing.\n\n"
        + "Check `groupId`. Without auto-commit, call `await consumer.commitOffsets(…)` for each record, or `await "
        + "transaction.sendOffsets(…)` in a transaction.");

    private static readonly LocalizedText KeepConsuming = new(
        "KafkaJS는 핸들러가 끝나야 다음 레코드를 가져오고 리밸런스에도 참여합니다.\n\n"
        + "끝나지 않는 `await`나 `resume`하지 않은 `pause`가 없는지, 출력에 컨슈머를 멈춘 오류가 없는지 확인하세요.",
        "KafkaJS fetches more records, and takes part in a rebalance, only after your handler has returned.\n\n"
        + "Look for an `await` that never ends, a `pause` without a `resume`, or an error in the output that stopped the "
        + "consumer.");

    private static readonly Dictionary<LocalizedText, LocalizedText> OtherHints = new()
    {
        [ProgramHints.AwaitWrite] = AwaitSend,
        [ProgramHints.CommitOwnOffset] = AwaitSend,
        [ProgramHints.NoTimedCommit] = AwaitSend,
        [ProgramHints.FlushOnRevoke] = CommitEachRecord,
        [ProgramHints.CommitOnRevoke] = CommitEachRecord,
        [ProgramHints.CommitFinishedPrefix] = FinishInHandler,
        [ProgramHints.PauseWhilePolling] = FinishInHandler,
        [ProgramHints.Retry] = PassErrorOn,
        [ProgramHints.RetriesExhausted] = PassErrorOn,
        [ProgramHints.CommitRegularly] = CommitProcessed,
        [ProgramHints.CommitEveryPartition] = CommitProcessed,
        [ProgramHints.KeepPolling] = KeepConsuming,
        [ProgramHints.FinishRebalance] = KeepConsuming,
        [ProgramHints.CheckTimeout] = new(
            "`Promise.race` 등으로 기다리기를 그만두어도 쓰기가 끝난 것은 아닙니다.\n\n"
            + "제한 시간 없이 `await producer.send(…)`로 기다리고, 오류는 핸들러 밖으로 던지세요.",
            "A write is not finished just because you stop waiting for it, as with `Promise.race`.\n\n"
            + "Write `await producer.send(…)` without a timeout, and let the handler throw its error."),
        [ProgramHints.AcksAll] = new(
            "응답을 요청하지 않으면 `producer.send`는 레코드를 소켓에 쓰자마자 성공합니다.\n\n"
            + "`producer.send`에서 `acks` 옵션을 지우세요. 기본값 -1은 ISR 전체를 기다립니다.",
            "If it asks for no response, `producer.send` succeeds once the record is on the socket.\n\n"
            + "Remove `acks` from `producer.send`. The default, -1, waits for all in-sync replicas."),
        [ProgramHints.SendInOrder] = new(
            "KafkaJS는 `producer.send` 호출마다 따로 재시도합니다. `idempotent`나 `maxInFlightRequests`를 설정해도 뒤의"
            + " 호출이 재시도를 앞지를 수 있습니다.\n\n"
            + "`await producer.send(…)`로 한 주문이 저장된 뒤에 다음 주문을 보내세요. 오류를 삼키는 `.catch(…)`도 지우세요.",
            "KafkaJS retries each call of `producer.send` separately. A later call can overtake a retry, even with `idempotent` "
            + "or `maxInFlightRequests`.\n\n"
            + "Write `await producer.send(…)`, so that one order is stored before the next is sent. Remove any `.catch(…)` that "
            + "swallows its error."),
        [ProgramHints.Subscribe] = new(
            "프로그램이 실습의 컨슈머 그룹에 참여하지 않았습니다.\n\n"
            + "`groupId: lab.GROUP`으로 컨슈머를 만들고, `consumer.subscribe` 뒤에 `consumer.run`을 호출하세요.",
            "The program did not join the lab's consumer group.\n\n"
            + "Create the consumer with `groupId: lab.GROUP`, and call `consumer.subscribe` and then `consumer.run`."),
        [ProgramHints.RestoreIds] = new(
            "메모리의 주문 번호는 프로세스와 함께 사라집니다. 이미 처리한 주문의 기록은 출력 토픽에 있습니다.\n\n"
            + "주문을 읽기 전에 `admin.fetchTopicOffsets`로 출력 토픽의 끝(`high`)을 조회하세요. 새 `groupId`의 컨슈머로 처음부터 "
            + "오프셋 `high - 1`까지 읽어 주문 번호를 모두 복원합니다.",
            "Ids in memory are lost with the process. The output records what has been processed.\n\n"
            + "Before you read orders, get the output's end (`high`) from `admin.fetchTopicOffsets`. With a consumer that has a new"
            + " `groupId`, read from the beginning to offset `high - 1`, and keep every id."),
        [ProgramHints.RememberIds] = new(
            "같은 주문은 바로 뒤에도, 한참 뒤에도 다시 올 수 있습니다.\n\n"
            + "`await producer.send(…)`가 끝나면 바로 주문 번호를 기록하고, 오래된 번호도 지우지 마세요.",
            "An order can come again at once, or much later.\n\n"
            + "Remember an id right after `await producer.send(…)`, and do not forget old ones."),
    };

    /// <summary>For these the idea is the same, and only the second step differs.</summary>
    private static readonly Dictionary<LocalizedText, LocalizedText> OtherFixes = new()
    {
        [ProgramHints.AwaitDeadLetter] = new(
            "데드 레터도 `await producer.send(…)`로 기다리고, 그 오류를 삼키지 마세요.",
            "Write `await producer.send(…)` for a dead letter too, and do not swallow its error."),
        [ProgramHints.ShortTimeouts] = new(
            "컨슈머의 `rebalanceTimeout`과 `sessionTimeout`을 6000으로 두세요.",
            "Set the consumer's `rebalanceTimeout` and `sessionTimeout` to 6000."),
        [ProgramHints.Idempotence] = new(
            "프로듀서 옵션에 `idempotent: true`를 추가하고, `producer.send`의 `acks`는 지우세요. 재시도는 프로듀서에 맡깁니다.",
            "Add `idempotent: true` to the producer's options, remove `acks` from `producer.send`, and leave the retries to the producer."),
        [ProgramHints.NoResend] = new(
            "직접 다시 보내지 말고, 프로듀서에 `retry: { retries: 20, maxRetryTime: 2000 }` 옵션을 지정하세요.",
            "Do not send it again yourself. Give the producer `retry: { retries: 20, maxRetryTime: 2000 }`."),
        [ProgramHints.OutlastElection] = new(
            "프로듀서에 `retry: { retries: 20, maxRetryTime: 2000 }` 옵션을 지정하고, 전송마다 `await`하세요.",
            "Give the producer `retry: { retries: 20, maxRetryTime: 2000 }`, and `await` every send."),
        [ProgramHints.SeekAfterAbort] = new(
            "`await transaction.abort()` 뒤에 `consumer.seek({ topic, partition, offset })`으로 그 트랜잭션의 첫 레코드로 돌아가세요.",
            "After `await transaction.abort()`, return to its first record with `consumer.seek({ topic, partition, offset })`."),
        [ProgramHints.OnlyTransactionCommits] = new(
            "`consumer.run`에 `autoCommit: false`를 지정하고, `consumer.commitOffsets`도 호출하지 마세요.",
            "Pass `autoCommit: false` to `consumer.run`, and do not call `consumer.commitOffsets`."),
        [ProgramHints.OffsetsInTransaction] = new(
            "`autoCommit: false`로 두고 `transaction.sendOffsets` 뒤에 커밋하세요. 실패하면 `transaction.abort` 뒤에 `consumer.seek`로 돌아갑니다.",
            "Use `autoCommit: false` and `transaction.sendOffsets`. After a failure, call `transaction.abort` and `consumer.seek` back."),
        [ProgramHints.StartAtBeginning] = new(
            "`consumer.subscribe`에 `fromBeginning: true`를 지정하세요.",
            "Pass `fromBeginning: true` to `consumer.subscribe`."),
        [ProgramHints.OneConsumer] = new(
            "이 그룹의 컨슈머는 하나만 만들고, 이전에 실행한 프로그램이 남아 있으면 종료하세요.",
            "Create only one consumer in this group, and stop any earlier copy of the program that still runs."),
    };

    public static LocalizedText Replace(LocalizedText hint) => OtherFixes.TryGetValue(hint, out var fix)
        ? new($"{HintSteps.Of(hint.Ko)[0]}\n\n{fix.Ko}", $"{HintSteps.Of(hint.En)[0]}\n\n{fix.En}")
        : OtherHints.GetValueOrDefault(hint, hint);
}
