using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs;

namespace KafkaQuiz.Bench.Programs.Exercises;

/// <summary>
/// One run of an author's model solution, without failures. Where results are compared record by record, the records are sent one at a
/// time, and whatever is written in between belongs to the last one. Only on the loop.
/// </summary>
internal sealed class ModelRun(RunRecorder run, ExerciseFeed feed, ExerciseWrites writes, ModelRecording recording) : IRunPlan
{
    private const int RecordsPerRound = 12;

    private static readonly TimeSpan MinPatience = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan MaxPatience = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Silence = TimeSpan.FromMilliseconds(300);

    private readonly ExerciseInput _input = recording.NextInput;
    private readonly List<ExerciseCase> _cases = [];

    /// <summary>How long the first result of each record took; zero for a record without one.</summary>
    private readonly List<TimeSpan> _delays = [];
    private List<Order> _records = [];
    private WholeInput? _whole;
    private bool _commitsPromptly;

    public int Round => Math.Min(Rounds, 1 + (_cases.Count / RecordsPerRound));

    public int Rounds => Math.Max(1, _records.Count / RecordsPerRound);

    public void Prepare()
    {
        if (run.Script.Exercise!.Comparison == ResultComparison.Each)
        {
            _records = feed.DrawFirstBatch();
            feed.Send([_records[0]]);
            return;
        }

        _whole = new WholeInput(run, feed, writes);
        _whole.SendFirstHalf();
    }

    public async Task PlayAsync()
    {
        if (_whole is null)
        {
            await RecordEachAsync();
        }
        else
        {
            await _whole.SendRestAndWaitAsync(isRight: () => false);
            ProgramEnded();
        }

        run.Finish(RunEnding.NoProgress);
    }

    public void ProgramEnded()
    {
        if (_whole is { IsRead: true }) Keep(_input with { Results = [.. writes.Visible] });
    }

    private async Task RecordEachAsync()
    {
        int known = 0;
        foreach (var (record, source) in _records.Zip(_input.Cases))
        {
            if (_cases.Count > 0) feed.Send([record]);
            if (!await run.WaitUntilAsync(() => run.WasFetched(record.Id), RunContract.MaxSilence)) return;
            await WaitForResultsAsync(known);
            _cases.Add(source with { Results = [.. writes.Visible.Skip(known)] });
            known += _cases[^1].Results.Count;
        }

        Keep(new ExerciseInput(_cases, []));
    }

    private async Task WaitForResultsAsync(int known)
    {
        bool HasResult() => writes.Visible.Count() > known;
        bool IsCommitted() => !run.Ledger.Uncommitted.Any();

        // A program's first write is slow, because its producer still has to connect.
        var fetchedAt = run.Elapsed;
        bool isStarting = known == 0 && _cases.Count < 4;
        var usual = 3 * _delays.Where(delay => delay > TimeSpan.Zero).TakeLast(3).DefaultIfEmpty().Max();
        var patience = TimeSpan.FromTicks(Math.Clamp(usual.Ticks, MinPatience.Ticks, MaxPatience.Ticks));
        await run.WaitUntilAsync(HasResult, isStarting ? MaxPatience : patience);
        _delays.Add(HasResult() ? run.Elapsed - fetchedAt : TimeSpan.Zero);

        // A commit is a surer sign than silence that the record is finished.
        if (_commitsPromptly) await run.WaitUntilAsync(IsCommitted, MinPatience);
        int count;
        do
        {
            await run.WaitUntilAsync(() => !writes.HasOpenTransaction, RunContract.MaxSilence);
            count = writes.Count;
        }
        while (HasResult() && await run.WaitUntilAsync(() => writes.Count > count, Silence));
        _commitsPromptly = IsCommitted();
    }

    private void Keep(ExerciseInput recorded)
    {
        if (run.IsOver) return;
        run.Note = recording.Add(recorded);
        run.Void(RunState.Recorded);
    }
}
