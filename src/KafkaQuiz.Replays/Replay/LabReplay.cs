using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Probes;

namespace KafkaQuiz.Replays.Replay;

/// <summary>
/// Replays a lab's reference solution, its other correct attempts and its wrong ones: each under its own seed, hence with names that nothing else uses; setup as a learner would
/// run it, baseline, steps with a look after each, then the grading that learners get.
/// </summary>
public sealed class LabReplay(IReplayHost host)
{
    /// <summary>The name by which the reference solution is chosen.</summary>
    public const string Solution = "solution";

    /// <summary>The name by which it is chosen that nothing is done.</summary>
    public const string Untouched = "untouched";

    /// <summary>The name by which the starters of the other programming labs are chosen.</summary>
    public const string OtherStarters = "other-starters";

    private const string Starter = "starter";

    /// <summary>
    /// How many attempts of a lab run at the same time. Default 1. Raise it only for a host that gives every attempt a cluster of its own.
    /// Attempts spend most of their time waiting for heartbeats and polls, so more attempts than cores still pay off.
    /// </summary>
    public int MaxParallelAttempts { get; init; } = 1;

    private bool IsPractice => host is Practice.PracticeReplayHost;

    /// <summary>Replays one lab.</summary>
    /// <param name="firstSeed">Seed of the solution; the other attempts take the next ones.</param>
    /// <param name="cancel">Ends it.</param>
    public Task<ReplayResult> RunAsync(LabDefinition definition, ulong firstSeed, CancellationToken cancel) => RunAsync(definition, firstSeed, _ => true, cancel);

    /// <summary>Replays those attempts of a lab that <paramref name="isChosen"/> names.</summary>
    public async Task<ReplayResult> RunAsync(LabDefinition definition, ulong firstSeed, Func<string, bool> isChosen, CancellationToken cancel)
    {
        if (definition.Kind == LabKind.Incident)
        {
            return IsPractice
                ? await Practice.IncidentReplay.RunAsync(definition, firstSeed, isChosen, cancel)
                : NotRun(definition, "an incident needs the simulated applications of a practice cluster");
        }

        if (definition.RunsWith is { } program)
        {
            var notRun = NotRun(definition, $"it is done with a real program: {program.En}");
            if (!IsPractice || !isChosen(Untouched)) return notRun;
            return notRun with { Probes = Probe(await DoNothingAsync(definition.For(firstSeed), cancel), null) };
        }

        var first = definition.For(firstSeed);
        if (host.WhyNot(first) is { } reason) return NotRun(definition, reason);
        Played? solution = null;
        bool? passesWithoutPage = null;
        if (isChosen(Solution))
        {
            try
            {
                (solution, passesWithoutPage) = await PlaySolutionAsync(first, cancel);
            }
            catch (StepNotHostedException step)
            {
                return NotRun(definition, step.Message);
            }
            if (solution.Verdict.Fault is { Cause: NotGradableCause.TooFewBrokers } few) return NotRun(definition, few.Message.En);
        }

        var rightIndexes = Enumerable.Range(0, first.Right.Count).Where(index => isChosen(first.Right[index].Name)).ToList();
        var wrongIndexes = Enumerable.Range(0, first.Wrong.Count).Where(index => isChosen(first.Wrong[index].Name)).ToList();
        var right = new RightResult[rightIndexes.Count];
        var wrong = new WrongResult[wrongIndexes.Count];
        Played? untouched = null;

        var attempts = new List<Func<CancellationToken, Task>>();
        foreach (var (position, index) in rightIndexes.Index())
        {
            var lab = definition.For(firstSeed + 100 + (ulong)index);
            attempts.Add(async token => right[position] = await JudgeAsync(lab, lab.Right[index], token));
        }
        foreach (var (position, index) in wrongIndexes.Index())
        {
            var lab = definition.For(firstSeed + 1 + (ulong)index);
            attempts.Add(async token => wrong[position] = await JudgeAsync(lab, lab.Wrong[index], token));
        }
        // Whoever has done nothing has earned nothing, also after what must hold has held.
        if (isChosen(Untouched))
        {
            var lab = definition.For(firstSeed + 200);
            attempts.Add(async token => untouched = await DoNothingAsync(lab, token));
        }

        var options = new ParallelOptions { MaxDegreeOfParallelism = MaxParallelAttempts, CancellationToken = cancel };
        await Parallel.ForEachAsync(attempts, options, async (attempt, token) => await attempt(token));
        return new ReplayResult(definition.Id, host.Name, solution?.Verdict.IsComplete ?? !isChosen(Solution), solution?.Verdict, wrong)
        {
            Right = right,
            Untouched = untouched?.Verdict,
            Probes = IsPractice ? Probe(untouched, passesWithoutPage) : new(),
            SolutionSteps = solution?.Steps ?? [],
            Seed = firstSeed,

            // A real cluster may show the result of a step only after the next one, which blurs where a task begins.
            LeftOut = IsPractice ? LeftOutTask.FindInSolution(solution?.Steps ?? []) : [],
        };
    }

