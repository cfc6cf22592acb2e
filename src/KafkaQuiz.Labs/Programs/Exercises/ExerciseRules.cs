using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Exercises;

namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>The rules that look at the contents of an exercise's results. All others need only the history.</summary>
/// <param name="history">Of an exercise.</param>
/// <param name="exercise">As it is now: a regrade may have set more parts free, or changed the requirements.</param>
internal sealed class ExerciseRules(RunHistory history, Exercise exercise)
{
    private const int MaxShownInputs = 12;

    private static readonly LocalizedText nothing = new("(없음)", "(nothing)");
    private static readonly LocalizedText hidden = new("(비공개)", "(hidden)");
    private static readonly LocalizedText commitInTime = new(
        "결과가 없는 레코드를 포함해, 처리한 레코드는 30초 안에 커밋해야 합니다.\n\n마지막으로 처리한 오프셋에 1을 더한 값을 파티션마다 커밋하세요.",
        "Every processed record must be committed within 30 seconds, also one without a result.\n\n"
        + "For each partition, commit the last processed offset plus one.");

    private readonly ResultComparer _comparer = ResultComparer.For(exercise);

    private ExerciseOutcome Outcome => history.Run.Exercise!;

    /// <summary>
    /// Whether the history only guesses which records some results belong to, so that it can confirm no rule. A lab that is not measured
    /// treats every wrong result so.
    /// </summary>
    public bool HasUnattributedResults => Wrong.Any(wrong => !exercise.IsMeasured || !IsInWrongForm(wrong));

    public IEnumerable<ResultDifference> Wrong => Outcome.Differences.Where(difference => difference.Arrived is { } arrived
        && (difference.Expected is null || !_comparer.Matches(difference.Expected, arrived)));

    private IEnumerable<ResultDifference> Missing => Outcome.Differences.Where(difference => difference.Arrived is null
        && !history.IsTooSlow
        && (difference.Order is null || history.Final.Unhandled.Any(record => record.Order == difference.Order)));

    private IEnumerable<ResultDifference> OpenFirst => Wrong.Concat(Missing).OrderBy(difference => difference.IsHidden);

    /// <param name="findInHistory">Judges it as in any programming lab.</param>
    public RuleViolation? FindViolation(ProgramRule rule, Func<RuleViolation?> findInHistory) => rule switch
    {
        ProgramRule.Clients => ClientRule.FindViolation(history, exercise.Required),
        ProgramRule.SameResults or ProgramRule.Complete when Outcome.SkippedBeginning && FindUnread() is { } skipped => skipped,
        ProgramRule.SameResults => Explain(OpenFirst.FirstOrDefault()) ?? FindUnread(),
        ProgramRule.DeadLetters => Explain(OpenFirst.FirstOrDefault(difference => difference.IsDeadLetter)),

        _ when HasUnattributedResults => null,
        ProgramRule.InOrder => FindDisorder(),
        ProgramRule.Complete when Missing.Any(missing => missing.Order is null || MustNotBeNamed(missing)) =>
            Explain(OpenFirst.First()),
        ProgramRule.Complete => FindIncomplete(),

        // Their explanations would list the hidden records that need a result. The run was cut short, so they earn nothing.
        ProgramRule.SafeCommits or ProgramRule.Atomic when Missing.Any(MustNotBeNamed) => null,
        ProgramRule.NoDuplicates when Outcome.Repeated is { } repeated => ExplainRepeat(repeated),
        _ => findInHistory(),
    };

    /// <summary>A copy of the input may hold all that the result needs, but it is no attempt at the result.</summary>
    public bool IsInWrongForm(ResultDifference difference)
    {
        if (difference is not { Expected: { } expected, Arrived: { } arrived } || expected.Topic != arrived.Topic) return false;
        if (exercise.HasInput && difference.Inputs.Count == 0) return false;
        if (difference.Inputs.Any(input => (input.Key, input.Value) == (arrived.Key, arrived.Value))) return false;

        var contents = _comparer.ListComparedTexts(new ExerciseRecord(Value: expected.Value));
        return Resemblance.HasAllWords(arrived.Value ?? "", string.Join(' ', contents));
    }

