using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations;

/// <inheritdoc />
[DbContext(typeof(KafkaQuizDbContext))]
[Migration("20270109215742_ExamWork")]
public partial class _20270109215742_ExamWork : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.RenameColumn(
            name: "RetakenExamId",
            table: "LabSessions",
            newName: "ExamId");

        migrationBuilder.AddColumn<DateTime>(
            name: "LiftedRenewableFrom",
            table: "CompletedCourses",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<DateTime>(
            name: "LiftedValidUntil",
            table: "CompletedCourses",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "PublishedSection",
            table: "BankNotes",
            type: "TEXT",
            maxLength: 16,
            nullable: false,
            defaultValue: "");

        migrationBuilder.AddColumn<string>(
            name: "PublishedTitle",
            table: "BankNotes",
            type: "TEXT",
            maxLength: 100,
            nullable: false,
            defaultValue: "");

        migrationBuilder.AddColumn<DateTime>(
            name: "PublishedAt",
            table: "Assignments",
            type: "TEXT",
            nullable: true);

        foreach (string statement in Migrating.ExamWorkFill.Statements) migrationBuilder.Sql(statement);
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.Sql("ALTER TABLE \"LabSessions\" RENAME COLUMN \"ExamId\" TO \"RetakenExamId\";");

        migrationBuilder.Sql("CREATE TABLE \"ef_temp_CompletedCourses\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_CompletedCourses\" PRIMARY KEY,\n    \"ClassId\" TEXT NULL,\n    \"ClassName\" TEXT NOT NULL,\n    \"CompletedAt\" TEXT NOT NULL,\n    \"CourseVersion\" TEXT NOT NULL,\n    \"InExam\" INTEGER NULL,\n    \"IsUnderReview\" INTEGER NOT NULL,\n    \"KeepDecisions\" TEXT NULL,\n    \"LearnerId\" TEXT NOT NULL,\n    \"Record\" TEXT NOT NULL,\n    \"RecordedAt\" TEXT NOT NULL,\n    \"RemindedAt\" TEXT NULL,\n    \"RenewableFrom\" TEXT NULL,\n    \"RenewedAt\" TEXT NULL,\n    \"RevokedAt\" TEXT NULL,\n    \"RevokedBy\" TEXT NULL,\n    \"RevokedReason\" TEXT NULL,\n    \"Term\" TEXT NOT NULL,\n    \"TitleEn\" TEXT NOT NULL,\n    \"TitleKo\" TEXT NOT NULL,\n    \"ValidUntil\" TEXT NULL,\n    CONSTRAINT \"FK_CompletedCourses_Users_LearnerId\" FOREIGN KEY (\"LearnerId\") REFERENCES \"Users\" (\"Id\") ON DELETE CASCADE\n);");

        migrationBuilder.Sql("INSERT INTO \"ef_temp_CompletedCourses\" (\"Id\", \"ClassId\", \"ClassName\", \"CompletedAt\", \"CourseVersion\", \"InExam\", \"IsUnderReview\", \"KeepDecisions\", \"LearnerId\", \"Record\", \"RecordedAt\", \"RemindedAt\", \"RenewableFrom\", \"RenewedAt\", \"RevokedAt\", \"RevokedBy\", \"RevokedReason\", \"Term\", \"TitleEn\", \"TitleKo\", \"ValidUntil\")\nSELECT \"Id\", \"ClassId\", \"ClassName\", \"CompletedAt\", \"CourseVersion\", \"InExam\", \"IsUnderReview\", \"KeepDecisions\", \"LearnerId\", \"Record\", \"RecordedAt\", \"RemindedAt\", \"RenewableFrom\", \"RenewedAt\", \"RevokedAt\", \"RevokedBy\", \"RevokedReason\", \"Term\", \"TitleEn\", \"TitleKo\", \"ValidUntil\"\nFROM \"CompletedCourses\";");

        migrationBuilder.Sql("CREATE TABLE \"ef_temp_BankNotes\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_BankNotes\" PRIMARY KEY,\n    \"BankKey\" TEXT NOT NULL,\n    \"Draft\" TEXT NOT NULL,\n    \"Published\" TEXT NULL,\n    \"Revision\" INTEGER NOT NULL,\n    \"Section\" TEXT NOT NULL,\n    \"Title\" TEXT NOT NULL,\n    CONSTRAINT \"FK_BankNotes_QuestionBanks_BankKey\" FOREIGN KEY (\"BankKey\") REFERENCES \"QuestionBanks\" (\"Key\") ON DELETE CASCADE\n);");

        migrationBuilder.Sql("INSERT INTO \"ef_temp_BankNotes\" (\"Id\", \"BankKey\", \"Draft\", \"Published\", \"Revision\", \"Section\", \"Title\")\nSELECT \"Id\", \"BankKey\", \"Draft\", \"Published\", \"Revision\", \"Section\", \"Title\"\nFROM \"BankNotes\";");

        migrationBuilder.Sql("CREATE TABLE \"ef_temp_Assignments\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Assignments\" PRIMARY KEY,\n    \"AccessCode\" TEXT NOT NULL,\n    \"AllowedNetworks\" TEXT NOT NULL,\n    \"AlwaysCounts\" INTEGER NOT NULL,\n    \"Attempts\" INTEGER NOT NULL,\n    \"AudienceGroup\" TEXT NOT NULL,\n    \"AudienceTeam\" TEXT NOT NULL,\n    \"Bonus\" INTEGER NOT NULL,\n    \"Category\" INTEGER NOT NULL,\n    \"ClassId\" TEXT NOT NULL,\n    \"ClosedEarlyAt\" TEXT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"CompanyRules\" TEXT NOT NULL,\n    \"ContentHash\" TEXT NOT NULL,\n    \"Counting\" INTEGER NOT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DeclinedContentHash\" TEXT NOT NULL,\n    \"DueAt\" TEXT NULL,\n    \"ErasedAttemptStartedAt\" TEXT NULL,\n    \"IsClosedBook\" INTEGER NOT NULL,\n    \"IsDraft\" INTEGER NOT NULL,\n    \"IsOptionalExam\" INTEGER NOT NULL,\n    \"IsUpgradeAcknowledged\" INTEGER NOT NULL,\n    \"Kind\" INTEGER NOT NULL,\n    \"LateCredit\" TEXT NOT NULL,\n    \"MaxPoints\" INTEGER NOT NULL,\n    \"Minutes\" INTEGER NOT NULL,\n    \"OpensAt\" TEXT NULL,\n    \"Parts\" TEXT NOT NULL,\n    \"PlannedClosesAt\" TEXT NULL,\n    \"PlannedDueAt\" TEXT NULL,\n    \"Questions\" TEXT NOT NULL,\n    \"RefusedEvidence\" INTEGER NOT NULL,\n    \"Release\" INTEGER NOT NULL,\n    \"ReleaseAt\" TEXT NULL,\n    \"ReleaseLevel\" INTEGER NULL,\n    \"ReleaseRequestedAt\" TEXT NULL,\n    \"RetakeAfterDays\" INTEGER NOT NULL,\n    \"RetakeBelow\" INTEGER NOT NULL,\n    \"ScheduledReleaseAt\" TEXT NULL,\n    \"Scope\" TEXT NOT NULL,\n    \"Sittings\" TEXT NOT NULL,\n    \"Title\" TEXT NOT NULL,\n    \"Weight\" INTEGER NOT NULL,\n    CONSTRAINT \"FK_Assignments_Classes_ClassId\" FOREIGN KEY (\"ClassId\") REFERENCES \"Classes\" (\"Id\") ON DELETE CASCADE\n);");

        migrationBuilder.Sql("INSERT INTO \"ef_temp_Assignments\" (\"Id\", \"AccessCode\", \"AllowedNetworks\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"CompanyRules\", \"ContentHash\", \"Counting\", \"CreatedAt\", \"DeclinedContentHash\", \"DueAt\", \"ErasedAttemptStartedAt\", \"IsClosedBook\", \"IsDraft\", \"IsOptionalExam\", \"IsUpgradeAcknowledged\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"Parts\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseLevel\", \"ReleaseRequestedAt\", \"RetakeAfterDays\", \"RetakeBelow\", \"ScheduledReleaseAt\", \"Scope\", \"Sittings\", \"Title\", \"Weight\")\nSELECT \"Id\", \"AccessCode\", \"AllowedNetworks\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"CompanyRules\", \"ContentHash\", \"Counting\", \"CreatedAt\", \"DeclinedContentHash\", \"DueAt\", \"ErasedAttemptStartedAt\", \"IsClosedBook\", \"IsDraft\", \"IsOptionalExam\", \"IsUpgradeAcknowledged\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"Parts\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseLevel\", \"ReleaseRequestedAt\", \"RetakeAfterDays\", \"RetakeBelow\", \"ScheduledReleaseAt\", \"Scope\", \"Sittings\", \"Title\", \"Weight\"\nFROM \"Assignments\";");

        migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

        migrationBuilder.Sql("DROP TABLE \"CompletedCourses\";");

        migrationBuilder.Sql("ALTER TABLE \"ef_temp_CompletedCourses\" RENAME TO \"CompletedCourses\";");

        migrationBuilder.Sql("DROP TABLE \"BankNotes\";");

        migrationBuilder.Sql("ALTER TABLE \"ef_temp_BankNotes\" RENAME TO \"BankNotes\";");

        migrationBuilder.Sql("DROP TABLE \"Assignments\";");

        migrationBuilder.Sql("ALTER TABLE \"ef_temp_Assignments\" RENAME TO \"Assignments\";");

        migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

        migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_CompletedCourses_Class\" ON \"CompletedCourses\" (\"ClassId\", \"LearnerId\") WHERE \"ClassId\" IS NOT NULL AND \"RevokedAt\" IS NULL;");

        migrationBuilder.Sql("CREATE INDEX \"IX_CompletedCourses_CompletedAt\" ON \"CompletedCourses\" (\"CompletedAt\");");

        migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_CompletedCourses_Course\" ON \"CompletedCourses\" (\"LearnerId\") WHERE \"ClassId\" IS NULL;");

        migrationBuilder.Sql("CREATE INDEX \"IX_CompletedCourses_LearnerId\" ON \"CompletedCourses\" (\"LearnerId\");");

        migrationBuilder.Sql("CREATE INDEX \"IX_BankNotes_BankKey\" ON \"BankNotes\" (\"BankKey\");");

        migrationBuilder.Sql("CREATE INDEX \"IX_Assignments_ClassId\" ON \"Assignments\" (\"ClassId\");");

        migrationBuilder.Sql("CREATE INDEX \"IX_Assignments_Restricted\" ON \"Assignments\" (\"ClassId\") WHERE \"IsClosedBook\" OR \"AllowedNetworks\" <> '';");
    }
}
