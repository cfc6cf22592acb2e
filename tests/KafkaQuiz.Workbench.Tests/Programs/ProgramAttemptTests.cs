using System.Collections.Concurrent;
using System.Globalization;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.Workbench.Tests.WorkLogs;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>The attempts in the programming labs' files, played by librdkafka in real time.</summary>
[Trait("Category", "External")]
[Collection(typeof(RealTimePrograms))]
public sealed class ProgramAttemptTests
{
    /// <summary>Attempts mostly wait, so all of a lab run at once, and so do four labs.</summary>
    private const int ParallelAttempts = 17;
    private const int ParallelLabs = 4;

    /// <summary><c>KAFKAQUIZ_PROGRAM_SEEDS=20</c> replays every attempt with twenty seeds.</summary>
    private static readonly int Seeds =
        int.Parse(Environment.GetEnvironmentVariable("KAFKAQUIZ_PROGRAM_SEEDS") ?? "1", CultureInfo.InvariantCulture);

    /// <summary><c>KAFKAQUIZ_PROGRAM_LAB=keep-order</c> replays only that lab.</summary>
    private static readonly string? OnlyLab = Environment.GetEnvironmentVariable("KAFKAQUIZ_PROGRAM_LAB");

    [Fact]
    public async Task Correct_programs_pass_and_each_flawed_one_gets_a_counter_example_for_its_flaw()
    {
        var misjudged = new ConcurrentQueue<string>();
        var replays = from seed in Enumerable.Range(1, Seeds)
                      from lab in OnlyLab is null ? ProgramLabs.LongestFirst : [ProgramLabs.Get(OnlyLab)]
                      select (Lab: lab, Seed: (ulong)seed * 1000);
        var options =
            new ParallelOptions { MaxDegreeOfParallelism = ParallelLabs, CancellationToken = TestContext.Current.CancellationToken };

        await Parallel.ForEachAsync(replays, options, async (replay, cancel) =>
        {
            // A replay waits for the solution before it starts the other attempts. Here it need not.
            var runner = new LabReplay(new PracticeReplayHost()) { MaxParallelAttempts = ParallelAttempts };
            var results = await Task.WhenAll(
                runner.RunAsync(replay.Lab, replay.Seed, name => name == LabReplay.Solution, cancel),
                runner.RunAsync(replay.Lab, replay.Seed, name => name != LabReplay.Solution, cancel));
            var lab = replay.Lab.For(replay.Seed);
            var wrongMarks = await FindWrongMarksAsync(lab, results[0], results[1]);
            foreach (string error in results.SelectMany(result => FindErrors(lab, result)).Concat(wrongMarks))
                misjudged.Enqueue($"{replay.Lab.Id}, seed {replay.Seed}, {error}");
        });

        Assert.True(misjudged.IsEmpty, string.Join('\n', misjudged));
    }

    [Fact]
    public async Task No_lab_is_passed_by_the_starter_of_another()
    {
        var replay = new LabReplay(new PracticeReplayHost());
        var labs = OnlyLab is null ? ProgramLabs.All : [ProgramLabs.Get(OnlyLab)];

        var results = await Task.WhenAll(labs.Select(async lab =>
            (lab.Id, Starters: await replay.RunOtherStartersAsync(lab, ProgramLabs.All, 1000, TestContext.Current.CancellationToken))));

        Assert.All(results, result =>
        {
            Assert.Equal(ProgramLabs.All.Count - 1, result.Starters.Count);
            Assert.All(result.Starters, starter => Assert.True(
                starter.Rejected, $"{result.Id}, {starter.Name}: {starter.Broken}{ProgramLabs.Describe(starter.Verdict)}"));
        });
    }

    [Fact]
    public void Each_of_the_eight_labs_has_four_other_correct_attempts_and_six_flawed_ones()
    {
        Assert.Equal(8, ProgramLabs.All.Count);
        Assert.All(ProgramLabs.All.Select(definition => definition.For(1)), lab =>
        {
            Assert.InRange(lab.Right.Count, 4, int.MaxValue);
            Assert.InRange(lab.Wrong.Count, 6, int.MaxValue);
        });
    }

    /// <summary>In the work log, a run is harmful if it breaks a rule, and the solution's is not.</summary>
    private static async Task<List<string>> FindWrongMarksAsync(Lab lab, ReplayResult solved, ReplayResult others)
    {
        var errors = solved.Solution is { } solution ? await MemoryLog.FindHarmAsync(lab, [solution]) : [];
        foreach (var wrong in others.Wrong.Where(wrong => lab.Tasks.Any(task => ProgramLabs.IsViolated(wrong.Verdict, task.Id))))
        {
            if (await MemoryLog.FindHarmAsync(lab, [wrong.Verdict]) is []) errors.Add($"{wrong.Name} has no harmful step");
        }

        return errors;
    }

    private static IEnumerable<string> FindErrors(Lab lab, ReplayResult result)
    {
        if (!result.SolutionAccepted) yield return $"solution: {result.NotRun}{ProgramLabs.Describe(result.Solution)}";
        if (result.Untouched is { Points: > 0 }) yield return "doing nothing earns points";
        foreach (var miss in result.Probes.ListMisses()) yield return miss.En;
        foreach (string error in DeservedScores.FindErrors(result)) yield return error;
        foreach (var right in result.Right.Where(right => !right.Accepted))
            yield return $"{right.Name}: {right.Broken}{ProgramLabs.Describe(right.Verdict)}";
        foreach (var wrong in result.Wrong)
        {
            var expected = lab.Wrong.Single(attempt => attempt.Name == wrong.Name).Fails;
            if (!expected.All(task => ProgramLabs.IsViolated(wrong.Verdict, task)))
                yield return $"{wrong.Name} (accepted: {wrong.Verdict.IsComplete}): {wrong.Broken}{ProgramLabs.Describe(wrong.Verdict)}";
        }
    }
}
