using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Programs;

/// <summary>Why an input record had no result at some point of a history.</summary>
/// <param name="Cause">One sentence.</param>
/// <param name="Hint">What to do about it; null if the task's own hint fits.</param>
/// <param name="Context">Events that the sentence refers to, but that do not name the order.</param>
internal sealed record MissingResult(LocalizedText Cause, LocalizedText? Hint, params RunEvent?[] Context)
{
    /// <param name="record">The record without a result.</param>
    /// <param name="commit">The commit that covered it; null for the end of the run.</param>
    public static MissingResult Diagnose(RunHistory history, InputRecord record, RunEvent? commit)
    {
        var (ko, en) = history.NameOrders([record.Order]);
        var known = history.Before(commit).Where(entry => entry.Concerns(record.Order)).ToList();
        var last = known.LastOrDefault(entry =>
            entry.Kind is not (RunEventKind.Sent or RunEventKind.Fetched or RunEventKind.WrongKey or RunEventKind.AckHeld));
        switch (last?.Kind)
        {
            case RunEventKind.WriteHeld or RunEventKind.WriteRefused or RunEventKind.RequestLost when last.Number == 0:
                var unconfirmed = new LocalizedText(
                    $"acks=0에서는 브로커가 응답하지 않으므로, {ko}이 저장되지 않았다는 것을 프로그램이 알 수 없었습니다.",
                    $"With acks=0 the broker sends no response, so the program could not know that {en} had not been stored.");
                return new(unconfirmed, ProgramHints.AcksAll);
            case RunEventKind.WriteHeld when commit is not null:
                var early = new LocalizedText(
                    $"{ko}의 쓰기가 아직 응답을 받지 못했는데 커밋이 먼저 도착했습니다.",
                    $"The commit arrived while the write of {en} was still waiting for its acknowledgement.");
                return new(early, EarlyCommit.ChooseHint(history, record, commit));
            case RunEventKind.WriteRefused or RunEventKind.RequestLost:
                int failures = known.Count(entry => entry.Kind is RunEventKind.WriteRefused or RunEventKind.RequestLost);
                LocalizedText failed = failures > 1
                ? DescribeFailedRetries(history, record.Order, failures, wasCommitted: commit is not null)
                    : commit is null
                    ? new($"{ko}의 쓰기가 실패했는데 다시 보내지 않았습니다.", $"The write of {en} failed and was never repeated.")
                    : new($"{ko}의 쓰기가 실패했는데 다시 보내기 전에 커밋했습니다.", $"The write of {en} failed, and the commit came before a retry.");
                bool retries = FindWriteAfter(history, commit, record.Order) is not null;
                var retryHint = failures > 1 ? ProgramHints.RetriesExhausted : ProgramHints.Retry;
                return new(failed, retries ? EarlyCommit.ChooseHint(history, record, commit!) : retryHint);
            case RunEventKind.LeaderKilled:
                return DiagnoseLeaderLoss(known, ko, en);
            case RunEventKind.Written or RunEventKind.DeadLettered when last.Transaction is not null:
                return DiagnoseTransaction(history, record.Order, last, commit);
            case RunEventKind.DeadLettered:
                var misplaced = new LocalizedText(
                    $"정상인 {ko}을 데드 레터 토픽으로 보냈습니다.", $"The program sent {en}, which is valid, to the dead-letter topic.");
                return new(misplaced, ProgramHints.OnlyMalformed);
            default:
                return DiagnoseUnwritten(history, record, commit, known);
        }
    }

    private static LocalizedText DescribeFailedRetries(RunHistory history, int order, int failures, bool wasCommitted)
    {
        var (ko, en) = history.NameOrders([order]);
        return wasCommitted
            ? new($"{ko}의 쓰기가 {failures}번 모두 실패했는데 커밋했습니다.", $"All {failures} attempts to write {en} had failed when it was committed.")
            : new($"{ko}의 쓰기가 {failures}번 모두 실패했고, 그 뒤로는 시도하지 않았습니다.", $"The program gave up after {failures} attempts to write {en}.");
    }

