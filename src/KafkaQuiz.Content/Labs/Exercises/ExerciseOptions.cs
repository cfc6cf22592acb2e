using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Programs;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>Which failures and rules an exercise can have. The validator and the authoring page both ask here.</summary>
public static class ExerciseOptions
{
    private static readonly LocalizedText needsOrders = new("코스의 주문 데이터에서만 쓸 수 있습니다.", "It works only with the course's orders.");
    private static readonly LocalizedText needsExercise = new("`exercise`가 필요합니다.", "It needs an `exercise`.");
    private static readonly LocalizedText needsGroup = new("오프셋 커밋을 요구해야 합니다.", "It needs required commits.");
    private static readonly LocalizedText needsDeadLetters = new(
        "데드 레터 토픽과, 모범 답안이 그 토픽으로 보내는 예시 입력이 필요합니다.", "It needs a dead-letter topic, and a sample that the model sends there.");

    private static readonly LocalizedText needsEach =
        new("결과를 레코드마다 비교할 때만 쓸 수 있습니다.", "It needs results that are compared record by record.");
    private static readonly LocalizedText needsResults =
        new("출력 토픽과, 모범 답안이 항상 그 토픽에 결과를 쓰는 예시 입력이 필요합니다.", "It needs an output topic, and a sample that always has a result there.");

    /// <summary>Why a round cannot be played; null if it can.</summary>
    public static LocalizedText? FindObstacle(ProgramScript script, ProgramRound round)
    {
        if (script.Exercise is not { } exercise) return null;
        return round switch
        {
            ProgramRound.Plain => null,
            ProgramRound.SlowOrder or ProgramRound.PreviousCrash or ProgramRound.Resend or ProgramRound.Burst => needsOrders,
            ProgramRound.StallWrite or ProgramRound.RefuseWrite or ProgramRound.LoseRequest
                when exercise.Comparison == ResultComparison.Each && HasDeadLetters(script, exercise) => null,
            not (ProgramRound.Rebalance or ProgramRound.Malformed) when !HasResults(script, exercise) => needsResults,
            ProgramRound.LoseRequest or ProgramRound.LoseAck => null,
            _ when exercise.Comparison != ResultComparison.Each => needsEach,
            ProgramRound.Rebalance or ProgramRound.FailTransaction when script.Group is null => needsGroup,
            ProgramRound.Rebalance when script.Input.Partitions < 2 => new("입력 파티션이 2개 이상이어야 합니다.", "It needs two input partitions."),
            ProgramRound.Malformed when !HasDeadLetters(script, exercise) => needsDeadLetters,
            ProgramRound.KillLeader when exercise.MoreOutputs.Count > 0 || HasSeveralResultsPerRecord(exercise) =>
                new("출력 토픽이 하나이고 레코드마다 결과가 하나 이하여야 합니다.", "It needs one output topic, and at most one result for each record."),
            _ => null,
        };
    }

    /// <summary>Why a rule cannot be graded; null if it can.</summary>
    public static LocalizedText? FindObstacle(ProgramScript script, ProgramRule rule)
    {
        if (script.Exercise is not { } exercise)
            return rule is ProgramRule.SameResults or ProgramRule.Clients ? needsExercise : null;

        bool isAll = exercise.Comparison == ResultComparison.All;
        return rule switch
        {
            ProgramRule.SameResults or ProgramRule.Complete => null,
            ProgramRule.Clients => exercise.Required.Count > 0 ? null : new("`required`가 필요합니다.", "It needs `required`."),
            ProgramRule.StaysInGroup => needsOrders,
            ProgramRule.SafeCommits when !HasResults(script, exercise) && !HasDeadLetters(script, exercise) => needsResults,
            not (ProgramRule.NoRewind or ProgramRule.SafeCommits or ProgramRule.DeadLetters)
                when !HasResults(script, exercise) => needsResults,
            ProgramRule.NoDuplicates when isAll => null,
            ProgramRule.InOrder when isAll && (!exercise.HasInput || script.Input.Partitions == 1) => null,
            _ when exercise.Comparison != ResultComparison.Each => needsEach,
            ProgramRule.SafeCommits or ProgramRule.Atomic or ProgramRule.NoRewind when script.Group is null => needsGroup,
            ProgramRule.DeadLetters when !HasDeadLetters(script, exercise) => needsDeadLetters,
            _ => null,
        };
    }

