using System.Collections.Concurrent;
using System.Diagnostics;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Programs;
using static KafkaQuiz.Workbench.Tests.TrialSettings;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>Runs a sample of <see cref="GeneratedProgram"/>s. <c>docs/contributing/measurements.md</c> says how to run more.</summary>
[Trait("Category", "External")]
[Collection(typeof(RealTimePrograms))]
public sealed class GeneratedProgramTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_generated_program_gets_the_verdict_that_follows_from_its_choices()
    {
        var random = new Random(ReadNumber("KAFKAQUIZ_FUZZ_SEED", 1));
        var labs = ProgramLabs.All.Where(lab => IsChosen("KAFKAQUIZ_TRIAL_LAB", lab.Id));
        var spaces = labs.Select(lab => GeneratedProgram.For(lab.For(1)).Where(HasRequestedChoices).ToArray()).ToList();
        var programs = spaces.SelectMany(space => Sample(space, ReadNumber("KAFKAQUIZ_TRIAL_PROGRAMS", 2), random)).ToArray();
        random.Shuffle(programs);
        var runs = from seed in Enumerable.Range(1, ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 1))
                   from program in programs
                   select (Program: program, Seed: (ulong)seed);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ReadNumber("KAFKAQUIZ_TRIAL_JOBS", 24),
            CancellationToken = TestContext.Current.CancellationToken,
        };

        var outcomes = new ConcurrentQueue<(bool IsRight, TimeSpan Time)>();
        await Parallel.ForEachAsync(runs, options, async (run, cancel) => outcomes.Enqueue(await RunAsync(run.Program, run.Seed, cancel)));

        int misjudged = outcomes.Count(outcome => !outcome.IsRight);
        output.WriteLine(
            $"{programs.Length} of {spaces.Sum(space => space.Length)} programs; misjudged in {misjudged} of {outcomes.Count} runs; "
            + $"longest time to a verdict {outcomes.Max(outcome => outcome.Time).TotalSeconds:0.0} s.");
        Assert.Equal(0, misjudged);
    }

    /// <summary><c>KAFKAQUIZ_TRIAL_CHOICES=group=cooperative,commit=batch</c> keeps only the programs with both choices.</summary>
    private static bool HasRequestedChoices(GeneratedProgram program)
    {
        string requested = Environment.GetEnvironmentVariable("KAFKAQUIZ_TRIAL_CHOICES") ?? "";
        var choices = program.Choices.Select(choice => $"{choice.Key}={choice.Value}");
        return !requested.Split(',', StringSplitOptions.RemoveEmptyEntries).Except(choices).Any();
    }

    /// <summary>Half are correct, as far as there are enough. The others take turns among the flaws, so that rare ones are drawn.</summary>
    private static IEnumerable<GeneratedProgram> Sample(GeneratedProgram[] space, int count, Random random)
    {
        random.Shuffle(space);
        var correct = space.Where(program => program.Flaws.Count == 0).Take(count / 2);
        var flawed = space.Where(program => program.Flaws.Count > 0)
            .GroupBy(program => program.Flaws[0].Name)
            .SelectMany(group => group.Index())
            .OrderBy(turn => turn.Index)
            .Select(turn => turn.Item);
        return correct.Concat(flawed).Take(count);
    }

    private async Task<(bool IsRight, TimeSpan Time)> RunAsync(GeneratedProgram program, ulong seed, CancellationToken cancel)
    {
        var lab = ProgramLabs.Get(program.Lab).For(seed);
        var step = program.ToStep(lab.Solution.OfType<RunProgram>().Single());
        await using var trial = await LabTrial.StartAsync(lab, Content.Language.En, cancel);
        await using var brokers = new DelayedBrokers((await trial.ServersAsync())!);

        long startedAt = Stopwatch.GetTimestamp();
        await ProgramSteps.PlayAsync(trial.ReadRunAsync, lab, brokers.Servers, step, cancel);
        var verdict = await trial.GradeAsync(cancel);
        var time = Stopwatch.GetElapsedTime(startedAt);

        bool isRight = program.Flaws is [var flaw] ? ProgramLabs.IsViolated(verdict, flaw.Task) : verdict.IsComplete;
        var run = await trial.ReadRunAsync();
        output.WriteLine(
            $"{(isRight ? "ok" : "MISJUDGED")} {program} [{string.Concat(program.Flaws)}], seed {seed}: "
            + $"{verdict.Points} points, {run.Ending}, {time.TotalSeconds:0.0} s{ProgramLabs.DescribeHints(verdict)}");
        if (isRight) return (true, time);

        var history = run.Events.Select(entry => $"\n    {entry.At} {entry.Actor}: {RunNarration.ToTimelineEntry(entry).Text.En}");
        output.WriteLine($"{ProgramLabs.Describe(verdict)}\n  History:{string.Concat(history)}");
        return (false, time);
    }
}
