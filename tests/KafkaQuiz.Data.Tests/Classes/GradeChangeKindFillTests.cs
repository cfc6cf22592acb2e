using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace KafkaQuiz.Data.Tests.Classes;

public sealed class GradeChangeKindFillTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static readonly Dictionary<string, GradeChangeKind> Expected = new(StringComparer.Ordinal)
    {
        [""] = GradeChangeKind.Decision,
        ["진단서를 냈습니다"] = GradeChangeKind.Decision,
        ["파일에서 가져온 점수입니다. · Imported from a file."] = GradeChangeKind.Import,
        ["모든 시험에 적용되는 추가 시간입니다. · Extra time in every exam."] = GradeChangeKind.Accommodation,
        ["과제 설정이 바뀌어 다시 계산했습니다. · Counted again, because the assignment was changed."] = GradeChangeKind.SettingsChanged,
        ["과제를 닫았습니다. · The assignment was closed."] = GradeChangeKind.Closed,
        ["강사가 제출했습니다. · Handed in by the instructor."] = GradeChangeKind.HandedInByStaff,
        ["제출한 시도를 다시 열었습니다. · The attempt was opened again."] = GradeChangeKind.Reopened,
        ["제출한 시도를 다시 열었습니다(+5분). · The attempt was opened again (+5 min)."] = GradeChangeKind.Reopened,
        ["서버가 멈춰 있던 시간만큼 더 드립니다(+3분). · Extra time for when the server was down (+3 min)."] = GradeChangeKind.Downtime,
        ["참여하기 전에 마감된 과제입니다. · It had closed before the learner joined."] = GradeChangeKind.JoinedLate,
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_upgrade_gives_each_sentence_that_earlier_versions_stored_its_kind()
    {
        await using var context = TemporaryDatabase.Open(Path.Combine(database.Folder, "released.db"));
        await context.Database.GetService<IMigrator>().MigrateAsync("20261224130046_Announcements", Token);

        // The entries need no class around them for this.
        await context.Database.OpenConnectionAsync(Token);
        await context.Database.ExecuteSqlAsync($"PRAGMA foreign_keys = OFF", Token);

        Assert.Equal(Expected, await InsertAndUpgradeAsync(context));
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    public async Task The_upgrade_gives_the_same_kinds_on_PostgreSQL()
    {
        string address = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(address)!);
        await using var context = PostgreSqlDatabase.Open(engine);
        await context.Database.GetService<IMigrator>().MigrateAsync("20261224130058_Announcements", Token);
        await context.Database.ExecuteSqlAsync(
            $"""
            ALTER TABLE "GradeChanges"
                DROP CONSTRAINT "FK_GradeChanges_Assignments_AssignmentId", DROP CONSTRAINT "FK_GradeChanges_ClassMembers_MemberId"
            """,
            Token);

        Assert.Equal(Expected, await InsertAndUpgradeAsync(context));
    }

    /// <returns>The kind of each reason after the upgrade.</returns>
    private static async Task<Dictionary<string, GradeChangeKind>> InsertAndUpgradeAsync(KafkaQuizDbContext context)
    {
        foreach (var why in Expected.Keys)
        {
            var id = Guid.NewGuid();
            await context.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO "GradeChanges" ("Id", "AssignmentId", "MemberId", "At", "By", "Why", "Excused", "Comment", "MoreAttempts")
                VALUES ({id}, {id}, {id}, '2026-12-01 09:00:00', {id}, {why}, FALSE, '', 0)
                """,
                Token);
        }

        await context.Database.MigrateAsync(Token);
        return await context.Set<GradeChange>().ToDictionaryAsync(change => change.Why, change => change.Kind, Token);
    }
}