    /// <summary>Why something cannot be required of the clients; null if it can.</summary>
    public static LocalizedText? FindObstacle(ProgramScript script, ClientTrait trait)
    {
        if (script.Exercise is not { } exercise) return needsExercise;
        return trait.Name switch
        {
            ClientTrait.Members or ClientTrait.Assignor => exercise.HasInput ? null : new("입력이 필요합니다.", "It needs an input."),
            ClientTrait.Start => exercise is { HasInput: true, AcceptsAnyStart: true }
                ? null
                : new("입력과 `any-start: true`가 필요합니다.", "It needs an input and `any-start: true`."),
            ClientTrait.Idle => exercise.Comparison == ResultComparison.Each ? null : needsEach,
            ClientTrait.Commits or ClientTrait.CommitEvery when script.Group is null => needsGroup,
            ClientTrait.Commits or ClientTrait.CommitEvery => exercise.Comparison == ResultComparison.Each ? null : needsEach,
            _ => script.WritesNothing ? needsResults : null,
        };
    }

    internal static LocalizedText? FindError(ProgramScript script, IReadOnlyList<ProgramRule> rules)
    {
        var obstacles = script.Rounds.Select(round => Name(round, FindObstacle(script, round)))
            .Concat(rules.Select(rule => Name(rule, FindObstacle(script, rule))))
            .Concat((script.Exercise?.Required ?? []).Select(trait => Name(trait.Name, FindObstacle(script, trait))));
        if (obstacles.FirstOrDefault(found => found is not null) is { } obstacle) return obstacle;
        if (script.Exercise is not { } exercise) return null;

        if (!rules.Contains(ProgramRule.SameResults))
            return new("`program-rule: same-results`인 단계가 필요합니다.", "One task must have `program-rule: same-results`.");
        if (exercise.Required.Count > 0 && !rules.Contains(ProgramRule.Clients))
            return new("`required`에는 `program-rule: clients`인 단계가 필요합니다.", "`required` needs a task with `program-rule: clients`.");
        if (!exercise.HasInput && (exercise.Comparison != ResultComparison.All || script.Group is not null))
            return new("`samples`가 없으면 `compare: all`이어야 하고 `group`을 쓸 수 없습니다.", "Without `samples`, use `compare: all` and no `group`.");
        return SampleInput.FindError(exercise.Samples) ?? FindErrorInInputs(script, exercise);
    }

    private static LocalizedText? FindErrorInInputs(ProgramScript script, Exercise exercise)
    {
        bool HasItsPlace(ExerciseRecord result) =>
            script.WrittenTopics.Any(topic => topic.Name == result.Topic && (result.Partition ?? 0) < topic.Partitions);

        bool Fits(ExerciseInput input) =>
            (input.Cases.Count > 0) == exercise.HasInput
            && input.AllResults.Count() <= ExerciseYaml.MaxResults
            && input.AllResults.All(HasItsPlace)
            && input.Results.Count == (exercise.Comparison == ResultComparison.Each ? 0 : input.AllResults.Count());

        return exercise.Inputs.All(Fits) ? null : new(
            "`inputs`가 토픽이나 `compare`와 맞지 않습니다. `inputs`를 지우고 모범 답안을 다시 기록하세요.",
            "`inputs` does not fit the topics or `compare`. Remove `inputs`, and record the model solution again.");
    }

    private static LocalizedText? Name(object option, LocalizedText? obstacle) =>
        obstacle?.Select(text => $"`{System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(option.ToString()!)}`: {text}");

    private static bool HasResults(ProgramScript script, Exercise exercise) =>
        exercise.Inputs.All(input => input.AllResults.Any(result => result.Topic != script.DeadLetters));

    private static bool HasDeadLetters(ProgramScript script, Exercise exercise) =>
        script.DeadLetters is not null && exercise.Inputs.All(input => input.AllResults.Any(result => result.Topic == script.DeadLetters));

    private static bool HasSeveralResultsPerRecord(Exercise exercise) =>
        exercise.Inputs.SelectMany(input => input.Cases).Any(entry => entry.Results.Count > 1);
}
