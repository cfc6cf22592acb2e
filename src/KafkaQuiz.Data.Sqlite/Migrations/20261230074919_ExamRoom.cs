using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261230074919_ExamRoom")]
    public partial class ExamRoom : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "InExam",
                table: "CompletedCourses",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "NeedsAssignedQuizzes",
                table: "Classes",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "IsAdmitted",
                table: "AssignmentStandings",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "SittingEndsAt",
                table: "AssignmentStandings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "SittingId",
                table: "AssignmentStandings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "SittingOpensAt",
                table: "AssignmentStandings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "AllowedNetworks",
                table: "Assignments",
                type: "TEXT",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "IsClosedBook",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "Sittings",
                table: "Assignments",
                type: "TEXT",
                nullable: false,
                defaultValue: "");

            migrationBuilder.CreateIndex(
                name: "IX_Assignments_Restricted",
                table: "Assignments",
                column: "ClassId",
                filter: "\"IsClosedBook\" OR \"AllowedNetworks\" <> ''");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("DROP INDEX \"IX_Assignments_Restricted\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_CompletedCourses\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_CompletedCourses\" PRIMARY KEY,\n    \"ClassId\" TEXT NULL,\n    \"ClassName\" TEXT NOT NULL,\n    \"CompletedAt\" TEXT NOT NULL,\n    \"CourseVersion\" TEXT NOT NULL,\n    \"LearnerId\" TEXT NOT NULL,\n    \"Record\" TEXT NOT NULL,\n    \"RecordedAt\" TEXT NOT NULL,\n    \"RevokedAt\" TEXT NULL,\n    \"RevokedBy\" TEXT NULL,\n    \"RevokedReason\" TEXT NULL,\n    \"Term\" TEXT NOT NULL,\n    \"TitleEn\" TEXT NOT NULL,\n    \"TitleKo\" TEXT NOT NULL,\n    CONSTRAINT \"FK_CompletedCourses_Users_LearnerId\" FOREIGN KEY (\"LearnerId\") REFERENCES \"Users\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_CompletedCourses\" (\"Id\", \"ClassId\", \"ClassName\", \"CompletedAt\", \"CourseVersion\", \"LearnerId\", \"Record\", \"RecordedAt\", \"RevokedAt\", \"RevokedBy\", \"RevokedReason\", \"Term\", \"TitleEn\", \"TitleKo\")\nSELECT \"Id\", \"ClassId\", \"ClassName\", \"CompletedAt\", \"CourseVersion\", \"LearnerId\", \"Record\", \"RecordedAt\", \"RevokedAt\", \"RevokedBy\", \"RevokedReason\", \"Term\", \"TitleEn\", \"TitleKo\"\nFROM \"CompletedCourses\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Classes\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Classes\" PRIMARY KEY,\n    \"AppealsUntil\" TEXT NULL,\n    \"ArchivedAt\" TEXT NULL,\n    \"CompleteBy\" TEXT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DropLowest\" INTEGER NOT NULL,\n    \"FinalisedAt\" TEXT NULL,\n    \"GradeCategories\" TEXT NULL,\n    \"JoinCode\" TEXT NULL,\n    \"KeepsRecords\" INTEGER NULL,\n    \"LetterScale\" TEXT NULL,\n    \"Name\" TEXT NOT NULL,\n    \"NeedsNewWork\" INTEGER NOT NULL,\n    \"PaceStartsAt\" TEXT NULL,\n    \"PeriodEnd\" TEXT NULL,\n    \"PeriodStart\" TEXT NULL,\n    \"RecordYears\" INTEGER NOT NULL,\n    \"RemindsOfDue\" INTEGER NULL,\n    \"RemindsOfPace\" INTEGER NOT NULL,\n    \"Term\" TEXT NOT NULL,\n    \"TermStartsAt\" TEXT NULL,\n    \"TimeZone\" TEXT NOT NULL,\n    \"TrainingMinutes\" INTEGER NULL\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Classes\" (\"Id\", \"AppealsUntil\", \"ArchivedAt\", \"CompleteBy\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"NeedsNewWork\", \"PaceStartsAt\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"RemindsOfPace\", \"Term\", \"TermStartsAt\", \"TimeZone\", \"TrainingMinutes\")\nSELECT \"Id\", \"AppealsUntil\", \"ArchivedAt\", \"CompleteBy\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"NeedsNewWork\", \"PaceStartsAt\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"RemindsOfPace\", \"Term\", \"TermStartsAt\", \"TimeZone\", \"TrainingMinutes\"\nFROM \"Classes\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_AssignmentStandings\" (\n    \"AssignmentId\" TEXT NOT NULL,\n    \"MemberId\" TEXT NOT NULL,\n    \"AwaitsMarking\" INTEGER NOT NULL,\n    \"AwaitsRelease\" INTEGER NOT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"Comment\" TEXT NOT NULL,\n    \"DecidedAt\" TEXT NULL,\n    \"DueAt\" TEXT NULL,\n    \"Earned\" INTEGER NULL,\n    \"ExamHandedInAt\" TEXT NULL,\n    \"Excused\" INTEGER NOT NULL,\n    \"Given\" INTEGER NULL,\n    \"HandedInAt\" TEXT NULL,\n    \"IsKept\" INTEGER NOT NULL,\n    \"IsLate\" INTEGER NOT NULL,\n    \"MoreAttempts\" INTEGER NOT NULL,\n    \"MoreMinutes\" INTEGER NOT NULL,\n    \"OwnMinutes\" INTEGER NOT NULL,\n    \"VerifiedBy\" INTEGER NULL,\n    \"WorkId\" TEXT NULL,\n    CONSTRAINT \"PK_AssignmentStandings\" PRIMARY KEY (\"AssignmentId\", \"MemberId\"),\n    CONSTRAINT \"FK_AssignmentStandings_Assignments_AssignmentId\" FOREIGN KEY (\"AssignmentId\") REFERENCES \"Assignments\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_AssignmentStandings_ClassMembers_MemberId\" FOREIGN KEY (\"MemberId\") REFERENCES \"ClassMembers\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_AssignmentStandings\" (\"AssignmentId\", \"MemberId\", \"AwaitsMarking\", \"AwaitsRelease\", \"ClosesAt\", \"Comment\", \"DecidedAt\", \"DueAt\", \"Earned\", \"ExamHandedInAt\", \"Excused\", \"Given\", \"HandedInAt\", \"IsKept\", \"IsLate\", \"MoreAttempts\", \"MoreMinutes\", \"OwnMinutes\", \"VerifiedBy\", \"WorkId\")\nSELECT \"AssignmentId\", \"MemberId\", \"AwaitsMarking\", \"AwaitsRelease\", \"ClosesAt\", \"Comment\", \"DecidedAt\", \"DueAt\", \"Earned\", \"ExamHandedInAt\", \"Excused\", \"Given\", \"HandedInAt\", \"IsKept\", \"IsLate\", \"MoreAttempts\", \"MoreMinutes\", \"OwnMinutes\", \"VerifiedBy\", \"WorkId\"\nFROM \"AssignmentStandings\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Assignments\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Assignments\" PRIMARY KEY,\n    \"AccessCode\" TEXT NOT NULL,\n    \"AlwaysCounts\" INTEGER NOT NULL,\n    \"Attempts\" INTEGER NOT NULL,\n    \"AudienceGroup\" TEXT NOT NULL,\n    \"AudienceTeam\" TEXT NOT NULL,\n    \"Bonus\" INTEGER NOT NULL,\n    \"Category\" INTEGER NOT NULL,\n    \"ClassId\" TEXT NOT NULL,\n    \"ClosedEarlyAt\" TEXT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"Counting\" INTEGER NOT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DueAt\" TEXT NULL,\n    \"ErasedAttemptStartedAt\" TEXT NULL,\n    \"IsDraft\" INTEGER NOT NULL,\n    \"Kind\" INTEGER NOT NULL,\n    \"LateCredit\" TEXT NOT NULL,\n    \"MaxPoints\" INTEGER NOT NULL,\n    \"Minutes\" INTEGER NOT NULL,\n    \"OpensAt\" TEXT NULL,\n    \"PlannedClosesAt\" TEXT NULL,\n    \"PlannedDueAt\" TEXT NULL,\n    \"Questions\" TEXT NOT NULL,\n    \"RefusedEvidence\" INTEGER NOT NULL,\n    \"Release\" INTEGER NOT NULL,\n    \"ReleaseAt\" TEXT NULL,\n    \"ReleaseLevel\" INTEGER NULL,\n    \"ReleaseRequestedAt\" TEXT NULL,\n    \"ScheduledReleaseAt\" TEXT NULL,\n    \"Scope\" TEXT NOT NULL,\n    \"Title\" TEXT NOT NULL,\n    \"Weight\" INTEGER NOT NULL,\n    CONSTRAINT \"FK_Assignments_Classes_ClassId\" FOREIGN KEY (\"ClassId\") REFERENCES \"Classes\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Assignments\" (\"Id\", \"AccessCode\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"Counting\", \"CreatedAt\", \"DueAt\", \"ErasedAttemptStartedAt\", \"IsDraft\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseLevel\", \"ReleaseRequestedAt\", \"ScheduledReleaseAt\", \"Scope\", \"Title\", \"Weight\")\nSELECT \"Id\", \"AccessCode\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"Counting\", \"CreatedAt\", \"DueAt\", \"ErasedAttemptStartedAt\", \"IsDraft\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseLevel\", \"ReleaseRequestedAt\", \"ScheduledReleaseAt\", \"Scope\", \"Title\", \"Weight\"\nFROM \"Assignments\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

            migrationBuilder.Sql("DROP TABLE \"CompletedCourses\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_CompletedCourses\" RENAME TO \"CompletedCourses\";");

            migrationBuilder.Sql("DROP TABLE \"Classes\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Classes\" RENAME TO \"Classes\";");

            migrationBuilder.Sql("DROP TABLE \"AssignmentStandings\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_AssignmentStandings\" RENAME TO \"AssignmentStandings\";");

            migrationBuilder.Sql("DROP TABLE \"Assignments\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Assignments\" RENAME TO \"Assignments\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_CompletedCourses_Class\" ON \"CompletedCourses\" (\"ClassId\", \"LearnerId\") WHERE \"ClassId\" IS NOT NULL AND \"RevokedAt\" IS NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_CompletedCourses_CompletedAt\" ON \"CompletedCourses\" (\"CompletedAt\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_CompletedCourses_Course\" ON \"CompletedCourses\" (\"LearnerId\") WHERE \"ClassId\" IS NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_CompletedCourses_LearnerId\" ON \"CompletedCourses\" (\"LearnerId\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_Classes_JoinCode\" ON \"Classes\" (\"JoinCode\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignmentStandings_AwaitsRelease\" ON \"AssignmentStandings\" (\"AssignmentId\") WHERE \"AwaitsRelease\";");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignmentStandings_MemberId\" ON \"AssignmentStandings\" (\"MemberId\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_Assignments_ClassId\" ON \"Assignments\" (\"ClassId\");");
        }
    }
}
