using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Programs;

/// <summary>
/// The hint for each cause that the rules detect, in two steps of Markdown: the idea, and then the fix. They use Kafka's usual names, and
/// <see cref="ClientHints"/> fits them to the program's client.
/// </summary>
internal static class ProgramHints
{
    public static LocalizedText AwaitWrite { get; } = new(
        "커밋은 결과가 브로커에 저장된 뒤에만 할 수 있습니다. 비동기 전송은 호출이 끝나도 아직 저장된 것이 아닙니다.\n\n"
        + "전송 결과를 기다려 성공을 확인한 뒤, 그 레코드까지만 커밋하세요.",
        "A commit must come after its results are stored. When an asynchronous send returns, the record is not stored yet.\n\n"
        + "Wait for the outcome, check it, and commit no further than that record.");

    public static LocalizedText CommitOwnOffset { get; } = new(
        "인자 없는 커밋은 컨슈머의 현재 위치를 커밋합니다. 여기에는 `poll`이 반환한 레코드가 처리 여부와 상관없이 모두 포함됩니다.\n\n"
        + "결과가 저장된 레코드의 오프셋에 1을 더해 직접 넘기거나, 그 `poll`의 결과가 모두 저장된 뒤에 커밋하세요.",
        "A commit without arguments commits the consumer's position, which covers all that `poll` has returned, finished or not.\n\n"
        + "Pass the offset after the record whose result is stored, or commit only when all results of the `poll` are stored.");

    public static LocalizedText NoTimedCommit { get; } = new(
        "자동 커밋이나 타이머로 하는 커밋은 쓰기가 끝났는지와 상관없이 실행됩니다.\n\n"
        + "`enable.auto.commit=false`로 설정하고, 주기적으로 커밋할 때도 먼저 프로듀서를 `flush`하세요.",
        "Auto-commit, or a commit on a timer, runs whether or not the writes have finished.\n\n"
        + "Set `enable.auto.commit=false`, and `flush` the producer before a periodic commit too.");

    public static LocalizedText CheckTimeout { get; } = new(
        "`flush(10)`처럼 제한 시간이 있는 대기는 쓰기가 끝나지 않아도 시간이 지나면 끝납니다.\n\n"
        + "대기의 반환값이나 예외를 확인하세요. 끝나지 않은 쓰기가 있으면 계속 기다리거나, 커밋하지 않고 종료합니다.",
        "A wait with a timeout, such as `flush(10)`, ends when the time is up, even if a write is unfinished.\n\n"
        + "Check what the wait returns or throws. While a write is unfinished, keep waiting, or stop without a commit.");

    public static LocalizedText AwaitDeadLetter { get; } = new(
        "데드 레터도 결과입니다. 저장되기 전에 커밋하면 그 레코드는 어디에도 남지 않을 수 있습니다.\n\n"
        + "데드 레터 전송도 응답을 기다린 뒤 커밋하세요.",
        "A dead letter is a result too. A commit before it is stored may lose the record.\n\n"
        + "Wait for the acknowledgement of a dead letter before you commit.");

    public static LocalizedText FlushOnRevoke { get; } = new(
        "파티션을 반납하는 순간에도 응답을 기다리는 쓰기나 처리하지 않은 레코드가 남아 있을 수 있습니다.\n\n"
        + "revoke 콜백에서도 먼저 프로듀서를 `flush`한 뒤 커밋하세요. 반납한 파티션의 남은 레코드는 버립니다.",
        "When a partition is revoked, writes may still be in flight, and fetched records may still be waiting.\n\n"
        + "In the revoke callback too, `flush` the producer before you commit. Drop the waiting records of revoked partitions.");

    public static LocalizedText CommitOnRevoke { get; } = new(
        "파티션을 넘겨받은 멤버는 커밋된 오프셋부터 읽으므로, 커밋하지 않고 반납한 레코드는 다시 처리됩니다.\n\n"
        + "revoke 콜백에서 커밋하세요.",
        "A partition's next owner starts at the committed offset, so it repeats the records that were given up without a commit.\n\n"
        + "Commit in the revoke callback.");