    private RuleViolation? FindIncomplete()
    {
        if (Outcome.AllowsOpenBatch && history.Run.Ending == RunEnding.Completed && !history.Final.Unhandled.Any()) return null;
        var violation = OutputRules.FindUnfinished(history);
        bool lacksOnlyCommits = history.Run.Ending == RunEnding.NoProgress && !history.HasProgramExited && !history.Final.Unhandled.Any();
        if (lacksOnlyCommits && violation is not null && Outcome.WrongName is { } wrongName)
            return history.Explain(violation.Summary, wrongName, [], null);
        var hint = Outcome.AllowsOpenBatch ? ExerciseContract.DescribeCommits(exercise) : commitInTime;
        return lacksOnlyCommits ? FindUnread() ?? violation?.WithHint(hint) : violation;
    }

    private RuleViolation? FindUnread()
    {
        if (!Outcome.SkippedBeginning && (history.Run.Ending != RunEnding.NoProgress || history.Run.Round > 1)) return null;
        var fetched = history.Events.Where(entry => entry.Kind == RunEventKind.Fetched).SelectMany(entry => entry.Orders!).ToHashSet();
        return history.Final.Inputs.FirstOrDefault(record => !fetched.Contains(record.Order)) is { } unread
            ? Diagnose(new("읽지 않은 입력이 있습니다.", "Some of the input was never read."), unread)
            : null;
    }

    private RuleViolation Diagnose(LocalizedText summary, InputRecord record)
    {
        if (Outcome.SkippedBeginning)
            return history.Explain(summary, ExerciseNotices.SkippedBeginning, [record.Order], null).WithHint(ProgramHints.StartAtBeginning);

        var missing = MissingResult.Diagnose(history, record, null);
        var hint = record.Kind == InputKind.Malformed ? null : missing.Hint;
        return history.Explain(summary, Outcome.WrongName ?? missing.Cause, [record.Order], null, missing.Context).WithHint(hint);
    }

    private RuleViolation? Explain(ResultDifference? difference)
    {
        if (difference is null) return null;
        if (MustNotBeNamed(difference)) return ExplainHidden(difference);
        bool showsPartition = !exercise.Free.Contains(ResultComparer.Partition);
        var inputs = difference.Inputs.Take(MaxShownInputs).Select(input => Show(new("입력", "Input"), input, false)).ToList();
        if (difference.Inputs.Count > MaxShownInputs) inputs.Add(new(new("입력", "Input"), LocalizedText.Same("…")));
        var expected = Show(ShownRecord.Expected, difference.Expected, showsPartition);
        var violation = difference.Arrived is null ? ExplainMissing(difference) : ExplainWrong(difference);
        return violation.WithRecords(
            [
                .. inputs,
                difference.IsHidden ? expected with { Text = hidden } : expected,
                Show(ShownRecord.Arrived, difference.Arrived, showsPartition),
            ]);
    }

    /// <summary>
    /// To say that a hidden record must be kept, or must be dropped, is to give its answer. A record of a later round is a repeat,
    /// for which the program has written a result before.
    /// </summary>
    private bool MustNotBeNamed(ResultDifference difference) => difference switch
    {
        { IsHidden: false } => false,
        { Arrived: null } => history.Run.Round <= 1,
        { Expected: null, Order: not null } => true,
        { Expected: null, Arrived: var arrived } => difference.Inputs.Any(input => input.Value == arrived.Value),
        _ => false,
    };

    private RuleViolation ExplainHidden(ResultDifference difference)
    {
        LocalizedText summary = difference.Arrived is null
            ? new("정답이 비공개인 입력에서 있어야 할 결과가 빠졌습니다.", "A result is missing for input whose expected results are hidden.")
            : new("정답이 비공개인 입력에서 쓰지 않아야 할 결과를 썼습니다.", "There is an extra result for input whose expected results are hidden.");
        var lost = history.First(RunEventKind.RequestLost);
        LocalizedText cause = (history.HasProgramExited || lost is not null) && difference.Arrived is null
            ? new("실행이 끝날 때까지 그 결과가 저장되지 않았습니다.", "It had not been stored when the run ended.")
            : new("프로그램이 일부 입력에서 설명의 규칙과 다르게 동작합니다.", "For some input, the program does not follow the rule in the lab's text.");
        return history.Explain(summary, Outcome.WrongName ?? cause, [], null, [lost]);
    }

    private RuleViolation ExplainMissing(ResultDifference difference)
    {
        var summary = new LocalizedText("있어야 할 결과가 없습니다.", "An expected result is missing.");
        if (history.Final.Inputs.FirstOrDefault(record => record.Order == difference.Order) is { } input) return Diagnose(summary, input);
        var cause = new LocalizedText("실행이 끝날 때까지 이 결과가 저장되지 않았습니다.", "It had not been stored when the run ended.");
        return history.Explain(summary, cause, [], null, [history.First(RunEventKind.RequestLost)]);
    }