    /// <summary>No write of the record had reached the broker.</summary>
    private static MissingResult DiagnoseUnwritten(RunHistory history, InputRecord record, RunEvent? commit, List<RunEvent> known)
    {
        var (ko, en) = history.NameOrders([record.Order]);
        var disconnect = commit is null ? history.First(RunEventKind.Disconnected) : null;
        var exitHint = commit is null && history.HasProgramExited ? ProgramHints.Exited : null;
        var stopped = new LocalizedText(
            $"{ko}의 결과를 저장하기 전에 프로그램이 중단되었습니다.", $"The program stopped before it had stored a result for {en}.");
        if (!known.Exists(entry => entry.Kind == RunEventKind.Fetched))
        {
            var firstFetch = history.After(known[0]).FirstOrDefault(entry =>
                entry.Kind == RunEventKind.Fetched && entry.Partition == record.Partition);
            var unread = new LocalizedText($"프로그램이 {ko}을 가져간 적이 없습니다.", $"The program had never fetched {en}.");
            var hint = record.Offset == 0 ? ProgramHints.StartAtBeginning : ProgramHints.KeepPolling;
            return new(exitHint is null ? unread : stopped, exitHint ?? hint, firstFetch, disconnect);
        }

        if (FindWriteAfter(history, commit, record.Order) is { } laterWrite)
        {
            var early = new LocalizedText($"{ko}의 쓰기보다 커밋이 먼저 도착했습니다.", $"The commit arrived before the write of {en}.");
            return new(early, EarlyCommit.ChooseHint(history, record, commit!), laterWrite);
        }
        if (record.Kind == InputKind.Malformed)
        {
            var skipped = new LocalizedText(
                $"형식이 잘못된 {ko}을 가져갔지만 데드 레터 토픽에 그대로 쓰지 않았습니다.",
                $"The program fetched {en}, which is malformed, and did not copy it to the dead-letter topic.");
            return new(skipped, ProgramHints.DeadLetter, disconnect);
        }

        // An abort discards the writes that the producer has not sent yet, so the broker may never have seen this one.
        var failure = history.Between(known[0], commit).FirstOrDefault(entry => entry.Kind == RunEventKind.TransactionFailed);
        var dropped = new LocalizedText($"{ko}을 가져갔지만 결과가 저장되지 않았습니다.", $"The program fetched {en}, but no result for it was stored.");
        var dropHint = failure is not null ? HintAfterAbort(history, record.Order, commit) : HintForDroppedRecord(history, known[0]);
        var skipHint = commit is null ? null : ProgramHints.DoNotSkip;
        return new(exitHint is null ? dropped : stopped, exitHint ?? dropHint ?? skipHint, failure, disconnect);
    }

    private static LocalizedText? HintForDroppedRecord(RunHistory history, RunEvent sent)
    {
        bool hasStayed = history.First(RunEventKind.Left) is null && history.First(RunEventKind.Expired) is null;
        var pending = RunLedger.Replay(history.Before(sent)).Unhandled.Concat(sent.Records ?? []);
        return hasStayed && pending.Any(record => record.Kind == InputKind.Slow) ? ProgramHints.PauseWhilePolling : null;
    }

    private static RunEvent? FindWriteAfter(RunHistory history, RunEvent? commit, int order) => commit is null ? null
        : history.After(commit)
            .FirstOrDefault(entry => entry.Kind is RunEventKind.Written or RunEventKind.DeadLettered && entry.Concerns(order));

    /// <summary>A second delivery of the order shows that the program did seek back.</summary>
    private static LocalizedText HintAfterAbort(RunHistory history, int order, RunEvent? commit) =>
        history.Before(commit).Count(entry => entry.Kind == RunEventKind.Fetched && entry.Concerns(order)) > 1
            ? ProgramHints.ForgetAbortedWork
            : ProgramHints.SeekAfterAbort;

    private static MissingResult DiagnoseLeaderLoss(List<RunEvent> known, string ko, string en)
    {
        int? acks = known.LastOrDefault(entry => entry.Kind == RunEventKind.Written)?.Number;
        if (acks is 0 or 1)
        {
            var unreplicated = new LocalizedText(
                $"acks={acks} 설정으로 보낸 {ko}은 복제를 기다리지 않았고, 리더와 함께 사라졌습니다.",
                $"With acks={acks}, the write of {en} did not wait for the followers and was lost with the leader.");
            return new(unreplicated, Hint: null);
        }

        var abandoned = new LocalizedText(
            $"{ko}의 쓰기가 응답을 받지 못했는데 새 리더에 다시 보내지 않았습니다.",
            $"The write of {en} was never acknowledged, and the program did not send it to the new leader.");
        return new(abandoned, ProgramHints.OutlastElection);
    }

    private static MissingResult DiagnoseTransaction(RunHistory history, int order, RunEvent write, RunEvent? commit)
    {
        var (ko, en) = history.NameOrders([order]);
        var later = history.Between(write, commit).ToList();
        var abort = later.Find(entry => entry.Kind == RunEventKind.TransactionAborted && entry.Transaction == write.Transaction);
        var failure = later.Find(entry => entry.Kind == RunEventKind.TransactionFailed);
        LocalizedText cause = abort is null
            ? new($"{ko}의 결과가 든 트랜잭션이 커밋되지 않은 상태였습니다.", $"The transaction with the result of {en} had not been committed.")
            : new($"트랜잭션이 중단된 뒤 {ko}을 다시 처리하지 않았습니다.", $"After its transaction was aborted, {en} was not processed again.");
        var hint = commit is null && history.HasProgramExited ? ProgramHints.Exited
            : commit is { Kind: RunEventKind.Committed } && history.HasOffsetsInTransactions ? ProgramHints.OnlyTransactionCommits
            : abort is not null ? HintAfterAbort(history, order, commit)
            : ProgramHints.OffsetsInTransaction;
        return new(cause, hint, failure, abort);
    }
}