    public static LocalizedText CommitFinishedPrefix { get; } = new(
        "오프셋을 커밋하면 그 앞의 레코드가 모두 끝났다는 뜻이 됩니다. 느린 주문은 아직 처리 중이었습니다.\n\n"
        + "자동 커밋을 끄고, 파티션마다 빈틈없이 끝난 곳까지만 커밋하세요. 뒤 주문이 먼저 끝나도 기다려야 합니다.",
        "Committing an offset declares every record before it finished. The slow order was still being processed.\n\n"
        + "Turn auto-commit off, and commit each partition only up to its first unfinished order, even if later ones are done.");

    public static LocalizedText PauseWhilePolling { get; } = new(
        "그룹에 남으려고 호출한 `poll`도 레코드를 반환하고, 그 레코드는 다시 오지 않습니다.\n\n"
        + "처리하는 동안 할당된 파티션을 모두 `pause`하고 끝나면 `resume`하세요. 또는 받은 레코드를 보관했다가 처리하세요.",
        "A `poll` that is only meant to keep the membership returns records too, and they do not come again.\n\n"
        + "`pause` all assigned partitions during the work and `resume` them after it, or keep those records for later.");

    public static LocalizedText DoNotSkip { get; } = new(
        "이 레코드의 쓰기는 커밋 전에도 후에도 도착하지 않았습니다. 프로그램이 레코드를 건너뛰고 그 뒤의 오프셋을 커밋했습니다.\n\n"
        + "레코드를 건너뛰는 경로를 확인하세요. 반복문을 빠져나가는 예외나 `break`, 또는 새 레코드까지 걸러 내는 중복 검사일 수 있습니다.",
        "No write of this record arrived, before the commit or after it. The program skipped the record and committed past it.\n\n"
        + "Check the paths that skip a record: an exception or a `break` that leaves the loop, or a test that takes it for a duplicate.");

    public static LocalizedText DoSlowWork { get; } = new(
        "느린 처리는 이 실습의 전제이므로 생략하거나 줄일 수 없습니다.\n\n"
        + "모든 주문에 `process`를 호출하고, 끝난 뒤에 결과를 쓰세요.",
        "The slow work is the premise of this lab, so it cannot be skipped or shortened.\n\n"
        + "Call `process` for every order, and write the result after it returns.");

    public static LocalizedText ShortTimeouts { get; } = new(
        "제한 시간을 늘리면 정말 멈춘 컨슈머도 그만큼 늦게 발견됩니다.\n\n"
        + "`max.poll.interval.ms`와 `session.timeout.ms`를 6000으로 두세요.",
        "With longer timeouts, a consumer that really hangs is noticed later too.\n\n"
        + "Set `max.poll.interval.ms` and `session.timeout.ms` to 6000.");

    public static LocalizedText AcksAll { get; } = new(
        "응답을 요청하지 않는 프로듀서는 레코드를 소켓에 쓰자마자 성공으로 처리합니다. `flush`해도 마찬가지입니다.\n\n"
        + "`acks=all`로 설정하세요.",
        "A producer that asks for no response reports success once the record is on the socket, even if you `flush`.\n\n"
        + "Set `acks=all`.");

    public static LocalizedText Retry { get; } = new(
        "일시적인 오류로 실패한 쓰기는 다시 보내야 합니다. `flush`는 실패한 쓰기가 있어도 정상적으로 반환됩니다.\n\n"
        + "프로듀서의 재시도(`retries`)를 켜고, 전송마다 최종 결과를 확인하세요.",
        "A write that fails with a temporary error has to be sent again. `flush` returns normally even if a write has failed.\n\n"
        + "Let the producer retry (`retries`), and check the final outcome of every send.");

    public static LocalizedText RetriesExhausted { get; } = new(
        "프로듀서는 재시도를 다 쓰면 오류를 알립니다. 그 오류를 무시하거나 로그만 남기면 레코드가 사라집니다.\n\n"
        + "`retries`, `delivery.timeout.ms` 설정을 기본값으로 두세요. 그래도 전송이 실패하면 다음 레코드로 넘어가지 말고 종료하세요.",
        "A producer that runs out of retries reports an error. If the program ignores it, or only logs it, the record is lost.\n\n"
        + "Leave `retries` and `delivery.timeout.ms` at their defaults. If a send still fails, stop instead of going on.");

