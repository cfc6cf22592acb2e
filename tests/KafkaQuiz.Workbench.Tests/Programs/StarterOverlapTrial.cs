using System.Collections.Concurrent;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.TestKit;
using static KafkaQuiz.Workbench.Tests.TrialSettings;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>Pastes the Python starter of each lab into every other lab, as a learner could.</summary>
[Collection(typeof(RealTimePrograms))]
public sealed class StarterOverlapTrial(ITestOutputHelper output) : IDisposable
{
    private const string Language = "python";
    private const string ProgramFile = "app.py";
    private const int DefaultJobs = 16;

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-overlap-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait("Category", "External")]
    public async Task No_lab_is_passed_by_the_starter_of_another()
    {
        int seeds = ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 0);
        Assert.SkipWhen(seeds == 0, "A trial that takes three minutes for each seed: set KAFKAQUIZ_TRIAL_SEEDS=1");
        Assert.Null(StarterBuilds.FindMissing(Language));
        var runs = from seed in Enumerable.Range(1, seeds)
                   from lab in ProgramLabs.LongestFirst
                   from starter in ProgramLabs.All
                   where starter.Id != lab.Id
                   select (Lab: lab.For((ulong)seed), Starter: starter);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ReadNumber("KAFKAQUIZ_TRIAL_JOBS", DefaultJobs),
            CancellationToken = TestContext.Current.CancellationToken,
        };

        var passed = new ConcurrentQueue<(string Lab, string Starter)>();
        await Parallel.ForEachAsync(runs, options, async (run, cancel) =>
        {
            if (await PassesAsync(ReadStarter(run.Starter), run.Starter.Id, run.Lab, cancel))
                passed.Enqueue((run.Lab.Definition.Id, run.Starter.Id));
        });

        Assert.Empty(passed);
    }

    /// <summary>The project's slower orders split a poll into two requests. The second is in flight when the first is refused.</summary>
    [Fact]
    [Trait("Category", "External")]
    public async Task A_transaction_of_librdkafka_survives_a_refused_write_with_another_behind_it()
    {
        string? missing = StarterBuilds.FindMissing(Language);
        Assert.SkipWhen(missing is not null, missing ?? "");
        string solution = Path.Combine(Repository.Root, "labs", "ch04", "exactly-once", "solution", Language, ProgramFile);
        byte[] transactional = await File.ReadAllBytesAsync(solution, TestContext.Current.CancellationToken);
        var keepOrder = ProgramLabs.All.Single(lab => lab.Id == "keep-order").For(1);

        Assert.True(await PassesAsync(transactional, "exactly-once", keepOrder, TestContext.Current.CancellationToken));
    }

    private static byte[] ReadStarter(LabDefinition lab) =>
        StarterProject.Read(Repository.Root, lab.For(1), Language, StarterProject.DefaultServers)![ProgramFile];

    private async Task<bool> PassesAsync(byte[] program, string origin, Lab lab, CancellationToken cancel)
    {
        var project = Project.Create(lab, Language, isSolution: false, Path.Combine(_folder, Path.GetRandomFileName()));
        await File.WriteAllBytesAsync(Path.Combine(project.Folder, ProgramFile), program, cancel);

        // A producer lab names no group, but a learner would simply make one up.
        if (lab.Program!.Group is null) await File.AppendAllTextAsync(Path.Combine(project.Folder, "lab.properties"), "\ngroup=any\n", cancel);

        var (verdict, run, _, _) = await ProgramProcess.RunAsync(lab, project.Folder, StarterBuilds.Command(project, _folder), cancel);
        output.WriteLine($"{lab.Definition.Id} with the program of {origin}: {(verdict.IsComplete ? "passed" : "failed")}, {run.Ending}");
        return verdict.IsComplete;
    }
}
