using System.Collections.Concurrent;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.TestKit;
using static KafkaQuiz.Workbench.Tests.TrialSettings;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>
/// Runs the programs in <c>tests/trials/programs</c>, which were written from the labs' pages alone, and counts the wrong verdicts.
/// <c>docs/contributing/measurements.md</c> lists the variables.
/// </summary>
[Collection(typeof(RealTimePrograms))]
public sealed class ProgramTrial(ITestOutputHelper output) : IDisposable
{
    private const int DefaultJobs = 24;

    private static readonly string Programs = Path.Combine(Repository.Root, "tests", "trials", "programs");

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-trial-").FullName;

    private sealed record Attempt(string Lab, string Name, string Language, bool IsCorrect, string? FileName)
    {
        public string Source => Path.Combine(Programs, Lab, FileName ?? (Language == "python" ? "attempts.py" : "attempts.js"));

        public override string ToString() => $"{Lab}/{Name} ({Language}, {(IsCorrect ? "correct" : "flawed")})";
    }

    /// <param name="BrokenTasks">Those with a counter-example.</param>
    private sealed record Outcome(Attempt Attempt, int Seed, bool IsMisjudged, TimeSpan TimeToVerdict, string BrokenTasks);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Each_lab_has_four_correct_programs_and_six_flawed_ones()
    {
        var attempts = ReadAttempts();

        Assert.All(attempts, attempt => Assert.True(File.Exists(attempt.Source), attempt.Source));
        Assert.All(ProgramLabs.All, lab =>
        {
            Assert.InRange(attempts.Count(attempt => attempt.Lab == lab.Id && attempt.IsCorrect), 4, int.MaxValue);
            Assert.InRange(attempts.Count(attempt => attempt.Lab == lab.Id && !attempt.IsCorrect), 6, int.MaxValue);
        });
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Rounds_expose_a_skipped_commit_an_unawaited_dead_letter_and_a_commit_after_the_handover()
    {
        var skipping = PlayAsync("deduplicate", "duplicates-not-committed", ProgramRound.PreviousCrash, ProgramRound.Resend);
        var unawaited = PlayAsync("dead-letters", "unawaited-dead-letter", ProgramRound.Plain, ProgramRound.Malformed);
        var late = PlayAsync("survive-rebalances", "commit-on-assign", ProgramRound.Plain, ProgramRound.Rebalance);
        await Task.WhenAll(skipping, unawaited, late);

        Assert.True(ProgramLabs.IsViolated((await skipping).Verdict, "complete"));
        Assert.True(ProgramLabs.IsViolated((await unawaited).Verdict, "safe-commits"));

        // The program's timer may leave it nothing to commit at the handover, so this looks at who commits first, not at the verdict.
        var handedOver = (await late).Run.Events
            .SkipWhile(entry => entry is not { Kind: RunEventKind.Assigned, Actor: RunActor.OtherMember })
            .ToList();
        var first = handedOver.First(entry => entry.Kind == RunEventKind.Committed && $"{entry.Partition}" == handedOver[0].Detail);
        Assert.Equal(RunActor.OtherMember, first.Actor);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Threads_that_share_the_orders_of_a_customer_do_not_keep_their_order_by_luck()
    {
        var played = await PlayAsync("keep-order", "shared-thread-pool", ProgramRound.Plain, ProgramRound.Burst);

        Assert.True(ProgramLabs.IsViolated(played.Verdict, "in-order"));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task No_program_written_from_the_page_alone_is_misjudged()
    {
        int seeds = ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 0);
        Assert.SkipWhen(seeds == 0, "A trial that takes a minute for each seed: set KAFKAQUIZ_TRIAL_SEEDS=20");
        var attempts = ReadAttempts()
            .FindAll(attempt => IsChosen("KAFKAQUIZ_TRIAL_LAB", attempt.Lab) && IsChosen("KAFKAQUIZ_TRIAL_ATTEMPT", attempt.Name));
        Assert.NotEmpty(attempts);
        Assert.Null(FindMissingClient());

        var outcomes = new ConcurrentQueue<Outcome>();
        var runs = from seed in Enumerable.Range(1, seeds)
                   from attempt in attempts
                   select (Attempt: attempt, Seed: seed);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ReadNumber("KAFKAQUIZ_TRIAL_JOBS", DefaultJobs),
            CancellationToken = TestContext.Current.CancellationToken,
        };
        await Parallel.ForEachAsync(runs, options, async (run, cancel) => outcomes.Enqueue(await RunAsync(run.Attempt, run.Seed, cancel)));

        Report(attempts, [.. outcomes]);
        Assert.Equal(0, outcomes.Count(outcome => outcome.IsMisjudged));
    }