    public static LocalizedText Idempotence { get; } = new(
        "응답이 늦거나 오지 않아도 레코드는 저장되었을 수 있습니다. 애플리케이션이 직접 다시 보내면 새 레코드가 됩니다.\n\n"
        + "`enable.idempotence=true`로 설정하고 재시도는 프로듀서에 맡기세요.",
        "A record may be stored although its response is late or lost. If your own code sends it again, it counts as new.\n\n"
        + "Set `enable.idempotence=true`, and leave the retries to the producer.");

    public static LocalizedText NoResend { get; } = new(
        "멱등성은 프로듀서 자신의 재시도만 걸러 냅니다. 시간 초과된 쓰기도 저장되었을 수 있고, 코드에서 다시 보내면 새 레코드가 됩니다.\n\n"
        + "직접 다시 보내지 말고, `delivery.timeout.ms`를 넉넉히 두어 같은 프로듀서가 재시도하게 하세요.",
        "Idempotence covers only the producer's own retries. A write that timed out may be stored, and a resend by your code is new.\n\n"
        + "Do not send it again yourself. Allow a generous `delivery.timeout.ms`, and let the same producer retry.");

    public static LocalizedText OutlastElection { get; } = new(
        "새 리더가 뽑히기까지 약 9초가 걸립니다. 프로듀서가 그 전에 재시도를 포기했습니다.\n\n"
        + "선출이 끝날 때까지 재시도하도록 재시도 횟수와 `delivery.timeout.ms`를 넉넉히 두세요.",
        "Electing a new leader takes about 9 seconds. The producer gave up before that.\n\n"
        + "Allow enough retries and `delivery.timeout.ms` to outlast the election.");

    public static LocalizedText SeekAfterAbort { get; } = new(
        "트랜잭션을 중단해도 컨슈머의 읽기 위치는 되돌아가지 않습니다.\n\n"
        + "중단한 뒤에는 파티션마다 커밋된 오프셋으로 `seek`해서 다시 처리하세요.",
        "Aborting a transaction does not move the consumer back.\n\n"
        + "After an abort, `seek` each partition to its committed offset and process from there.");

    public static LocalizedText ForgetAbortedWork { get; } = new(
        "중단 뒤에 레코드를 다시 가져왔지만 건너뛰었습니다. 처리한 ID처럼 메모리에 둔 상태는 트랜잭션과 함께 되돌아가지 않습니다.\n\n"
        + "그런 상태는 트랜잭션을 커밋한 뒤에만 갱신하거나, 중단할 때 함께 되돌리세요.",
        "After the abort, the record was fetched again but skipped. An abort does not undo state in memory, such as a set of ids.\n\n"
        + "Update such state only after the transaction is committed, or roll it back when you abort.");

    public static LocalizedText OnlyTransactionCommits { get; } = new(
        "트랜잭션에 오프셋을 넣고 있지만, 이 커밋은 트랜잭션 밖에서 컨슈머가 보냈습니다.\n\n"
        + "`enable.auto.commit=false`로 설정하고, 컨슈머의 커밋도 호출하지 마세요.",
        "The program adds offsets to its transactions, but this commit came from the consumer, outside them.\n\n"
        + "Set `enable.auto.commit=false`, and do not call the consumer's commit.");

    public static LocalizedText OffsetsWithResults { get; } = new(
        "트랜잭션에 오프셋을 넣고 있지만, 이 결과가 든 트랜잭션에는 그 레코드의 오프셋이 없었습니다.\n\n"
        + "모든 파티션의 오프셋을 결과와 같은 트랜잭션에 넣고, 오프셋이 거부되면 그 트랜잭션을 중단하세요.",
        "The program adds offsets to transactions, but the one with this result lacked the offset of its input.\n\n"
        + "Add the offsets of all partitions to the same transaction as their results, and abort it if they are rejected.");

