using KafkaQuiz.Content.Labs.Programs;

namespace KafkaQuiz.Labs.Programs.Credit;

/// <summary>How much of <c>no-duplicates</c> a round has kept, from 0 to 1. A stray repeat is not the same as no protection at all.</summary>
internal static class RepeatCredit
{
    /// <summary>For one repeat among resent orders, or one in each partition after an abort.</summary>
    private const decimal FewRepeats = 0.5m;

    /// <summary>For a program that hands partitions over cleanly, unless a write or a commit fails at that moment.</summary>
    private const decimal CleanHandovers = 0.65m;

    /// <summary>A producer without idempotence survives a lost acknowledgement only by never retrying.</summary>
    private const decimal NeverRetries = 0.25m;

    /// <param name="round">One of its rounds.</param>
    /// <param name="repeats">How many results were repeated in that round.</param>
    /// <param name="partitions">Of the input.</param>
    public static decimal Measure(RunHistory history, PlayedRound round, int repeats, int partitions) => (round.Kind, repeats) switch
    {
        (ProgramRound.Rebalance, _) => MeasureHandovers(history),
        (ProgramRound.LoseAck, 0) when history.Final.Results.Any(write => write is { Actor: RunActor.Program, IsIdempotent: false }) =>
            NeverRetries,
        (_, 0) => 1,
        (ProgramRound.Resend, 1) => FewRepeats,
        (ProgramRound.FailTransaction, _) when repeats <= partitions => FewRepeats,
        _ => 0,
    };

    /// <summary>
    /// All rebalances are judged together, because a periodic commit gets some of them right by luck. Repeats that follow from a rewind
    /// or from offsets that are one too low are not counted one by one, since other rules pay for those mistakes.
    /// </summary>
    private static decimal MeasureHandovers(RunHistory history)
    {
        var repeats = DuplicateRule.ListRepeats(history).ToList();
        if (repeats.Count == 0) return 1;

        var reopened = CommitRules.ListRewinds(history).SelectMany(rewind => rewind.Records).Select(record => record.Order).ToHashSet();
        if (CommitSlip.IsOneShort(history)) reopened.UnionWith(ListOrdersAtCommits(history));
        repeats.RemoveAll(repeat => reopened.Contains(repeat.Order));
        int handovers = history.Events.Count(entry =>
            entry is { Actor: RunActor.OtherMember, Kind: RunEventKind.Joined or RunEventKind.Left });
        bool areAllAfterFailures = repeats.TrueForAll(repeat => history.Before(repeat.Repeat)
            .SkipWhile(entry => !entry.Concerns(repeat.Order))
            .Any(entry => entry.Kind is RunEventKind.WriteHeld or RunEventKind.CommitRefused));
        return repeats.Count == 1 || (areAllAfterFailures && repeats.Count <= handovers) ? CleanHandovers : 0;
    }

    private static IEnumerable<int> ListOrdersAtCommits(RunHistory history) =>
        from commit in history.Events
        where commit is { Kind: RunEventKind.Committed, Actor: RunActor.Program }
        join record in history.Final.Inputs on (commit.Partition!.Value, commit.Offset!.Value) equals (record.Partition, record.Offset)
        select record.Order;
}
