using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Bench.Programs.Exercises;

/// <summary>The parts of a run that an exercise replaces. Only on the loop.</summary>
internal sealed class ExerciseRun
{
    /// <summary>A regrade needs every wrong result, but only the first few are ever shown with their input.</summary>
    private const int MaxExplained = 50;

    private readonly RunRecorder _run;
    private readonly Exercise _exercise;
    private readonly ExerciseInput _input;
    private readonly ModelRecording? _recording;

    public ExerciseRun(RunRecorder run, ModelRecording? recording, Random random)
    {
        (_run, _exercise, _recording) = (run, run.Script.Exercise!, recording);
        _input = recording?.NextInput ?? _exercise.Inputs[random.Next(_exercise.Inputs.Count)];
        Feed = new ExerciseFeed(run, _input);
        Writes = new ExerciseWrites(run, Feed);
    }

    public ExerciseFeed Feed { get; }

    public ExerciseWrites Writes { get; }

    /// <summary>Read it only when the run is over.</summary>
    public ExerciseOutcome Outcome => field ??= Compare();

    /// <returns>Null if the lab's rounds are played as in any programming lab.</returns>
    public IRunPlan? CreatePlan(FaultInjector faults)
    {
        if (_recording is not null) return new ModelRun(_run, Feed, Writes, _recording);
        if (_exercise.Comparison == ResultComparison.Each) return null;
        return new WholeInputRun(_run, new WholeInput(_run, Feed, Writes), faults, Compare);
    }

    public ExerciseOutcome Compare()
    {
        var outcome = _exercise.Comparison == ResultComparison.Each
            ? Feed.Matcher.Summarize(_run.Script.DeadLetters)
            : FinalResults.Compare(_exercise, _input, Writes.Visible, _run.Script.DeadLetters);
        return outcome with
        {
            Differences = [.. outcome.Differences.Select((found, index) => index < MaxExplained ? found : found with { Inputs = [] })],
        };
    }
}
