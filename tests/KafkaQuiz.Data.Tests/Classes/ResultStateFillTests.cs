using System.IO.Compression;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Classes;

[Trait("Category", "Slow")]
public sealed class ResultStateFillTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static readonly DateTimeOffset Midnight = new(2026, 12, 26, 0, 0, 0, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_upgrade_of_format_13_moves_every_state_into_its_column()
    {
        await using var context = await UpgradeFormat13Async();

        var assignments = await context.Set<Assignment>().ToDictionaryAsync(assignment => assignment.Scope, Token);
        var standings = await context.Set<AssignmentStanding>().ToDictionaryAsync(standing => standing.AssignmentId, Token);
        var running = await context.Set<AssignedAttempt>().SingleAsync(attempt => attempt.HandedInAt == null, Token);

        Assert.Equal(Midnight.AddMinutes(20), standings[assignments["exam-lab"].Id].ExamHandedInAt);
        Assert.Equal(assignments["six-partitions"].Id, Assert.Single(standings.Values, standing => standing.IsKept).AssignmentId);
        Assert.Equal(Midnight.AddHours(2), standings[assignments["4"].Id].DecidedAt);
        Assert.Equal(Midnight.AddHours(4), running.ReopenedAt);
        Assert.NotNull(assignments["4"].ErasedAttemptStartedAt);
        Assert.Null(assignments["exam-lab"].ErasedAttemptStartedAt);
    }

    [Fact]
    public async Task A_hand_in_and_a_kept_result_hold_without_the_history()
    {
        await using var context = await UpgradeFormat13Async();
        await context.Set<GradeChange>().ExecuteDeleteAsync(Token);
        var assignments = await context.Set<Assignment>().AsNoTracking().ToDictionaryAsync(assignment => assignment.Scope, Token);
        var learner = await context.Set<ClassMember>().SingleAsync(member => member.Role == ClassRole.Learner, Token);

        await using var transaction = await context.Database.BeginTransactionAsync(Token);
        var statements = new ContextStatements(context);
        await new ResultWriter([]).RecountMemberAsync(statements, learner.Id, Midnight.AddDays(2));
        var kept = Assert.Single(await KeptLabResults.FindAsync(statements, [assignments["six-partitions"]]));

        var examId = assignments["exam-lab"].Id;
        Assert.Equal(250_000, (await context.Set<AssignmentStanding>().SingleAsync(row => row.AssignmentId == examId, Token)).Earned);
        Assert.Equal((500_000, 750_000), (kept.Stored, kept.Expected));
    }

    [Fact]
    public async Task A_lab_done_before_its_opening_gets_no_result_from_the_upgrade_and_is_listed_instead()
    {
        await using var context = await UpgradeFormat13Async();
        var lab = await context.Set<Assignment>().SingleAsync(assignment => assignment.Scope == "early-lab", Token);

        await using var transaction = await context.Database.BeginTransactionAsync(Token);
        var listed = Assert.Single(await KeptLabResults.FindAsync(new ContextStatements(context), [lab]));

        Assert.Null(listed.Stored);
        Assert.Equal(750_000, listed.Expected);
    }

    [Fact]
    public async Task The_upgrade_creates_missing_grade_records_and_ignores_holds_that_had_ended()
    {
        await using var context = TemporaryDatabase.Open(Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db"));
        await context.Database.MigrateAsync("BankClassGrants", Token);

        // The rows need no class around them for this.
        await context.Database.OpenConnectionAsync(Token);
        await context.Database.ExecuteSqlAsync($"PRAGMA foreign_keys = OFF", Token);

        await AssertFillAsync(context);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    public async Task The_upgrade_fills_the_same_on_PostgreSQL()
    {
        string address = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(address)!);
        await using var context = PostgreSqlDatabase.Open(engine);
        await context.Database.MigrateAsync("BankClassGrants", Token);
        await context.Database.ExecuteSqlAsync(
            $"""
            ALTER TABLE "GradeChanges"
                DROP CONSTRAINT "FK_GradeChanges_Assignments_AssignmentId", DROP CONSTRAINT "FK_GradeChanges_ClassMembers_MemberId";
            ALTER TABLE "AssignmentStandings"
                DROP CONSTRAINT "FK_AssignmentStandings_Assignments_AssignmentId",
                DROP CONSTRAINT "FK_AssignmentStandings_ClassMembers_MemberId"
            """,
            Token);

        await AssertFillAsync(context);
    }

    private static async Task AssertFillAsync(KafkaQuizDbContext context)
    {
        var handedIn = await AddEntryAsync(context, GradeChangeKind.HandedInEarly);
        var kept = await AddEntryAsync(context, GradeChangeKind.KeptAtUnlock);
        await AddEntryAsync(context, GradeChangeKind.KeptAtUnlockAndEnded);
        var countedSince = await AddEntryAsync(context, GradeChangeKind.KeptAtUnlock);
        await context.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO "AssignmentStandings" ("AssignmentId", "MemberId", "MoreAttempts", "IsLate", "Excused", "Comment", "Earned")
            VALUES ({countedSince}, {countedSince}, 0, FALSE, FALSE, '', 500000)
            """,
            Token);

        await context.Database.MigrateAsync(Token);

        var expected = new Dictionary<Guid, (bool IsHandedIn, bool IsKept, int? Earned)>
        {
            [handedIn] = (true, false, null),
            [kept] = (false, true, null),
            [countedSince] = (false, false, 500_000),
        };
        var standings = await context.Set<AssignmentStanding>().ToListAsync(Token);
        Assert.Equal(expected, standings.ToDictionary(row => row.MemberId, row => (row.ExamHandedInAt is not null, row.IsKept, row.Earned)));
    }

    private static async Task<Guid> AddEntryAsync(KafkaQuizDbContext context, GradeChangeKind kind)
    {
        var id = Guid.NewGuid();
        await context.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO "GradeChanges" ("Id", "AssignmentId", "MemberId", "At", "By", "Why", "Excused", "Comment", "MoreAttempts", "Kind")
            VALUES ({id}, {id}, {id}, '2026-12-01 09:00:00', {id}, '', FALSE, '', 0, {(int)kind})
            """,
            Token);
        return id;
    }

    private async Task<KafkaQuizDbContext> UpgradeFormat13Async()
    {
        string file = Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
        await using (var packed = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Formats", "format-13.db.gz")))
        await using (var content = new GZipStream(packed, CompressionMode.Decompress))
        await using (var unpacked = File.Create(file))
            await content.CopyToAsync(unpacked, Token);
        var context = TemporaryDatabase.Open(file);
        await context.Database.MigrateAsync(Token);
        return context;
    }
}
