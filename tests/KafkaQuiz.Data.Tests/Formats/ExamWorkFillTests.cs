using System.IO.Compression;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Formats;

/// <summary>What the upgrade to format 28 derives from the rows of format 27.</summary>
[Trait("Category", "Slow")]
public sealed class ExamWorkFillTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_current_attempt_and_one_that_a_make_up_replaced_get_their_exam()
    {
        await using var context = await OpenInFormat27Async("format-18-exams.db.gz");

        await context.Database.MigrateAsync(Token);

        var exam = await context.Set<Assignment>().SingleAsync(assignment => assignment.Scope == "six-partitions", Token);
        Assert.Equal([exam.Id, exam.Id], await context.Set<LabSession>().Select(session => session.ExamId).ToListAsync(Token));
    }

    [Fact]
    public async Task What_the_last_release_wrote_keeps_its_exam_work_and_its_published_note()
    {
        await using var context = await OpenInFormat27Async("format-27-exam.db.gz");

        await context.Database.MigrateAsync(Token);

        var exam = await context.Set<Assignment>().SingleAsync(Token);
        var sessions = await context.Set<LabSession>().OrderBy(session => session.LabId).ToListAsync(Token);
        Assert.Equal([("six-partitions", exam.Id), ("two-readers", (Guid?)null)], sessions.Select(row => (row.LabId, row.ExamId)));
        Assert.Equal("운영 규칙", (await context.Set<BankNote>().SingleAsync(Token)).PublishedTitle);
    }

    [Fact]
    public async Task Homework_on_the_lab_of_an_exam_is_no_exam_work()
    {
        await using var context = await OpenInFormat27Async("format-18-exams.db.gz");
        var homework = Guid.CreateVersion7();
        await context.Database.ExecuteSqlAsync(
            $"""
            CREATE TEMP TABLE Copy AS SELECT * FROM LabSessions LIMIT 1;
            UPDATE Copy SET Id = {homework};
            INSERT INTO LabSessions SELECT * FROM Copy;
            """,
            Token);

        await context.Database.MigrateAsync(Token);

        Assert.Equal(homework, (await context.Set<LabSession>().SingleAsync(session => session.ExamId == null, Token)).Id);
    }

    [Fact]
    public async Task A_published_note_keeps_its_title_and_section_and_a_draft_publishes_neither()
    {
        await using var context = await OpenInFormat27Async("format-10.db.gz");
        await context.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO BankNotes (Id, BankKey, Title, Section, Draft, Published, Revision)
            SELECT 'a', Key, 'Rules', '4.3', 'text', 'text', 1 FROM QuestionBanks
            UNION SELECT 'b', Key, 'Plans', '5.1', 'text', NULL, 1 FROM QuestionBanks
            """,
            Token);

        await context.Database.MigrateAsync(Token);

        var notes = await context.Set<BankNote>().OrderBy(note => note.Id).ToListAsync(Token);
        Assert.Equal(
            [("Rules", "4.3", false), ("", "", true)], notes.Select(note => (note.PublishedTitle, note.PublishedSection, note.HasDraft)));
    }

    private async Task<KafkaQuizDbContext> OpenInFormat27Async(string fixture)
    {
        string file = Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
        await using (var packed = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Formats", fixture)))
        await using (var content = new GZipStream(packed, CompressionMode.Decompress))
        await using (var unpacked = File.Create(file))
            await content.CopyToAsync(unpacked, Token);
        var context = TemporaryDatabase.Open(file);
        var earlier = context.Database.GetMigrations().TakeWhile(name => !name.EndsWith("_ExamWork", StringComparison.Ordinal));
        await context.Database.MigrateAsync(earlier.Last(), Token);
        return context;
    }
}