    public static LocalizedText OffsetsInTransaction { get; } = new(
        "트랜잭션 안의 결과는 트랜잭션을 커밋해야 저장된 것으로 봅니다.\n\n"
        + "자동 커밋을 끄고, 오프셋을 트랜잭션에 넣어 함께 커밋하세요. 실패한 트랜잭션은 중단하고 다시 처리합니다.",
        "A result in a transaction counts only once the transaction is committed.\n\n"
        + "Turn auto-commit off, add the offsets to the transaction, and commit it. If it fails, abort it and repeat its work.");

    public static LocalizedText StartAtBeginning { get; } = new(
        "첫 레코드들은 프로그램이 시작하기 전부터 토픽에 있었습니다.\n\n"
        + "`auto.offset.reset=earliest`로 모든 파티션을 처음부터 읽으세요.",
        "The first records were in the topic before your program started.\n\n"
        + "Read every partition from its beginning, with `auto.offset.reset=earliest`.");

    public static LocalizedText KeepPolling { get; } = new(
        "프로그램이 도중에 이 파티션을 더 읽지 않았습니다.\n\n"
        + "`poll` 루프가 멈추지 않았는지, `pause`한 파티션을 `resume`했는지 확인하세요.",
        "The program stopped reading this partition.\n\n"
        + "Check that the `poll` loop is not blocked, and that you `resume` every paused partition.");

    public static LocalizedText Exited { get; } = new(
        "실행이 끝나기 전에 프로그램이 종료되었습니다.\n\n"
        + "프로그램이 마지막으로 출력한 오류를 확인하세요. 그 오류를 처리하고 계속 실행해야 합니다.",
        "The program stopped before the run was over.\n\n"
        + "Read the last error that it printed. It has to handle that error and keep running.");

    public static LocalizedText NextOffset { get; } = new(
        "커밋하는 오프셋은 마지막으로 처리한 위치가 아니라 다음에 읽을 위치입니다.\n\n"
        + "파티션마다 마지막으로 처리한 오프셋에 1을 더해 커밋하세요.",
        "A committed offset is the next one to read, not the last one processed.\n\n"
        + "For each partition, commit the last processed offset plus one.");

    public static LocalizedText CommitSkipped { get; } = new(
        "건너뛰거나 데드 레터로 보낸 레코드도 처리가 끝난 레코드입니다.\n\n"
        + "결과를 쓰지 않은 레코드의 오프셋도 커밋하세요.",
        "A record that you skip or dead-letter is finished too.\n\n"
        + "Commit its offset, although you wrote no result for it.");

    public static LocalizedText CommitRegularly { get; } = new(
        "새 레코드가 오지 않아도 처리한 레코드는 5초쯤 안에 커밋해야 합니다.\n\n"
        + "`group.id`를 확인하고, `poll` 결과가 비어 있을 때도 커밋하세요. Kafka Streams에서는 `commit.interval.ms`를 줄입니다.",
        "Processed records must be committed within about 5 seconds, even if no more arrive.\n\n"
        + "Check `group.id`, and commit after an empty `poll` too. In Kafka Streams, lower `commit.interval.ms`.");

    public static LocalizedText CommitEveryPartition { get; } = new(
        "오프셋은 파티션마다 따로 커밋됩니다. `poll` 한 번에 여러 파티션의 레코드가 올 수 있습니다.\n\n"
        + "마지막 레코드 하나만 커밋하지 말고, 처리한 모든 파티션의 오프셋을 커밋하세요.",
        "Each partition has its own committed offset, and one `poll` can return records of several.\n\n"
        + "Commit the offset of every partition that you processed, not only that of the last record.");

    public static LocalizedText CommitForwards { get; } = new(
        "이 레코드는 커밋되었지만, 나중에 더 작은 오프셋을 커밋해 되돌렸습니다.\n\n"
        + "늦게 끝난 레코드의 오프셋을 그대로 커밋하지 말고, 파티션마다 빈틈없이 끝난 곳까지를 커밋하세요.",
        "This record was committed, but a later commit of a lower offset took that back.\n\n"
        + "Do not commit the offset of whichever record finishes last. Commit each partition up to its first unfinished record.");

    public static LocalizedText Subscribe { get; } = new(
        "파티션을 직접 `assign`한 컨슈머는 그룹의 멤버가 아닙니다.\n\n"
        + "요구 사항에 나온 `group.id`로 토픽을 `subscribe`하세요.",
        "A consumer that calls `assign` is not a member of its group.\n\n"
        + "`subscribe` to the topic, with the `group.id` from the contract.");

