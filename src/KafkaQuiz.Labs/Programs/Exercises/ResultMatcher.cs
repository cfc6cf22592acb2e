using KafkaQuiz.Content.Labs.Exercises;

namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>
/// Decides which input record a result belongs to: the earliest one that still lacks such a result. A wrong result goes to the record that
/// it resembles most, so the run goes on, and a regrade with more free parts can accept it.
/// </summary>
/// <param name="comparer">Says which results are equal.</param>
/// <param name="wasFetched">Whether the program has received the input record with this number.</param>
internal sealed class ResultMatcher(ResultComparer comparer, Func<int, bool> wasFetched)
{
    private readonly List<Slot> _slots = [];
    private readonly List<Match> _matches = [];

    /// <summary>One expected result. A record without results has one slot that expects nothing.</summary>
    private sealed class Slot(InputRecord record, ExerciseRecord input, ExerciseRecord? expected)
    {
        public InputRecord Record => record;

        public ExerciseRecord Input => input;

        public ExerciseRecord? Expected => expected;

        public int Right { get; set; }

        public int Wrong { get; set; }

        /// <summary>A wrong result was only guessed to belong here, so it does not make a right one a repeat.</summary>
        public int Count => Right > 0 ? Right : Wrong;
    }

    /// <param name="Slot">Where it is counted.</param>
    /// <param name="Result">What arrived.</param>
    /// <param name="IsRight">Whether it equals the expected result.</param>
    /// <param name="MayBeRepeat">An equal result was there already, so this may be its repeat and not the result of a later record.</param>
    private sealed record Match(Slot Slot, ExerciseRecord Result, bool IsRight, bool MayBeRepeat);

    public void Expect(InputRecord record, ExerciseCase source) =>
        _slots.AddRange(source.Results.DefaultIfEmpty().Select(result => new Slot(record, source.Input, result)));

    /// <summary>Counts the results of a record that a simulated instance has processed.</summary>
    public void AddAllOf(int order)
    {
        foreach (var slot in _slots.Where(slot => slot.Record.Order == order)) slot.Right++;
    }

    /// <returns>The record that it belongs to, and how many more times that record has now been processed in full.</returns>
    public (InputRecord Record, int Completions, bool IsRight) Add(ExerciseRecord result)
    {
        var match = FindMatch(result);
        int before = CountCompletions(match.Slot.Record);
        _matches.Add(match);
        Count(match, 1);
        return (match.Slot.Record, Math.Max(0, CountCompletions(match.Slot.Record) - before), match.IsRight);
    }

    /// <summary>Takes back a result that was aborted, or lost with its leader.</summary>
    public void Remove(ExerciseRecord result)
    {
        int index = _matches.FindLastIndex(match => ReferenceEquals(match.Result, result));
        if (index < 0) return;
        Count(_matches[index], -1);
        _matches.RemoveAt(index);
    }

    /// <summary>The records that results would belong to if they were stored now.</summary>
    public List<int> Preview(List<ExerciseRecord> results)
    {
        List<int> orders = [.. results.Select(result => Add(result).Record.Order).Distinct()];
        results.ForEach(Remove);
        return orders;
    }

    public ExerciseOutcome Summarize(string? deadLetters)
    {
        var wrong = _matches.Where(match => !match.IsRight).Select(match => Describe(match.Slot, match.Result));
        var missing = _slots.Where(slot => slot is { Expected: not null, Count: 0, Record.Kind: not InputKind.Aborted });
        bool hasRepeats = _slots.Exists(slot => slot.Right > 1);
        var ordered = _matches.DistinctBy(match => match.Slot)
            .Where(match => !(hasRepeats && match.MayBeRepeat) && match.Slot.Record.Kind == InputKind.Order)
            .Select(match =>
                (new PlacedResult(match.Slot.Record.Order, match.Result), $"{match.Slot.Record.Partition} {match.Slot.Input.Key}"));
        return new ExerciseOutcome
        {
            Differences = [.. wrong, .. missing.Select(slot => Describe(slot, null))],
            Disorder = KeyOrder.FindDisorder(ordered),
        };

        ResultDifference Describe(Slot slot, ExerciseRecord? arrived) => new([slot.Input], slot.Expected, arrived)
        {
            Order = slot.Record.Order,
            Parts = slot.Expected is null || arrived is null ? [] : [.. comparer.FindDifferences(slot.Expected, arrived)],
            IsDeadLetter = deadLetters is not null && (slot.Expected?.Topic == deadLetters || arrived?.Topic == deadLetters),
        };
    }

    private static void Count(Match match, int change)
    {
        if (match.IsRight) match.Slot.Right += change;
        else match.Slot.Wrong += change;
    }

    private Match FindMatch(ExerciseRecord result)
    {
        var slots = _slots.FindAll(slot => slot.Record.Kind != InputKind.Aborted || wasFetched(slot.Record.Order));
        var equal = slots.FindAll(slot => slot.Expected is not null && comparer.Matches(slot.Expected, result));
        if (equal.Count > 0)
        {
            // A repeat that is stored before the next equal record has even been fetched is not that record's result.
            var slot = equal.Find(open => open.Count == 0 && wasFetched(open.Record.Order))
                ?? equal.FindLast(filled => filled.Count > 0)
                ?? equal[0];
            return new Match(slot, result, IsRight: true, MayBeRepeat: equal.Exists(other => other.Right > 0));
        }

        // Input records are sent again in later rounds. Of each expected result, the earliest open slot stands for all.
        var candidates = slots.OrderBy(slot => slot.Count > 0).DistinctBy(slot => slot.Expected ?? slot.Input).ToList();
        var closest = Resemblance.FindClosest(result, candidates, slot => [slot.Input, slot.Expected])!;
        var sibling = closest.Count == 0 ? null : slots.Find(slot => slot.Record == closest.Record && slot.Count == 0);
        return new Match(sibling ?? closest, result, IsRight: false, MayBeRepeat: true);
    }

    private int CountCompletions(InputRecord record)
    {
        var slots = _slots.FindAll(slot => slot.Record.Order == record.Order);
        return slots.Exists(slot => slot.Expected is null || slot.Count == 0) ? 0 : slots.Max(slot => slot.Count);
    }
}