    private static List<Attempt> ReadAttempts() =>
    [
        .. File.ReadLines(Path.Combine(Programs, "attempts.tsv")).Skip(1)
            .Select(line => line.Split('\t'))
            .Select(fields => new Attempt(fields[0], fields[1], fields[2], IsCorrect: fields[3] == "pass", fields.ElementAtOrDefault(5))),
    ];

    private static string? FindMissingClient() =>
        StarterBuilds.FindMissing("python") ?? StarterBuilds.FindMissing("node")
        ?? (Directory.Exists("/usr/lib/python3/dist-packages/kafka") ? null : "python3-kafka is not installed");

    private static string Seconds(TimeSpan span) => RunNarration.Seconds((int)span.TotalMilliseconds);

    /// <summary>Runs one program through only the given rounds.</summary>
    private Task<ProgramProcess> PlayAsync(string labId, string name, params ProgramRound[] rounds)
    {
        string? missing = FindMissingClient();
        Assert.SkipWhen(missing is not null, missing ?? "");
        var lab = ProgramLabs.Get(labId).For(1);
        var attempt = ReadAttempts().Single(candidate => candidate.Lab == labId && candidate.Name == name);
        return PlayAsync(attempt, lab with { Program = lab.Program! with { Rounds = rounds } }, TestContext.Current.CancellationToken);
    }

    private async Task<ProgramProcess> PlayAsync(Attempt attempt, Lab lab, CancellationToken cancel)
    {
        string folder = Directory.CreateDirectory(Path.Combine(_folder, Path.GetRandomFileName())).FullName;
        var files = StarterProject.Read(Repository.Root, lab, attempt.Language, StarterProject.DefaultServers)!;
        await File.WriteAllBytesAsync(Path.Combine(folder, "lab.properties"), files["lab.properties"], cancel);

        string interpreter = attempt.Language == "python" ? StarterBuilds.Python : "node";
        return await ProgramProcess.RunAsync(lab, folder, (interpreter, [attempt.Source, attempt.Name]), cancel);
    }

    private async Task<Outcome> RunAsync(Attempt attempt, int seed, CancellationToken cancel)
    {
        var (verdict, run, log, time) = await PlayAsync(attempt, ProgramLabs.Get(attempt.Lab).For((ulong)seed), cancel);
        RunArchive.Save(attempt.Lab, $"{attempt.Name}.{attempt.Language}.{seed}", run);

        // A flawed program has to be told why. A run that merely earns nothing does not count as a rejection.
        string broken = string.Join('+', verdict.Tasks.Select(task => task.Id).Where(task => ProgramLabs.IsViolated(verdict, task)));
        bool isMisjudged = attempt.IsCorrect ? !verdict.IsComplete : broken.Length == 0;
        string line = $"{(isMisjudged ? "MISJUDGED" : "ok")} {attempt}, seed {seed}: {run.State} {run.Ending} {Seconds(time)} s {broken}";
        string hints = ProgramLabs.DescribeHints(verdict);
        var history = run.Events.Select(entry => RunNarration.ToTimelineEntry(entry))
            .Select(entry => $"\n    {entry.At} {entry.Actor}: {entry.Text.En}");
        output.WriteLine(isMisjudged ? $"{line}{ProgramLabs.Describe(verdict)}\n  History:{string.Concat(history)}\n{log}" : line + hints);
        return new Outcome(attempt, seed, isMisjudged, time, broken);
    }

    private void Report(List<Attempt> attempts, List<Outcome> outcomes)
    {
        foreach (var attempt in attempts)
        {
            var own = outcomes.FindAll(outcome => outcome.Attempt == attempt);
            var seeds = own.Where(outcome => outcome.IsMisjudged).Select(outcome => outcome.Seed).Order().ToList();
            var broken = own.Where(outcome => outcome.BrokenTasks.Length > 0).CountBy(outcome => outcome.BrokenTasks);
            output.WriteLine(
                $"{attempt}: {(seeds.Count == 0 ? "never misjudged" : "misjudged with seeds " + string.Join(", ", seeds))}"
                + string.Concat(broken.Select(count => $"; {count.Value} x {count.Key}")));
        }

        var misjudged = outcomes.FindAll(outcome => outcome.IsMisjudged);
        var slowest = outcomes.MaxBy(outcome => outcome.TimeToVerdict)!;
        output.WriteLine(
            $"Misjudged: {misjudged.DistinctBy(outcome => outcome.Attempt).Count()} of {attempts.Count} programs, "
            + $"in {misjudged.Count} of {outcomes.Count} runs.");
        output.WriteLine($"Longest time to a verdict: {Seconds(slowest.TimeToVerdict)} s, {slowest.Attempt}, seed {slowest.Seed}.");
    }
}