    public static LocalizedText FinishRebalance { get; } = new(
        "리밸런스는 모든 멤버가 그룹에 다시 참여해야 끝납니다.\n\n"
        + "리밸런스 콜백이나 커밋에서 예외가 나지 않았는지 확인하고, `poll`을 계속 호출하세요.",
        "A rebalance ends only when every member has rejoined.\n\n"
        + "Check whether a rebalance callback or a commit threw an exception, and keep calling `poll`.");

    public static LocalizedText OneConsumer { get; } = new(
        "파티션 하나는 그룹의 컨슈머 하나만 읽습니다. 내 컨슈머들이 파티션을 모두 차지하면 실습의 멤버에게 넘겨줄 파티션이 없습니다.\n\n"
        + "컨슈머를 하나만 만드세요. Spring Kafka에서는 `concurrency`를 1로 두고, 이전에 실행한 프로그램이 남아 있으면 종료하세요.",
        "Each partition is read by one consumer of the group. If yours take them all, none can be handed to the lab's member.\n\n"
        + "Create only one consumer. In Spring Kafka, leave `concurrency` at 1. Stop any earlier copy of the program that still runs.");

    public static LocalizedText RestoreIds { get; } = new(
        "이미 처리한 주문의 기록은 출력 토픽에 있습니다. `poll` 한 번으로는 다 읽지 못하고, 빈 `poll`도 끝이라는 뜻이 아닙니다.\n\n"
        + "시작할 때 출력 토픽의 끝 오프셋을 조회하고, 처음부터 거기까지 읽어 주문 번호를 모두 복원하세요.",
        "The output records what has been processed. One `poll` returns only part of it, and an empty `poll` is not its end.\n\n"
        + "At start-up, look up the output's end offset, read from the beginning up to it, and keep every id.");

    public static LocalizedText RememberIds { get; } = new(
        "같은 주문은 같은 `poll` 안에서도, 한참 뒤에도 다시 올 수 있습니다.\n\n"
        + "결과를 보낼 때 바로 주문 번호를 기록하고, 오래된 번호도 지우지 마세요.",
        "An order can come again within the same `poll`, or much later.\n\n"
        + "Remember an id as soon as you send its result, and do not forget old ones.");

    public static LocalizedText ResultFormat { get; } = new(
        "결과의 값은 정상 주문의 값으로 시작해야 합니다.\n\n"
        + "타임라인에 나온 값을 `41,c3,1200,paid` 형식과 비교하세요. 형식이 잘못된 레코드에는 결과를 쓰지 않습니다.",
        "The value of a result must begin with the value of a valid order.\n\n"
        + "Compare the value in the timeline with the format `41,c3,1200,paid`. A malformed record gets no result.");

    public static LocalizedText Partitioning { get; } = new(
        "Kafka는 한 파티션 안에서만 순서를 보장합니다.\n\n"
        + "고객 ID를 키로 쓰고, 파티션은 기본 파티셔너가 정하게 하세요.",
        "Kafka keeps order only within a partition.\n\n"
        + "Use the customer as the key, and let the default partitioner choose the partition.");

    public static LocalizedText DefaultPartitioner { get; } = new(
        "키가 맞아도 파티션을 직접 지정하거나 파티셔너를 바꾸면 같은 키가 여러 파티션으로 갈 수 있습니다.\n\n"
        + "파티션을 지정하지 말고 기본 파티셔너가 정하게 하세요.",
        "The key is right, but an explicit partition or another partitioner can still spread it over several partitions.\n\n"
        + "Name no partition, and let the default partitioner choose it.");

    public static LocalizedText SendInOrder { get; } = new(
        "프로듀서는 `send`가 호출된 순서만 지킬 수 있습니다.\n\n"
        + "한 고객의 주문은 한 스레드에서 한 프로듀서로 차례대로 보내세요.",
        "A producer can only keep the order in which `send` was called.\n\n"
        + "Send each customer's orders one after another, from one thread and through one producer.");