    private RuleViolation ExplainWrong(ResultDifference difference)
    {
        int count = Wrong.Count();
        LocalizedText summary = Wrong.Any(wrong => wrong.IsHidden)
            ? new("기대와 다른 결과가 있습니다.", "At least one result is wrong.")
            : new($"기대와 다른 결과가 {count}건 있습니다.", count == 1 ? "1 result is wrong." : $"{count} results are wrong.");
        string parts = string.Join(", ", difference.Parts.Take(MaxShownInputs));
        LocalizedText cause = difference.Expected is null
            ? new("쓰지 않아야 할 결과를 썼습니다.", "The program wrote a result where none is expected.")
            : new($"기대한 결과와 다른 부분: {parts}", $"It differs from the expected result in: {parts}");
        if (difference is { Expected: { } expected, Arrived: { } arrived }
            && !_comparer.IsFree(ResultComparer.Value)
            && ResultComparer.HasJsonFields(expected)
            && !ResultComparer.HasJsonFields(arrived))
        {
            cause = new(
                "값이 필드가 있는 JSON 객체가 아닙니다. 직렬화 방법을 확인하세요.",
                "The value is not a JSON object with fields. Check how it is serialized.");
        }
        else if (_comparer.KeyField is { } keyField && difference.Parts.Contains(ResultComparer.Key))
        {
            cause = new($"{cause.Ko}. 키는 {keyField} 항목과 같아야 합니다.", $"{cause.En}. The key must equal {keyField}.");
        }
        else if (difference.Parts.FirstOrDefault(_comparer.RequiredTypes.ContainsKey) is { } part)
        {
            var (ko, en) = _comparer.RequiredTypes[part].Describe();
            cause = new($"{cause.Ko}. {part} 항목({ko})은 꼭 있어야 합니다.", $"{cause.En}. {part} must be there, with {en}.");
        }

        if (difference.Order is not { } order) return history.Explain(summary, cause, [], null);
        var write = history.Events.FirstOrDefault(entry => entry.Kind == RunEventKind.UnknownResult && entry.Concerns(order));
        return history.Explain(summary, cause, [order], write);
    }

    private RuleViolation ExplainRepeat(ExerciseRecord repeated)
    {
        // With free values, every further record of a producer matches an expected one, although it need not be a copy.
        if (exercise.CountProducedRecords() is { } count && Outcome.Differences.Count == 0 && history.First(RunEventKind.AckLost) is null)
        {
            var surplus = history.Explain(
                new("레코드가 너무 많이 저장되었습니다.", "Too many records were stored."),
                new($"프로그램이 요구한 {count}건보다 많이 보냈습니다.", $"The program sent more than the required {count}."),
                [], null);
            return surplus.WithRecords([Show(new("초과한 레코드", "Extra record"), repeated, false)]);
        }

        var violation = history.Explain(
            new("같은 결과가 너무 여러 번 저장되었습니다.", "A result was stored too often."),
            new("같은 결과를 다시 썼거나, 멱등성 없이 쓰기를 재시도했습니다.", "The program wrote it again, or retried a write without idempotence."),
            [], null, [history.First(RunEventKind.AckLost)]);
        return violation.WithRecords([Show(new("중복된 결과", "Repeated"), repeated, false)]);
    }

    private RuleViolation? FindDisorder()
    {
        if (Outcome.Disorder is not [var first, var second]) return null;
        LocalizedText cause = first.Result.Partition == second.Result.Partition
            ? new("나중 결과가 먼저 저장되었습니다.", "A later result was stored before an earlier one.")
            : new("키가 같은 두 결과를 서로 다른 파티션으로 보냈습니다.", "Two results with the same key went to different partitions.");
        var written = history.Final.Results.SelectMany(write => write.Orders!).Intersect([first.Order, second.Order]);
        var violation = history.Explain(new("키별 순서가 지켜지지 않았습니다.", "The results of a key are out of order."), cause, [.. written], null);
        return violation.WithRecords(
            [Show(new("먼저 저장됨", "Stored first"), first.Result, true), Show(new("나중에 저장됨", "Stored later"), second.Result, true)]);
    }

    private static ShownRecord Show(LocalizedText label, ExerciseRecord? record, bool showsPartition) =>
        new(label, record is null ? nothing : LocalizedText.Same(record.Describe(showsPartition)));
}
