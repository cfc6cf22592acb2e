namespace KafkaQuiz.Labs.Programs.Credit;

/// <summary>One place at which a run breaks a rule.</summary>
/// <param name="Event">Null if something never happened.</param>
/// <param name="Order">The record that it concerns, if any.</param>
/// <param name="Kept">How much of the rule is kept all the same, from 0 to 1.</param>
internal sealed record Breach(RunEvent? Event, int? Order, decimal Kept = 0);

/// <summary>Lists every breach of a rule, and says how bad each is. The rules themselves decide what a breach is.</summary>
internal static class Breaches
{
    /// <summary>The dead letter is there and intact. Only its reason is missing, or under another name.</summary>
    private const decimal MissingHeader = 0.85m;

    /// <summary>The right thing was done, and something was added to it or changed in it.</summary>
    private const decimal Altered = 0.5m;

    /// <summary>Retries keep their order, but the program's keys, partitions or threads do not.</summary>
    private const decimal SafeRetries = 0.35m;

    /// <summary>Offsets are committed in transactions, but not in those of their results.</summary>
    private const decimal OtherTransaction = 0.25m;

    /// <summary>The results are there, and count for all other rules.</summary>
    private const decimal WrongForm = 0.25m;

    /// <summary>It stays in the group, but by the one means that the lab forbids.</summary>
    private const decimal LongTimeouts = 0.15m;

    /// <summary>Repeats have no weight here, because <see cref="RepeatCredit"/> weighs them together.</summary>
    public static IEnumerable<Breach> List(ProgramRule rule, RunHistory history) => rule switch
    {
        ProgramRule.SafeCommits => CommitRules.ListEarlyCommits(history).SelectMany(ForEachRecord),
        ProgramRule.Atomic => CommitRules.ListUncommittedResults(history).SelectMany(ForEachRecord)
            .Select(breach => history.HasOffsetsInTransactions ? breach with { Kept = OtherTransaction } : breach),
        ProgramRule.NoRewind => CommitRules.ListRewinds(history).Select(rewind => new Breach(rewind.Event, Order: null)),
        ProgramRule.NoDuplicates => DuplicateRule.ListRepeats(history).Select(repeat => new Breach(repeat.Repeat, repeat.Order)),
        ProgramRule.CommittedInput => history.Final.Inputs
            .Where(record => record.Kind == InputKind.Aborted && history.Final.Results.Any(write => write.Concerns(record.Order)))
            .Select(record => new Breach(Event: null, record.Order)),
        ProgramRule.StaysInGroup => ListOfMembership(history),
        ProgramRule.InOrder => ListOfOrder(history),
        ProgramRule.DeadLetters => ListOfDeadLetters(history),

        // The contents of an exercise's results are a rule of their own.
        ProgramRule.Complete when history.Run.Exercise is null => ForEachEvent(history, RunEventKind.WorkSkipped, kept: 0)
            .Concat(ListEvents(history, RunEventKind.UnknownResult)
                .Select(wrong => new Breach(wrong, wrong.Orders?[0], wrong.Orders is null ? Altered : WrongForm))),
        _ => [],
    };

    private static IEnumerable<Breach> ListOfMembership(RunHistory history)
    {
        var slowOrders = history.Final.Inputs.Where(record => record.Kind == InputKind.Slow).Select(record => record.Order);
        if (!ListEvents(history, RunEventKind.Joined).Any(join => join.Actor == RunActor.Program))
            return slowOrders.Select(order => new Breach(Event: null, order));

        var raised = history.Events.Any(MembershipRule.HasLongTimeouts) ? slowOrders : [];
        return
        [
            .. raised.Select(order => new Breach(Event: null, order, LongTimeouts)),
            .. ForEachEvent(history, RunEventKind.WorkSkipped, kept: 0),
            .. MembershipRule.ListEvictions(history).Select(eviction => new Breach(eviction, Order: null)),
        ];
    }

    private static IEnumerable<Breach> ListOfOrder(RunHistory history)
    {
        if (history.Run.Exercise is { } outcome) return outcome.Disorder.Select(result => new Breach(Event: null, result.Order));
        return
        [
            .. OutputRules.ListDisorders(history).Select(disorder => new Breach(
                disorder.Second.Write,
                disorder.Second.Order,
                disorder.Second.Write.IsIdempotent == true || disorder.First.Write.Partition != disorder.Second.Write.Partition
                    ? SafeRetries
                    : 0)),
            .. ForEachEvent(history, RunEventKind.WrongKey, SafeRetries),
            .. ForEachEvent(history, RunEventKind.Overtaken, SafeRetries),
        ];
    }

    private static IEnumerable<Breach> ListOfDeadLetters(RunHistory history)
    {
        var malformed = history.Final.Inputs.Where(record => record.Kind == InputKind.Malformed).ToList();
        var misplaced = ListEvents(history, RunEventKind.DeadLettered).SelectMany(letter =>
            letter.Orders!.Except(malformed.Select(record => record.Order)).Select(order => new Breach(letter, order)));
        var wrongInExercise = (history.Run.Exercise?.Differences ?? []).Where(difference => difference.IsDeadLetter);
        return
        [
            .. misplaced,
            .. malformed.Where(record => !history.Final.IsHandled(record)).Select(record => new Breach(Event: null, record.Order)),
            .. wrongInExercise.Select(wrong =>
                new Breach(Event: null, wrong.Order, wrong.Expected?.Topic == wrong.Arrived?.Topic ? Altered : 0)),
            .. ForEachEvent(history, RunEventKind.UnknownDeadLetter, Altered),
            .. ForEachEvent(history, RunEventKind.MissingHeader, MissingHeader),
            .. OutputRules.ListResultsOfMalformed(history).Select(repeat => new Breach(repeat.Write, Order: null, Altered)),
        ];
    }

    private static IEnumerable<Breach> ForEachRecord(CommitRules.Exposure exposure) =>
        exposure.Records.Select(record => new Breach(exposure.Event, record.Order));

    private static IEnumerable<Breach> ForEachEvent(RunHistory history, RunEventKind kind, decimal kept) =>
        ListEvents(history, kind).Select(entry => new Breach(entry, entry.Orders?[0], kept));

    private static IEnumerable<RunEvent> ListEvents(RunHistory history, RunEventKind kind) =>
        history.Events.Where(entry => entry.Kind == kind);
}