    public static LocalizedText DeadLetter { get; } = new(
        "파싱할 수 없는 레코드는 다시 읽어도 실패합니다. 그렇다고 버리면 나중에 복구할 수 없습니다.\n\n"
        + "레코드마다 파싱 오류를 잡아, 원래 바이트를 `error` 헤더와 함께 데드 레터 토픽에 쓰고 다음으로 넘어가세요.",
        "A record that cannot be parsed fails every time. But if you drop it, nobody can recover it later.\n\n"
        + "Catch the parse error for each record, write its bytes to the dead-letter topic with an `error` header, and go on.");

    public static LocalizedText OriginalBytes { get; } = new(
        "문자열로 바꿨다가 되돌리면 UTF-8이 아닌 바이트가 깨집니다.\n\n"
        + "값을 바이트 배열로 읽고, 아무것도 덧붙이지 말고 그대로 보내세요.",
        "A round trip through a string destroys bytes that are not UTF-8.\n\n"
        + "Read the value as bytes, and send those same bytes with nothing added.");

    public static LocalizedText ErrorHeader { get; } = new(
        "데드 레터를 나중에 보는 사람은 실패한 이유를 알아야 합니다.\n\n"
        + "이름이 `error`인 헤더에 예외 메시지 같은 비어 있지 않은 값을 넣으세요.",
        "Whoever reads a dead letter later needs to know why it failed.\n\n"
        + "Add a header named `error` whose value is not empty, such as the exception's message.");

    public static LocalizedText OnlyMalformed { get; } = new(
        "재시도해도 소용없는 오류(형식 오류)와 재시도로 해결되는 오류(쓰기 실패)를 구분하세요.\n\n"
        + "파싱에 실패한 레코드만 데드 레터 토픽으로 보내고, 실패한 쓰기는 재시도하세요.",
        "Separate errors that will recur (a malformed record) from those that a retry fixes (a failed write).\n\n"
        + "Dead-letter only the records that cannot be parsed, and retry failed writes.");

    /// <summary>The hint for the causes that a run has not ruled out. Several become a list of ideas and a list of their fixes.</summary>
    /// <param name="observed">What the run showed, in one paragraph.</param>
    /// <param name="causes">Hints of this class, the likeliest first.</param>
    public static LocalizedText OneOf(RunHistory history, LocalizedText observed, IReadOnlyList<LocalizedText> causes)
    {
        // With some clients, several causes come down to the same mistake.
        causes = [.. causes.Select(cause => ClientHints.Fit(cause, history.Run.Language)).Distinct()];
        if (causes is [var only]) return only;
        return new(
            Combine($"{observed.Ko} 가능한 원인은 다음과 같습니다.", "원인별 해결 방법입니다.", causes.Select(cause => cause.Ko)),
            Combine($"{observed.En} The possible causes are:", "The fix for each:", causes.Select(cause => cause.En)));

        static string Combine(string ideasTitle, string fixesTitle, IEnumerable<string> hints)
        {
            var steps = hints.Select(HintSteps.Of).ToList();
            string ListStep(int step) => string.Concat(steps.Select((hint, index) => $"\n{index + 1}. {hint[step]}"));
            return $"{ideasTitle}{ListStep(0)}\n\n{fixesTitle}{ListStep(1)}";
        }
    }

    /// <summary>
    /// Replaces a task's general hint with the one for the detected cause. A task without hints, as in an exam, gets none. Nor does a
    /// task whose rule was not broken, and which is open only because the run ended early. The task's code for the client comes last.
    /// </summary>
    public static LocalizedText? Choose(LabTask task, CheckVerdict check, LocalizedText? authored)
    {
        if (task.Check is not ProgramRuleCheck || task.Hints.FirstOrDefault(hint => hint.Say == authored) is not { } fitting)
            return authored;
        bool isGeneralHint = fitting.When is null;
        if (check.CounterExample is not { } example) return isGeneralHint ? null : authored;

        var forClient = example.Language is null ? null : fitting.Clients?.GetValueOrDefault(example.Language);
        var text = (isGeneralHint ? example.Hint : null) ?? forClient?.Say ?? fitting.Say;
        return forClient?.Code is { } code ? ClientHints.AppendCode(text, example.Language!, code) : text;
    }
}
