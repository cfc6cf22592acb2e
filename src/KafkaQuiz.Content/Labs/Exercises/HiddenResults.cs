namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>
/// Decides which expected results no page or verdict ever shows. Every run needs them, so a program cannot pass with constants that
/// were collected from examples and failed runs. The choice depends only on the lab, because learners compare notes.
/// </summary>
public static class HiddenResults
{
    /// <summary>The inputs of which a run gets one. With <see cref="ResultComparison.Each"/>, it also gets the hidden cases.</summary>
    public static IReadOnlyList<ExerciseInput> ListRunInputs(Exercise exercise)
    {
        if (exercise.Inputs.Count < 2) return exercise.Inputs;
        if (exercise.Comparison == ResultComparison.Each) return [.. exercise.Inputs.SkipLast(1)];
        return ListInputsUnlikeExample(exercise) is { Count: > 0 } unlike ? unlike : exercise.Inputs;
    }

    /// <summary>Where results are compared record by record: the records that only the last input has.</summary>
    public static IReadOnlyList<ExerciseCase> ListCases(Exercise exercise)
    {
        if (exercise.Comparison != ResultComparison.Each || !exercise.AllResults.Any()) return [];
        var last = exercise.Inputs[^1].Cases;
        var hidden = Except(last, ListRunInputs(exercise).SelectMany(input => input.Cases));
        if (hidden.Exists(entry => entry.Results.Count > 0)) return hidden;

        // Samples with few placeholders give every input the same records. Half of those that are no example are then held back.
        var others = Except(last.Where(entry => entry.Results.Count > 0), ExerciseContract.ChooseExamplesByRecord(exercise));
        return [.. hidden, .. others.Skip(others.Count / 2)];
    }

    /// <summary>Whether the samples vary so little that learners may see every result that a pass needs.</summary>
    public static bool AreLacking(Exercise exercise)
    {
        if (!exercise.HasInput || !exercise.AllResults.Any()) return false;
        return exercise.Comparison == ResultComparison.Each
            ? ListCases(exercise).All(entry => entry.Results.Count == 0)
            : ListInputsUnlikeExample(exercise).Count == 0;
    }

    /// <summary>Where a whole input is compared: the one on the lab's page, which has the most forms of result.</summary>
    internal static ExerciseInput ChooseExample(Exercise exercise) =>
        exercise.Inputs.MaxBy(input => input.Results.SelectMany(ExerciseContract.ListNames).Distinct().Count())!;

    private static List<ExerciseInput> ListInputsUnlikeExample(Exercise exercise)
    {
        var comparer = ResultComparer.For(exercise);
        var shown = ChooseExample(exercise).Results;
        return [.. exercise.Inputs.Where(input => input.Results.Any(result => !shown.Any(known => comparer.Matches(result, known))))];
    }

    private static List<ExerciseCase> Except(IEnumerable<ExerciseCase> cases, IEnumerable<ExerciseCase> others) =>
        [.. cases.ExceptBy(others.Select(entry => entry.Input.Describe()), entry => entry.Input.Describe())];
}
