using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Verdicts.Rendering;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>
/// Mutation testing for a lab's checks. It replays the solution with several seeds, doing nothing, the author's other attempts and
/// mutants of the solution, each on a fresh practice cluster. It starts no process, and reaches no other cluster.
/// </summary>
internal sealed class MistakeTest
{
    private const int MaxMutants = 120;
    private const int MaxParallelReplays = 6;

    /// <summary>A learner's budget allows 24 tools at a time, and a pipeline runs two.</summary>
    private const int MaxParallelCommands = 20;

    /// <summary>Among the seeds with which every lab is validated when it is read. Mistakes are made with the first.</summary>
    private static readonly ulong[] seeds = [1, 2, 3];

    private readonly List<Lab> _labs;
    private readonly MistakeTestOptions _options;
    private readonly AttemptPlayer _player;
    private readonly Lock _progressLock = new();
    private int _finished;
    private int _total;

    private MistakeTest(LabDefinition definition, MistakeTestOptions options)
    {
        _labs = [.. seeds.Select(definition.For)];
        _options = options;
        _player = new AttemptPlayer(options);
    }

    /// <summary>Replays one attempt, and returns its part of the report.</summary>
    private delegate Task<MistakeReport> Attempt(CancellationToken cancel);

    /// <summary>Programming labs, incidents and labs with a real program have no list of commands to mutate.</summary>
    public static bool CanRun(LabDefinition lab) => lab is { Kind: LabKind.Standard, RunsWith: null };

    public static Task<MistakeReport> RunAsync(LabDefinition lab, MistakeTestOptions options, CancellationToken cancel) =>
        new MistakeTest(lab, options).RunAsync(cancel);

    public static LocalizedText DescribeTimeout(TimeSpan timeout) => new(
        $"풀이가 {timeout.TotalSeconds:0}초 안에 끝나지 않았습니다. 끝나지 않는 명령이나 성립하지 않는 `wait`가 있는지 확인하세요.",
        $"The solution did not finish within {timeout.TotalSeconds:0} s. Look for a command or `wait` that never finishes.");

    /// <summary>The seeds with which the solution neither passed nor failed. They count as not tried.</summary>
    public static int CountUnfinishedSeeds(MistakeReport report) =>
        report.Failures.Count > 0 || report.IsOfProgram ? 0 : seeds.Length - report.Seeds;

    /// <returns>Null if the solution finished with every seed.</returns>
    public static LocalizedText? DescribeUnfinishedSeeds(MistakeReport report) => CountUnfinishedSeeds(report) == 0 ? null : new(
        $"학습자 {seeds.Length}명 중 {report.Seeds}명의 이름과 숫자로만 풀이를 확인했습니다. 나머지는 시간이나 자원 한도를 넘어 끝내지 못했으므로, "
        + "일부 학습자는 이 실습을 풀지 못할 수 있습니다. 다시 테스트하거나 풀이를 줄이세요.",
        $"The solution was confirmed with the names and numbers of only {report.Seeds} of {seeds.Length} learners. "
        + "For the rest it ran out of time or resources, so some learners may be unable to pass. Test again, or shorten the solution.");

    private async Task<MistakeReport> RunAsync(CancellationToken cancel)
    {
        var lab = _labs[0];
        _options.OnProgress?.Invoke(0, 1);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(_options.SolutionTimeout);
        var solution = new AttemptTrace(lab);
        try
        {
            if (lab.Definition.RunsWith is not null) return await UntouchedTest.RunAsync(lab, _player, limit.Token);
            await _player.PlayCorrectAsync(solution, lab.Solution, limit.Token);
        }
        catch (Exception error) when (limit.IsCancellationRequested || IsSetupFailure(error))
        {
            cancel.ThrowIfCancellationRequested();
            if (limit.IsCancellationRequested)
                return new() { Failures = [DescribeTimeout(_options.SolutionTimeout), .. SolutionFailures.DescribeProgress(solution)] };
            return new() { Failures = [SolutionCheck.DescribeFailedStep(error.Message)] };
        }

        if (SolutionFailures.Find(solution) is { Count: > 0 } failures) return new() { Failures = failures };
        return await TryMistakesAsync(solution, cancel);
    }