    /// <summary>Plays the starter of every other programming lab in this one. None may pass. Empty for a lab of another kind.</summary>
    /// <param name="course">The labs whose starters a learner can get.</param>
    /// <param name="seed">Of the attempts.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<IReadOnlyList<WrongResult>> RunOtherStartersAsync(
        LabDefinition definition, IEnumerable<LabDefinition> course, ulong seed, CancellationToken cancel)
    {
        var lab = definition.For(seed);
        if (!IsPractice || lab.Program is not { Exercise: null }) return [];

        var starters = from other in course
                       where other.Kind == LabKind.Program && other.Id != definition.Id
                       from attempt in other.For(seed).Wrong
                       where attempt.Name == Starter
                       select attempt with { Name = $"{OtherStarters}/{other.Id}", Fails = [], Score = null };
        var results = await Task.WhenAll(starters.Select(attempt => JudgeAsync(lab, attempt, cancel)));
        return [.. results.Select(result => result with { Rejected = result.Rejected && !result.Verdict.IsComplete })];
    }

    /// <summary>Runs the lab's setup as a learner would; nothing where no server runs yet.</summary>
    /// <exception cref="InvalidOperationException">It could not be done.</exception>
    public static async Task PrepareAsync(Lab lab, IReplayCluster cluster, CancellationToken cancel)
    {
        if (lab.Setup.Count == 0 || await cluster.ServersAsync(cancel) is not { } servers) return;
        var policy = cluster.Egress ?? new EgressPolicy { Timeouts = cluster.Timeouts };
        var setup = await cluster.SetUpAsync(lab, ClusterTarget.Of(servers), policy, cancel);
        if (!setup.Done) throw new InvalidOperationException($"Setup of {lab.Definition.Id}: {setup.Problem!.En}");
    }

    private static ProbeResults Probe(Played? untouched, bool? passesWithoutPage) => new()
    {
        Untouched = AttemptScore.From(untouched?.Verdict),
        Trivial = untouched?.Trivial,
        PassesWithoutPage = passesWithoutPage,
    };

    private Task<Played> DoNothingAsync(Lab lab, CancellationToken cancel) =>
        AttemptAsync(lab, [], Untouched, patient: false, Watching.WithPage, cancel);

    /// <summary>On a practice cluster the page stays closed. Only a failure is replayed with a page, to see if that is why.</summary>
    private async Task<(Played Solution, bool? PassesWithoutPage)> PlaySolutionAsync(Lab lab, CancellationToken cancel)
    {
        if (IsPractice && await TryWithoutPageAsync(lab, cancel) is { Verdict.IsComplete: true } passed) return (passed, true);
        var withPage = await AttemptAsync(lab, lab.Solution, Solution, patient: true, Watching.WithPage, cancel);
        return (withPage, withPage.Verdict.IsComplete ? false : null);
    }

    private async Task<Played?> TryWithoutPageAsync(Lab lab, CancellationToken cancel)
    {
        try
        {
            return await AttemptAsync(lab, lab.Solution, Solution, patient: true, Watching.WithoutPage, cancel);
        }
        catch (StepFailedException)
        {
            // A step may wait for something that counts from a task which the grader has missed.
            return null;
        }
    }

    private ReplayResult NotRun(LabDefinition definition, string why) => new(definition.Id, host.Name, false, null, [], why);

    /// <summary>Why an attempt is not replayed here; null where it is.</summary>
    private string? WhyNot(bool onlyPractice) => onlyPractice && host.Name != "practice" ? "the attempt is for practice clusters only" : null;

    private async Task<RightResult> JudgeAsync(Lab lab, RightAttempt attempt, CancellationToken cancel)
    {
        if (WhyNot(attempt.OnlyPractice) is { } reason) return new RightResult(attempt.Name, false, null) { NotRun = reason };
        try
        {
            var watching = attempt.IsEarly ? Watching.OnlyAfterwards : Watching.WithPage;
            var verdict = (await AttemptAsync(lab, attempt.Does, attempt.Name, patient: true, watching, cancel)).Verdict;
            return new RightResult(attempt.Name, verdict.IsComplete, verdict);
        }
        catch (StepNotHostedException step)
        {
            return new RightResult(attempt.Name, false, null) { NotRun = step.Message };
        }
        catch (StepFailedException step)
        {
            return new RightResult(attempt.Name, false, null) { Broken = step.Message };
        }
    }

    private async Task<WrongResult> JudgeAsync(Lab lab, WrongAttempt attempt, CancellationToken cancel)
    {
        if (WhyNot(attempt.OnlyPractice) is { } reason) return new WrongResult(attempt.Name, false, null, Nothing) { NotRun = reason };
        try
        {
            var verdict = (await AttemptAsync(lab, attempt.Does, attempt.Name, patient: false, Watching.WithPage, cancel)).Verdict;
            var open = verdict.Tasks.Where(task => task.State is TaskState.Open or TaskState.Waiting or TaskState.Broken).Select(task => task.Id).ToList();
            return new WrongResult(attempt.Name, verdict.Fault is null && attempt.Fails.All(open.Contains), open.FirstOrDefault(), verdict)
            {
                Deserves = IsPractice ? attempt.Score : null,
            };
        }
        catch (StepNotHostedException step)
        {
            return new WrongResult(attempt.Name, false, null, Nothing) { NotRun = step.Message };
        }
        catch (StepFailedException step)
        {
            return new WrongResult(attempt.Name, false, null, Nothing) { Broken = step.Message };
        }
    }

    private static LabVerdict Nothing { get; } = new(default, null, [], 0, 0);

    private async Task<Played> AttemptAsync(
        Lab lab,
        IReadOnlyList<LabStep> steps,
        string attempt,
        bool patient,
        Watching watching,
        CancellationToken cancel)
    {
        bool isEarly = watching == Watching.OnlyAfterwards;
        if (host is LocalKafka.GivenReplayHost given) await given.EnsureHarmlessAsync([.. lab.Setup, .. steps], cancel);
        await using var cluster = await host.OpenAsync(lab, cancel);
        await PrepareAsync(lab, cluster, cancel);
        await using var look = new LabLook(lab, cluster);
        if (watching == Watching.WithoutPage) look.ClosePage();
        // Of a machine nothing is seen before a server runs.
        if (!isEarly && await look.GradeAsync(cancel) is { Fault: not null } first && !lab.Definition.Cluster.Machine) return new(first, []);

        await using var runner = new StepRunner(cluster, look);
        var afterEachStep = new List<LabVerdict>();
        var number = 0;
        foreach (var step in steps)
        {
            number++;
            try
            {
                if (await cluster.AwaitStartsAsync(step, cancel) && !isEarly) await look.GradeAsync(cancel);
                await runner.RunAsync(step, cancel);
            }
            catch (Exception fault) when (fault is not StepNotHostedException && !cancel.IsCancellationRequested)
            {
                throw new StepFailedException($"{lab.Definition.Id}/{attempt}, step {number} ({step.GetType().Name}): {fault.Message}", fault);
            }
            if (!isEarly) afterEachStep.Add(await look.GradeAsync(cancel));
        }
        await cluster.AwaitStartsAsync(null, cancel);
        var verdict = await look.SettleAsync(patient, cancel);
        return new Played(verdict, afterEachStep) { Trivial = steps.Count == 0 ? look.TryTrivialAnswers() : null };
    }

    private enum Watching
    {
        WithPage,
        WithoutPage,
        OnlyAfterwards,
    }

    private sealed record Played(LabVerdict Verdict, IReadOnlyList<LabVerdict> Steps)
    {
        public TrivialScore? Trivial { get; init; }
    }
}

/// <summary>A step of an attempt that could not be done: a fault of the lab's own.</summary>
public sealed class StepFailedException(string message, Exception inner) : Exception(message, inner);
