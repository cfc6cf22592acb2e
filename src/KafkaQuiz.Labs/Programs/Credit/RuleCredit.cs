using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Labs.Programs.Credit;

/// <summary>
/// Measures how much of a rule a finished run has shown, from 0 to 1. That is the mean over the rounds that test the rule, and any other
/// in which it was broken. A round is worth what the program handled in it, times what it kept of the rule, so idleness earns nothing.
/// </summary>
internal sealed class RuleCredit
{
    /// <summary>To drop the order that a failure strikes is the easy way of keeping most rules.</summary>
    private const decimal UnfinishedRound = 0.5m;

    /// <summary>The part of <c>complete</c> that the results are worth without their commits.</summary>
    private const decimal ResultsWithoutCommits = 0.4m;

    private readonly ProgramScript _script;
    private readonly RunHistory _history;
    private readonly RunHistory? _withMeantOffsets;
    private readonly ResultCredit? _results;

    public RuleCredit(ProgramScript script, ProgramRun run)
    {
        _script = script;
        _history = new RunHistory(run);
        _withMeantOffsets = CommitSlip.Correct(_history);
        _results = script.Exercise is { } exercise && run.Exercise is not null ? ResultCredit.Measure(_history, exercise) : null;
    }

    private bool IsOfWholeInput => _script.Exercise is { Comparison: not ResultComparison.Each };

    /// <summary>The share of all records that the program handled and, if the rule is about commits, committed.</summary>
    public decimal MeasureWork(ProgramRule rule)
    {
        var (history, slip) = ChooseHistory(rule);
        return slip * Weigh(rule, MeasureWholeRun(history), isRound: false);
    }

    public decimal Measure(ProgramRule rule)
    {
        switch (rule)
        {
            case ProgramRule.SameResults:
                return _results?.Right ?? MeasureWork(rule);
            case ProgramRule.Clients:
                var required = _script.Exercise?.Required ?? [];
                return MeasureWork(rule) * ClientRule.CountMet(_history.Run, required) / Math.Max(1, required.Count);
            case ProgramRule.NoDuplicates when IsOfWholeInput:
                return MeasureWork(rule) * Math.Max(0, 1 - (2 * (_results?.Repeats ?? 0)));
            case var _ when IsOfWholeInput:
                return Breaches.List(rule, _history).Any() ? 0 : MeasureWork(rule);
            default:
                var (history, slip) = ChooseHistory(rule);
                return slip * MeasureRounds(rule, history);
        }
    }

    /// <summary>The failures under which a program that ignores a rule breaks it. None means that every round shows that.</summary>
    private static ProgramRound[] ListTests(ProgramRule rule) => rule switch
    {
        ProgramRule.Complete => [ProgramRound.LoseRequest, ProgramRound.KillLeader, ProgramRound.RefuseRetries],
        ProgramRule.InOrder => [ProgramRound.RefuseWrite, ProgramRound.LoseRequest, ProgramRound.Burst, ProgramRound.LongStall],
        ProgramRule.NoDuplicates =>
            [ProgramRound.LoseAck, ProgramRound.PreviousCrash, ProgramRound.Resend, ProgramRound.Rebalance, ProgramRound.FailTransaction],
        ProgramRule.SafeCommits =>
        [
            ProgramRound.StallWrite, ProgramRound.RefuseWrite, ProgramRound.SlowOrder, ProgramRound.Malformed, ProgramRound.Rebalance,
            ProgramRound.FailTransaction, ProgramRound.StallTwice, ProgramRound.LongStall, ProgramRound.RefuseRetries,
        ],
        ProgramRule.NoRewind => [ProgramRound.Rebalance],
        ProgramRule.StaysInGroup => [ProgramRound.SlowOrder],
        ProgramRule.DeadLetters => [ProgramRound.Malformed],
        ProgramRule.CommittedInput => [ProgramRound.AbortedOrders],
        _ => [],
    };

    private static bool IsAboutCommits(ProgramRule rule) => rule is ProgramRule.SafeCommits or ProgramRule.Atomic or ProgramRule.NoRewind;