    private async Task<MistakeReport> TryMistakesAsync(AttemptTrace solution, CancellationToken cancel)
    {
        var lab = solution.Lab;
        List<Mutant> mutants = _options.TriesMutants ? [.. Mutants.For(lab)] : [];
        List<Attempt> otherSeeds = _options.TriesMutants ? [.. ListOtherSeeds()] : [];

        // The course's labs leave much to be worked out on purpose, and have right attempts to show that they are fair.
        var changes = OwnLab.IsOwn(lab.Definition.Id) ? new TaskChanges(solution) : null;
        List<Attempt> attempts = [.. ListAttempts(solution, changes, mutants.Take(MaxMutants))];
        int parallelism = ChooseParallelism(solution);
        _total = otherSeeds.Count + attempts.Count;

        // The seeds decide whether the lab may be published, so they do not compete with mistakes for time or budget.
        var parts = await RunInParallelAsync(otherSeeds, parallelism, _options.SolutionTimeout, cancel);
        if (parts.All(part => part.Failures.Count == 0))
            parts = [.. parts, .. await RunInParallelAsync(attempts, parallelism, _options.MistakesTimeout, cancel)];
        if (parts.FirstOrDefault(part => part.Failures.Count > 0) is { } failed) return failed;

        var stepIndexes = mutants.ToDictionary(mutant => mutant.Id, mutant => mutant.StepIndex);
        var mistakes = ProbeWarnings.RemoveRepeated([.. parts.SelectMany(part => part.Mistakes)], mutants);
        return new MistakeReport
        {
            Seeds = 1 + parts.Sum(part => part.Seeds),
            Tasks =
                [.. lab.Tasks.Select(task => new TestedTask(task.Id, task.Ask) { Requirements = TaskRequirements.List(lab, task, null) })],
            Mistakes =
            [
                .. changes is null ? [] : new UntoldRequirements(solution, changes).List(),
                .. mistakes.OrderBy(mistake => stepIndexes.GetValueOrDefault(mistake.Id, -1)),
            ],
            Derived = [.. parts.SelectMany(part => part.Derived)],
            Ignored = parts.Sum(part => part.Ignored),
            NotTried = parts.Sum(part => part.NotTried) + Math.Max(0, mutants.Count - MaxMutants),
        };
    }

    private IEnumerable<Attempt> ListOtherSeeds()
    {
        foreach (var lab in _labs.Skip(1))
        {
            var heading = new LocalizedText(
                $"이름, 숫자, 복제본 배치가 다른 학습자(시드 {lab.Seed})에게는 풀이가 통과하지 않습니다.",
                $"The solution fails for a learner with other names, numbers and replica placement (seed {lab.Seed}).");
            bool closesPage = lab.Seed == seeds[^1] && OwnLab.IsOwn(lab.Definition.Id);
            yield return cancel => closesPage
                ? TryWithoutPageAsync(lab, heading, cancel)
                : TryCorrectAsync(lab, lab.Solution, heading, cancel);
        }
    }

    /// <summary>Only a failure is replayed with a page, to find out whether that is why.</summary>
    private async Task<MistakeReport> TryWithoutPageAsync(Lab lab, LocalizedText heading, CancellationToken cancel)
    {
        var trace = new AttemptTrace(lab) { IsWithoutPage = true };
        var report = await TryCorrectAsync(trace, lab.Solution, heading, cancel);
        if (report.Failures.Count == 0 || !trace.Checkpoints.ContainsKey(AttemptTrace.EndPosition)) return report;

        var withPage = await TryCorrectAsync(lab, lab.Solution, heading, cancel);
        return withPage.Seeds == 0 ? withPage : withPage with { Mistakes = [ProbeWarnings.DescribeNeedOfPage(trace)] };
    }

