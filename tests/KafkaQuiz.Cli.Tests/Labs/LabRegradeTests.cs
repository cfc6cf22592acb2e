using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Operations.Regrades;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Cli.Tests.Labs;

/// <summary>A server's database with evaluations that an older version of a lab gave, and the command that grades them again.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LabRegradeTests : IAsyncLifetime
{
    private const string Id = "six-partitions";
    private static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly CancellationToken Cancel = TestContext.Current.CancellationToken;

    private readonly string folder = Directory.CreateTempSubdirectory("kafkaquiz-regrade-").FullName;
    private static readonly LabDefinition today = ContentLoader.LoadForLearners(CliProgram.Repository).Content!.Lab(Id)!;
    private readonly Guid learner = Guid.NewGuid();

    public async ValueTask InitializeAsync()
    {
        await using var database = Open();
        await SqliteMigration.RunAsync(database, Path.Combine(folder, "backups"), Cancel);
        // The lab as it was: it wanted twelve partitions.
        var old = LabArchive.Read(today.Canonical.Replace("\"equals\":6", "\"equals\":12", StringComparison.Ordinal), today.PageTemplate);
        Assert.NotEqual(today.ContentHash, old.ContentHash);
        database.Add(new User { Id = learner, UserName = "ann" });
        database.Add(new LabVersion { Hash = old.ContentHash, LabId = Id, Canonical = old.Canonical, PageKo = old.PageTemplate.Ko, PageEn = old.PageTemplate.En });
        var session = new LabSession { Id = Guid.NewGuid(), LearnerId = learner, LabId = Id, LabHash = old.ContentHash, Seed = 7, StartedAt = Noon };
        database.Add(session);
        database.Add(Evaluation(session, old, partitions: 6));
        database.Add(Evaluation(session, old, partitions: 3));
        await database.SaveChangesAsync(Cancel);
    }

    public ValueTask DisposeAsync()
    {
        SqliteOptions.CloseIdle(Path.Combine(folder, "kafkaquiz.db"));
        Directory.Delete(folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task What_differs_is_shown_and_nothing_is_changed()
    {
        var (code, output) = await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder]);
        Assert.Equal(0, code);
        Assert.Contains("채점 2건 중 1건의 판정이 달라집니다", output, StringComparison.Ordinal);
        Assert.Contains("six-partitions", output, StringComparison.Ordinal);
        // A reason that is longer than a database takes is refused before anything is written.
        Assert.Equal(2, (await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--apply", "--why", new string('가', 501)])).Code);
        await using var database = Open();
        Assert.Empty(await database.Set<LabRegrading>().ToListAsync(Cancel));
        Assert.Empty(await database.Set<LabCompletion>().ToListAsync(Cancel));
    }

    [Fact]
    public async Task Applied_verdicts_stand_beside_the_old_ones_with_who_and_why_and_bring_completions()
    {
        var (code, output) = await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--apply", "--why", "12 was a slip", "--by", "kim", "--lang", "en"]);
        Assert.True(code == 0, output);
        Assert.Contains("Added 1 verdict and 1 completion.", output, StringComparison.Ordinal);
        await using var database = Open();
        var row = Assert.Single(await database.Set<LabRegrading>().ToListAsync(Cancel));
        Assert.Equal(("kim", "12 was a slip", today.ContentHash, true, 400), (row.By, row.Why, row.LabHash, row.Complete, row.Points));
        Assert.True(VerdictJson.ReadVerdict(row.Verdict).IsComplete);
        var completion = Assert.Single(await database.Set<LabCompletion>().ToListAsync(Cancel));
        Assert.Equal((learner, row.EvaluationId), (completion.LearnerId, completion.EvaluationId));
        var given = await database.Set<LabEvaluation>().SingleAsync(e => e.Id == row.EvaluationId, Cancel);
        Assert.False(given.Complete);
        Assert.False(VerdictJson.ReadVerdict(given.Verdict).IsComplete);
        // The server lists it among its regrades, done to the end.
        var run = Assert.Single(await database.Set<RegradeRun>().ToListAsync(Cancel));
        Assert.Equal((row.RegradeId!.Value, "kim", RegradeKind.Lab, 1), (run.Id, run.ByName, run.Kind, run.Total));
        Assert.NotNull(run.FinishedAt);
        // The version that it was graded by is kept, so that this verdict can be recomputed, too.
        Assert.True(await database.Set<LabVersion>().AnyAsync(version => version.Hash == today.ContentHash, Cancel));

        var (_, again) = await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--lang", "en"]);
        Assert.Contains("0 of 2 evaluations", again, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undone_it_gives_the_first_verdict_back_and_leaves_the_completion()
    {
        await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--apply", "--why", "12 was a slip", "--lang", "en"]);
        await using var database = Open();
        var run = await database.Set<RegradeRun>().AsNoTracking().SingleAsync(Cancel);
        Assert.True(await database.InOneTransactionAsync(() => RegradeWrites.UndoAsync(new ContextStatements(database), run, learner, run.At).AsTask(), Cancel));
        var steps = await database.Set<RegradeStep>().AsNoTracking().ToListAsync(Cancel);

        var (verdicts, completed) = await (await LabRegrader.OfAsync(database, run, null, Cancel)).WorkAsync(run, steps, run.At, Cancel);

        Assert.Equal((1, 0), (verdicts, completed.Count));
        var rows = await database.Set<LabRegrading>().AsNoTracking().OrderBy(row => row.At).ToListAsync(Cancel);
        Assert.Equal([true, false], rows.Select(row => row.Complete));
        Assert.Equal((await database.Set<LabEvaluation>().SingleAsync(e => e.Id == rows[1].EvaluationId, Cancel)).Points, rows[1].Points);
        Assert.Single(await database.Set<LabCompletion>().ToListAsync(Cancel));
        Assert.Empty(await database.Set<RegradeStep>().ToListAsync(Cancel));
    }

    [Fact]
    public async Task Undone_it_leaves_what_another_regrade_says_as_well()
    {
        await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--apply", "--why", "12 was a slip", "--lang", "en"]);
        await using var database = Open();
        var first = await database.Set<RegradeRun>().AsNoTracking().SingleAsync(Cancel);
        var second = new RegradeRun { Id = Guid.NewGuid(), Kind = RegradeKind.Lab, Subject = Id, Why = "Once more", At = first.At.AddMinutes(1), TouchedAt = first.At };
        var regrader = new LabRegrader(database, today);
        await regrader.StartAsync(second, await regrader.ListAsync(Id, null, Cancel), Cancel);
        Assert.Equal(0, await WorkAsync(database, second));

        Assert.Equal(0, await UndoAsync(database, first));
        Assert.Equal(1, await UndoAsync(database, second));

        Assert.Equal([true, false], (await database.Set<LabRegrading>().AsNoTracking().OrderBy(row => row.At).ToListAsync(Cancel)).Select(row => row.Complete));
    }

    [Fact]
    public async Task The_steps_of_a_large_regrade_are_stored_in_order_without_the_slow_change_tracker()
    {
        await using var database = Open();
        int tracked = 0;
        database.ChangeTracker.Tracked += (_, change) => tracked += change.Entry.Entity is RegradeStep ? 1 : 0;
        Guid[] evaluations = [.. Enumerable.Range(0, 1001).Select(_ => Guid.NewGuid())];
        var run = new RegradeRun { Id = Guid.NewGuid(), Kind = RegradeKind.Lab, Subject = Id, Why = "A large class" };

        await new LabRegrader(database, today).StartAsync(run, evaluations, Cancel);

        var steps = database.Set<RegradeStep>().OrderBy(step => step.Number).Select(step => step.WorkId);
        Assert.Equal(evaluations, await steps.ToListAsync(Cancel));
        Assert.Equal(0, tracked);
    }

    [Fact]
    public async Task By_the_checks_of_that_time_the_verdicts_are_the_same()
    {
        var (code, output) = await CliProgram.RunAsync(["lab", "regrade", Id, "--data", folder, "--as-given", "--lang", "en"]);
        Assert.True(code == 0, output);
        Assert.Contains("0 of 2 evaluations", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_the_stored_evidence_cannot_decide_is_named_and_left_alone()
    {
        await using var database = Open();
        var other = LabArchive.Read(today.Canonical.Replace("\"topic-partitions\":{\"equals\":6", "\"end-offset\":{\"equals\":6", StringComparison.Ordinal), today.PageTemplate);
        Assert.NotEqual(today.ContentHash, other.ContentHash);
        var regrader = new LabRegrader(database, other);
        var (changed, _) = await regrader.FindAsync(Id, null, Cancel);
        Assert.All(changed, one => Assert.Equal(["six-partitions"], one.Lacks));
        Assert.Equal((0, 0), await regrader.ApplyAsync(Id, changed, "kim", "no reason", TimeProvider.System, Cancel));
        Assert.Empty(await database.Set<RegradeRun>().ToListAsync(Cancel));
    }

    [Theory]
    [InlineData("이유가 필요합니다", Id, "--apply")]
    [InlineData("실습이 없습니다", "no-such-lab")]
    [InlineData("데이터베이스가 없습니다", Id, "--data", "/nowhere")]
    public async Task A_slip_says_what_to_do(string says, params string[] args)
    {
        var (code, output) = await CliProgram.RunAsync(["lab", "regrade", .. args, .. args.Contains("--data") ? Array.Empty<string>() : ["--data", folder]]);
        Assert.Equal(2, code);
        Assert.Contains(says, output, StringComparison.Ordinal);
    }

    /// <returns>How many evaluations have another verdict by it.</returns>
    private async Task<int> UndoAsync(KafkaQuizDbContext database, RegradeRun run)
    {
        Assert.True(await database.InOneTransactionAsync(() => RegradeWrites.UndoAsync(new ContextStatements(database), run, learner, run.At).AsTask(), Cancel));
        return await WorkAsync(database, run);
    }

    private static async Task<int> WorkAsync(KafkaQuizDbContext database, RegradeRun run)
    {
        var steps = await database.Set<RegradeStep>().AsNoTracking().Where(step => step.RegradeId == run.Id).OrderBy(step => step.Number).ToListAsync(Cancel);
        return (await (await LabRegrader.OfAsync(database, run, null, Cancel)).WorkAsync(run, steps, run.At, Cancel)).Verdicts;
    }

    private static LabEvaluation Evaluation(LabSession session, LabDefinition graded, int partitions)
    {
        var lab = graded.For(unchecked((ulong)session.Seed));
        var source = new Source("Metadata", "127.0.0.1:9092", Noon);
        var topic = new TopicSeen("id", [.. Enumerable.Range(0, partitions).Select(p => new PartitionSeen(p, 1, [1, 2, 3], [1, 2, 3], 0))]);
        var evidence = new ClusterEvidence
        {
            TakenAt = Noon,
            Cluster = new(source, new ClusterSeen("cluster", [.. Enumerable.Range(1, 3).Select(id => new BrokerSeen(id, "127.0.0.1", 9091 + id, null))])),
            Topics = new Dictionary<string, Reading<TopicSeen>> { [lab.Vars["topic"]] = new(source, topic), ["orders"] = new(source, null) },
        };
        var (verdict, _) = LabGrader.Grade(lab, evidence, LabMemory.Empty, evidence);
        return new LabEvaluation
        {
            Id = Guid.NewGuid(),
            SessionId = session.Id,
            TakenAt = Noon.AddMinutes(partitions),
            LabHash = graded.ContentHash,
            Graded = verdict.IsGraded,
            Points = (int)(verdict.Points * 100),
            MaxPoints = (int)(verdict.MaxPoints * 100),
            Complete = verdict.IsComplete,
            Evidence = EvidenceJson.Write(evidence),
            Baseline = EvidenceJson.Write(evidence),
            Verdict = VerdictJson.Write(verdict),
        };
    }

    private KafkaQuizDbContext Open() => new(new DbContextOptionsBuilder<KafkaQuizDbContext>().UseKafkaQuizSqlite(Path.Combine(folder, "kafkaquiz.db")).Options);
}