    private (RunHistory History, decimal Share) ChooseHistory(ProgramRule rule)
    {
        if (_withMeantOffsets is null || !(IsAboutCommits(rule) || rule == ProgramRule.Complete)) return (_history, 1);

        // An offset that is too low can lose nothing, so only the rules that it breaks pay for it.
        bool isHarmless = rule == ProgramRule.SafeCommits && CommitSlip.IsOneShort(_history);
        return (_withMeantOffsets, isHarmless ? 1 : CommitSlip.Share);
    }

    private RoundWork MeasureWholeRun(RunHistory history)
    {
        var work = RoundWork.Measure(history, history.Final.Inputs);
        return _results is null ? work : work with { Handled = _results.Arrived };
    }

    private decimal MeasureRounds(ProgramRule rule, RunHistory history)
    {
        var tests = ListTests(rule);
        bool hasTests = _script.Rounds.Any(round => tests.Contains(round) && !ProgramScript.IsExtra(round));
        var breaches = Breaches.List(rule, history).ToList();
        var played = PlayedRound.ListAll(history, _script.Rounds);

        List<decimal> shares = [];
        foreach (var round in played)
        {
            var own = breaches.FindAll(breach => round.Contains(breach, history));
            bool isTest = !hasTests || tests.Contains(round.Kind);
            if (!isTest && own.Count == 0) continue;
            decimal work = rule == ProgramRule.StaysInGroup && round.Kind == ProgramRound.SlowOrder
                ? WeighSlowWork(round.Work, history)
                : Weigh(rule, round.Work, isRound: true);
            shares.Add(HasDroppedOut(round) ? 0 : work * Keep(rule, round, own));
        }

        // A test that the program never reached has shown nothing. Extra rounds need not be reached.
        int reached = played.Select(round => round.Number).DefaultIfEmpty().Max();
        var missed = history.Run.Ending == RunEnding.Completed ? [] : _script.Rounds.Skip(reached);
        shares.AddRange(missed.Where(round => tests.Contains(round) && !ProgramScript.IsExtra(round)).Select(_ => 0m));
        return shares.DefaultIfEmpty().Average() * (_results?.Attributed ?? 1);
    }

    private decimal Weigh(ProgramRule rule, RoundWork work, bool isRound)
    {
        if (rule == ProgramRule.Complete) return work.Handled * (ResultsWithoutCommits + ((1 - ResultsWithoutCommits) * work.Committed));

        // A missing result does not help to stay in a group, and in an exercise it is a mistake of content.
        bool isUnfinished = isRound && work.Handled < 1 && rule != ProgramRule.StaysInGroup && _script.Exercise is null;
        return work.Handled * (isUnfinished ? UnfinishedRound : 1) * (IsAboutCommits(rule) ? work.Committed : 1);
    }

    /// <summary>
    /// Only a slow order shows that a program stays in its group. How many others it loses meanwhile depends on how they were fetched.
    /// </summary>
    private static decimal WeighSlowWork(RoundWork work, RunHistory history)
    {
        if (!work.Records.Any(record => record.Kind == InputKind.Slow && history.Final.IsHandled(record))) return 0;
        return work.Handled < 1 ? UnfinishedRound : 1;
    }

    /// <summary>A program that drops out of a rebalance has no chance to break a rule in it.</summary>
    private bool HasDroppedOut(PlayedRound round) =>
        round.Kind == ProgramRound.Rebalance
        && _history.Run is { Ending: not RunEnding.Completed, Stall: null } run
        && run.Round == round.Number
        && (round.Work.Handled < 1 || run.Ending is RunEnding.NoMember or RunEnding.NoHandover);

    private decimal Keep(ProgramRule rule, PlayedRound round, List<Breach> breaches)
    {
        if (rule == ProgramRule.NoDuplicates) return RepeatCredit.Measure(_history, round, breaches.Count, _script.Input.Partitions);

        // These rules are about what happens to a write that failed. A program that drops it has shown nothing of them.
        bool hasDroppedFailedWrite = round.Work.Handled < 1 && ListTests(rule).Contains(round.Kind);
        bool needsRetry = rule == ProgramRule.Complete || (rule == ProgramRule.InOrder && _script.Exercise is null);
        if (hasDroppedFailedWrite && needsRetry) return 0;
        return breaches.Select(breach => breach.Kept).DefaultIfEmpty(1).Min();
    }
}