    /// <summary>The most important come first, in case the time runs out.</summary>
    private IEnumerable<Attempt> ListAttempts(AttemptTrace solution, TaskChanges? changes, IEnumerable<Mutant> mutants)
    {
        var judge = new MistakeJudge(_player, solution, _labs, changes);
        if (_options.TriesMutants) yield return async cancel => new() { Mistakes = await judge.TryNothingAsync(cancel) };

        var derived = new DerivedAttempts(solution);
        foreach (var attempt in _options.ScoresDerivedAttempts ? derived.List() : [])
        {
            yield return async cancel => await derived.ScoreAsync(attempt, _player, cancel) is { } score
                ? new MistakeReport { Derived = [score] }
                : new MistakeReport { Ignored = 1 };
        }

        if (_options.ReplaysAuthoredAttempts)
        {
            foreach (var right in solution.Lab.Right)
            {
                var heading = new LocalizedText($"통과하지 못한 `right` 시도: `{right.Name}`", $"The correct attempt `{right.Name}` fails.");
                yield return async cancel => await TryCorrectAsync(solution.Lab, right.Does, heading, cancel) with { Seeds = 0 };
            }

            foreach (var wrong in solution.Lab.Wrong) yield return async cancel => new() { Mistakes = [await judge.TryAsync(wrong, cancel)] };
        }

        foreach (var mutant in mutants)
        {
            yield return async cancel => await judge.TryAsync(mutant, cancel) is { } mistake
                ? new MistakeReport { Mistakes = [mistake] }
                : new MistakeReport { Ignored = 1 };
        }
    }

    private Task<MistakeReport> TryCorrectAsync(Lab lab, IReadOnlyList<LabStep> steps, LocalizedText heading, CancellationToken cancel) =>
        TryCorrectAsync(new AttemptTrace(lab), steps, heading, cancel);

    private async Task<MistakeReport> TryCorrectAsync(
        AttemptTrace trace, IReadOnlyList<LabStep> steps, LocalizedText heading, CancellationToken cancel)
    {
        try
        {
            await _player.PlayCorrectAsync(trace, steps, cancel);
            if (trace.Failures.Exists(failure => failure.HitLimit)) return new() { NotTried = 1 };
            var failures = SolutionFailures.Find(trace);
            return failures.Count > 0 ? new() { Failures = [heading, .. failures] } : new() { Seeds = 1 };
        }
        catch (Exception error) when (IsSetupFailure(error) && !cancel.IsCancellationRequested)
        {
            return new() { Failures = [heading, SolutionCheck.DescribeFailedStep(error.Message)] };
        }
    }

    private async Task<MistakeReport[]> RunInParallelAsync(
        List<Attempt> attempts, int parallelism, TimeSpan timeLimit, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(timeLimit);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        var parts = new MistakeReport[attempts.Count];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = parallelism, CancellationToken = cancel };
        await Parallel.ForAsync(0, attempts.Count, parallel, async (index, _) =>
        {
            parts[index] = await RunOrSkipAsync(attempts[index], limit.Token);
            if (parts[index].Failures.Count > 0) await limit.CancelAsync();
            lock (_progressLock) _options.OnProgress?.Invoke(++_finished, _total);
        });
        cancel.ThrowIfCancellationRequested();
        return parts;
    }

    private static async Task<MistakeReport> RunOrSkipAsync(Attempt attempt, CancellationToken cancel)
    {
        try
        {
            cancel.ThrowIfCancellationRequested();
            return await attempt(cancel);
        }
        catch (Exception error) when (cancel.IsCancellationRequested || IsSetupFailure(error))
        {
            return new() { NotTried = 1 };
        }
    }

    /// <summary>The replays that run together hold no more records, and run no more tools, than one learner may.</summary>
    private static int ChooseParallelism(AttemptTrace solution)
    {
        long byMemory = new LabEnvironmentOptions().MemoryLimit / Math.Max(1, solution.PeakBytes);
        int jobs = solution.Lab.Solution.OfType<ConsoleStep>().Count(step => step.Background || new CommandLine(step.Run).Has("&"));
        return (int)Math.Clamp(Math.Min(byMemory, MaxParallelCommands / (jobs + 1)), 1, MaxParallelReplays);
    }

    private static bool IsSetupFailure(Exception error) => error is InvalidOperationException or NotGradableException;
}
