using System.IO.Compression;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Formats;

/// <summary>Databases and backups of every older version open whole.</summary>
[Trait("Category", "Slow")]
public sealed class FormatTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    /// <summary>Format 28 renames one column and adds to its values, which <see cref="ExamWorkFillTests"/> check.</summary>
    private const string ComparedColumns =
        """SELECT '"' || name || '"' FROM pragma_table_info(@p1) WHERE name <> 'RetakenExamId' ORDER BY cid""";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static TheoryData<string> Formats => [.. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Formats"), "*.db.gz").Select(file => Path.GetFileName(file))];

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task A_backup_of_an_older_version_is_restored_with_every_row(string format)
    {
        var backup = Unpack(format);
        var before = Rows(backup);

        // Into a database of today, as while the server runs.
        var live = Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
        SqliteBackup.Save(database.File, live);
        await SqliteRestore.RunAsync(backup, live, database.Folder, TimeProvider.System.GetUtcNow(), Token);

        Assert.Equal(before, Rows(live, backup, before["Roles"]));
        Assert.Equal(before, Rows(backup));
        await ProgressIsThatOfTheLedgerAsync(live);
    }

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task A_database_of_an_older_version_is_upgraded_with_every_row_after_it_was_copied(string format)
    {
        var file = Unpack(format);
        var before = Rows(file);
        var original = Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
        File.Copy(file, original);
        var backups = Directory.CreateDirectory(Path.Combine(database.Folder, Guid.NewGuid().ToString("n"))).FullName;

        await using (var context = TemporaryDatabase.Open(file)) await SqliteMigration.RunAsync(context, backups, Token);

        Assert.Equal(before, Rows(file, original, before["Roles"]));
        Assert.Equal(before, Rows(Assert.Single(Directory.GetFiles(backups))));
        await ProgressIsThatOfTheLedgerAsync(file);
    }

    [Fact]
    public async Task Questions_that_were_published_in_format_10_are_still_read_for_attempts()
    {
        await using var context = TemporaryDatabase.Open(Unpack("format-10.db.gz"));
        var backups = Directory.CreateDirectory(Path.Combine(database.Folder, Guid.NewGuid().ToString("n"))).FullName;
        await SqliteMigration.RunAsync(context, backups, Token);
        var bank = await context.Set<QuestionBank>().SingleAsync(Token);

        await using var transaction = await context.Database.BeginTransactionAsync(Token);
        var published = await BankReads.ChangedSinceAsync(new ContextStatements(context), bank.Key, revision: null);

        Assert.Equal(2, published.Count);
    }

    /// <summary>What progress is read from says the same as the whole history does.</summary>
    private static async Task ProgressIsThatOfTheLedgerAsync(string file)
    {
        await using var context = TemporaryDatabase.Open(file);
        var graded = await (
            from attempt in context.Set<Attempt>()
            join item in context.Set<AttemptItem>() on attempt.Id equals item.AttemptId
            join grade in context.Set<Grade>() on new { item.AttemptId, item.Position } equals new { grade.AttemptId, grade.Position }
            where attempt.Kind == AttemptKind.ChapterQuiz || attempt.Kind == AttemptKind.ClassQuiz || grade.Sequence > 0
            select new { attempt.LearnerId, item.QuestionId, item.AttemptId, item.Position, grade.GradedAt }).ToListAsync(Token);
        var expected = graded.GroupBy(one => (one.LearnerId, one.QuestionId), (_, of) => of.MaxBy(one => one.GradedAt)!).ToDictionary(one => (one.LearnerId, one.QuestionId));
        var newest = await context.Set<NewestGrade>().ToListAsync(Token);
        Assert.NotEmpty(newest);
        Assert.Equal(expected.Count, newest.Count);
        Assert.All(newest, one =>
        {
            var other = expected[(one.LearnerId, one.QuestionId)];
            Assert.Equal((other.AttemptId, other.Position, other.GradedAt), (one.AttemptId, one.Position, one.GradedAt));
        });

        var quizzes = await context.Set<Attempt>().Where(attempt => attempt.Kind == AttemptKind.ChapterQuiz && attempt.SubmittedAt != null).ToListAsync(Token);
        var standing = Assert.Single(await context.Set<QuizStanding>().ToListAsync(Token));
        Assert.Equal(quizzes.MaxBy(quiz => Fraction.Parse(quiz.Points!) / Fraction.Parse(quiz.MaxPoints))!.Id, standing.BestAttemptId);
        Assert.Equal(quizzes.MaxBy(quiz => quiz.SubmittedAt)!.Id, standing.LastAttemptId);
    }

    private string Unpack(string format)
    {
        var file = Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
        using var packed = new GZipStream(File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Formats", format)), CompressionMode.Decompress);
        using var unpacked = File.Create(file);
        packed.CopyTo(unpacked);
        return file;
    }

    /// <summary>The content of every table but the lists of migrations.</summary>
    /// <param name="file">The database.</param>
    /// <param name="like">Only the tables and columns that this one has: those that a later version added are its own affair.</param>
    /// <param name="roles">Those that it had: a role that a later version brought is left out.</param>
    private static Dictionary<string, string> Rows(string file, string? like = null, string? roles = null)
    {
        using var shape = SqliteBackup.Open(like ?? file, SqliteOpenMode.ReadWrite);
        using var connection = SqliteBackup.Open(file, SqliteOpenMode.ReadWrite);
        return shape.Names("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB '__*' AND name NOT GLOB 'sqlite_*'").ToDictionary(
            table => table,
            table => string.Join('\n', connection.Rows(
                $"SELECT {string.Join(", ", shape.Names(ComparedColumns, table))} FROM \"{table}\"", Text)
                .Where(row => table != "Roles" || roles?.Split('\n').Contains(row) != false).Order(StringComparer.Ordinal)));
    }

    private static string Text(SqliteDataReader row) => string.Join('|', Enumerable.Range(0, row.FieldCount)
        .Select(column => row.GetValue(column) is byte[] bytes ? Convert.ToHexString(bytes) : row.GetValue(column).ToString()));
}
