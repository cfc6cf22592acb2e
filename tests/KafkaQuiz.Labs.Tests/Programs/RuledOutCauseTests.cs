using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Programs;
using static KafkaQuiz.Labs.Tests.Programs.TestRuns;

namespace KafkaQuiz.Labs.Tests.Programs;

/// <summary>A hint does not advise what the run shows the program to do already.</summary>
public sealed class RuledOutCauseTests
{
    private static readonly RunEvent otherJoins = new(RunEventKind.Joined, RunActor.OtherMember);
    private static readonly RunEvent assigned = new(RunEventKind.Assigned) { Detail = "0" };
    private static readonly RunEvent aborted = new(RunEventKind.TransactionAborted) { Transaction = 7 };

    [Fact]
    public void A_missing_flush_on_revocation_is_not_blamed_on_idempotence()
    {
        var history = History(
            Sent(2), Fetched(1, 2), otherJoins, Written(1), Held(2), Committed(1), assigned, Fetched(2), Written(2), Written(2));

        Assert.Equal(ProgramHints.FlushOnRevoke, DuplicateRule.FindViolation(history)!.Example.Hint);
    }

    [Fact]
    public void Without_a_commit_in_the_rebalance_the_missing_flush_and_the_missing_commit_are_both_listed()
    {
        var history = History(Sent(1), Fetched(1), otherJoins, Held(1), assigned, Fetched(1), Written(1), Written(1));

        AssertLists(
            DuplicateRule.FindViolation(history)!,
            "No new commit arrived between the fetch of order 1 and the revocation of its partition.",
            ProgramHints.CommitOnRevoke,
            ProgramHints.FlushOnRevoke);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_order_that_is_fetched_again_after_an_abort_is_not_blamed_on_a_missing_seek(bool wasWritten)
    {
        RunEvent[] write = wasWritten ? [Written(1) with { Transaction = 7 }] : [];
        var history = History([Sent(1), Fetched(1), .. write, new(RunEventKind.TransactionFailed, RunActor.Lab), aborted, Fetched(1)]);

        Assert.Equal(ProgramHints.ForgetAbortedWork, OutputRules.Complete(history)!.Example.Hint);
    }

    [Fact]
    public void A_program_that_sat_out_a_stall_is_told_of_the_position_and_not_to_wait_for_sends()
    {
        var history = History(
            Sent(3), Fetched(1, 2), Written(1), Committed(2), Written(2), Fetched(3), Held(3), After(12, Written(3)), Committed(3));

        Assert.Equal(ProgramHints.CommitOwnOffset, CommitRules.SafeCommits(history)!.Example.Hint);
    }

    [Fact]
    public void A_commit_late_in_a_long_stall_is_blamed_on_a_timeout()
    {
        var history = History(
            Sent(2), Fetched(1), Held(1), After(7, Written(1)), Committed(1), Fetched(2), Held(2), After(10, Committed(2)));

        Assert.Equal(ProgramHints.CheckTimeout, CommitRules.SafeCommits(history)!.Example.Hint);
    }

    [Fact]
    public void A_commit_early_in_the_first_stall_lists_every_cause_that_remains()
    {
        var history = History(Sent(1), Fetched(1), Held(1), After(3, Committed(1)), Written(1));

        AssertLists(
            CommitRules.SafeCommits(history)!,
            "The commit arrived 3.00 s after the write of order 1 was stalled.",
            ProgramHints.AwaitWrite,
            ProgramHints.NoTimedCommit,
            ProgramHints.CheckTimeout);
    }

    [Theory]
    [InlineData(RunEventKind.AckLost)]
    [InlineData(RunEventKind.AckHeld)]
    public void Only_a_producer_without_idempotence_is_told_to_enable_it(RunEventKind failure)
    {
        Assert.Equal(ProgramHints.NoResend, HintForRepeat(isIdempotent: true));
        Assert.Equal(ProgramHints.Idempotence, HintForRepeat(isIdempotent: false));

        LocalizedText? HintForRepeat(bool isIdempotent)
        {
            var write = Written(1) with { IsIdempotent = isIdempotent };
            return DuplicateRule.FindViolation(History(Sent(1), Fetched(1), write, Held(1) with { Kind = failure }, write))!.Example.Hint;
        }
    }

    [Fact]
    public void A_program_whose_retry_follows_its_commit_is_not_told_to_retry()
    {
        RunEvent[] refused = [Sent(1), Fetched(1), Held(1) with { Kind = RunEventKind.WriteRefused }, Committed(1)];

        Assert.Equal(ProgramHints.Retry, CommitRules.SafeCommits(History(refused))!.Example.Hint);
        AssertLists(
            CommitRules.SafeCommits(History([.. refused, Written(1)]))!,
            "The commit arrived before the write of order 1 was stored.",
            ProgramHints.AwaitWrite,
            ProgramHints.NoTimedCommit);
    }

    [Fact]
    public void A_program_with_offsets_in_its_transactions_is_not_told_to_add_them()
    {
        RunEvent[] first = [Written(1), Committed(1), new(RunEventKind.TransactionCommitted)];
        RunEvent[] open = [Sent(2), Fetched(1, 2), .. first.Append(Written(2)).Select(entry => entry with { Transaction = 7 })];

        Assert.Equal(ProgramHints.OnlyTransactionCommits, CommitRules.SafeCommits(History([.. open, Committed(2)]))!.Example.Hint);
    }

    [Fact]
    public void A_program_that_never_writes_a_committed_order_is_not_told_to_wait_for_the_write()
    {
        var history = History(Sent(2), Fetched(1, 2), Written(2), Committed(2));

        Assert.Equal(ProgramHints.DoNotSkip, CommitRules.SafeCommits(history)!.Example.Hint);
    }

    [Fact]
    public void A_program_that_took_a_commit_back_is_not_told_to_commit_more()
    {
        var history = History(Sent(2), Fetched(1, 2), Written(1, 2), Committed(2), Committed(1));

        Assert.Equal(ProgramHints.CommitForwards, OutputRules.Complete(history)!.Example.Hint);
    }

    private static RunEvent Held(int order) => new(RunEventKind.WriteHeld, RunActor.Lab) { Orders = [order], Number = -1 };

    private static RunEvent After(int seconds, RunEvent entry) => entry with { At = seconds * 1000 };

    /// <summary>Each event follows the previous one at once, unless <see cref="After"/> says otherwise.</summary>
    private static RunHistory History(params RunEvent[] events)
    {
        int now = 0;
        var timed = events.Select(entry => entry with { At = now += entry.At }).ToList();
        return new RunHistory(new ProgramRun(RunState.Finished) { HasGroup = true, Ending = RunEnding.Completed, Events = timed });
    }

    private static void AssertLists(RuleViolation violation, string observed, params LocalizedText[] causes)
    {
        var hint = violation.Example.Hint!;
        Assert.StartsWith(observed, hint.En, StringComparison.Ordinal);
        foreach (var language in new Func<LocalizedText, string>[] { text => text.Ko, text => text.En })
        {
            var lists = HintSteps.Of(language(hint)).Select(step => step.Split('\n')[1..]);
            var expected = Enumerable.Range(0, 2)
                .Select(step => causes.Select((cause, index) => $"{index + 1}. {HintSteps.Of(language(cause))[step]}").ToArray());
            Assert.Equal(expected, lists);
        }
    }
}
