using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261229161139_ResultStates")]
    public partial class ResultStates : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "NeedsNewWork",
                table: "Classes",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "ReleaseLevel",
                table: "Attempts",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "DecidedAt",
                table: "AssignmentStandings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ExamHandedInAt",
                table: "AssignmentStandings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "IsKept",
                table: "AssignmentStandings",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "ErasedAttemptStartedAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "ReleaseLevel",
                table: "Assignments",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReopenedAt",
                table: "AssignedAttempts",
                type: "TEXT",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "LabRelays",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false)
                        .Annotation("Sqlite:InlinePrimaryKey", true)
                        .Annotation("Sqlite:InlinePrimaryKeyName", "PK_LabRelays"),
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    LabId = table.Column<string>(type: "TEXT", maxLength: 64, nullable: false),
                    IsEnglish = table.Column<bool>(type: "INTEGER", nullable: false),
                    CodeHash = table.Column<string>(type: "TEXT", maxLength: 64, nullable: false),
                    ProtectedCode = table.Column<string>(type: "TEXT", nullable: false),
                    CodeExpiresAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    DownloadedAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    ConnectionId = table.Column<Guid>(type: "TEXT", nullable: true),
                    NodeId = table.Column<Guid>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.ForeignKey(
                        name: "FK_LabRelays_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_LabRelays_CodeHash",
                table: "LabRelays",
                column: "CodeHash",
                unique: true);

            foreach (var statement in KafkaQuiz.Data.Migrating.ResultStateFill.Statements) migrationBuilder.Sql(statement);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("DROP TABLE \"LabRelays\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Classes\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Classes\" PRIMARY KEY,\n    \"AppealsUntil\" TEXT NULL,\n    \"ArchivedAt\" TEXT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DropLowest\" INTEGER NOT NULL,\n    \"FinalisedAt\" TEXT NULL,\n    \"GradeCategories\" TEXT NULL,\n    \"JoinCode\" TEXT NULL,\n    \"KeepsRecords\" INTEGER NULL,\n    \"LetterScale\" TEXT NULL,\n    \"Name\" TEXT NOT NULL,\n    \"PeriodEnd\" TEXT NULL,\n    \"PeriodStart\" TEXT NULL,\n    \"RecordYears\" INTEGER NOT NULL,\n    \"RemindsOfDue\" INTEGER NULL,\n    \"Term\" TEXT NOT NULL,\n    \"TermStartsAt\" TEXT NULL,\n    \"TimeZone\" TEXT NOT NULL,\n    \"TrainingMinutes\" INTEGER NULL\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Classes\" (\"Id\", \"AppealsUntil\", \"ArchivedAt\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"Term\", \"TermStartsAt\", \"TimeZone\", \"TrainingMinutes\")\nSELECT \"Id\", \"AppealsUntil\", \"ArchivedAt\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"Term\", \"TermStartsAt\", \"TimeZone\", \"TrainingMinutes\"\nFROM \"Classes\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Attempts\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Attempts\" PRIMARY KEY,\n    \"CourseVersion\" TEXT NOT NULL,\n    \"Feedback\" INTEGER NOT NULL,\n    \"ItemCount\" INTEGER NOT NULL,\n    \"Kind\" INTEGER NOT NULL,\n    \"LearnerId\" TEXT NOT NULL,\n    \"MaxPoints\" TEXT NOT NULL,\n    \"Points\" TEXT NULL,\n    \"RetryOf\" TEXT NULL,\n    \"Scope\" TEXT NOT NULL,\n    \"Seed\" INTEGER NOT NULL,\n    \"StartedAt\" TEXT NOT NULL,\n    \"SubmittedAt\" TEXT NULL,\n    CONSTRAINT \"FK_Attempts_Users_LearnerId\" FOREIGN KEY (\"LearnerId\") REFERENCES \"Users\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Attempts\" (\"Id\", \"CourseVersion\", \"Feedback\", \"ItemCount\", \"Kind\", \"LearnerId\", \"MaxPoints\", \"Points\", \"RetryOf\", \"Scope\", \"Seed\", \"StartedAt\", \"SubmittedAt\")\nSELECT \"Id\", \"CourseVersion\", \"Feedback\", \"ItemCount\", \"Kind\", \"LearnerId\", \"MaxPoints\", \"Points\", \"RetryOf\", \"Scope\", \"Seed\", \"StartedAt\", \"SubmittedAt\"\nFROM \"Attempts\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_AssignmentStandings\" (\n    \"AssignmentId\" TEXT NOT NULL,\n    \"MemberId\" TEXT NOT NULL,\n    \"AwaitsMarking\" INTEGER NOT NULL,\n    \"AwaitsRelease\" INTEGER NOT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"Comment\" TEXT NOT NULL,\n    \"DueAt\" TEXT NULL,\n    \"Earned\" INTEGER NULL,\n    \"Excused\" INTEGER NOT NULL,\n    \"Given\" INTEGER NULL,\n    \"HandedInAt\" TEXT NULL,\n    \"IsLate\" INTEGER NOT NULL,\n    \"MoreAttempts\" INTEGER NOT NULL,\n    \"MoreMinutes\" INTEGER NOT NULL,\n    \"OwnMinutes\" INTEGER NOT NULL,\n    \"VerifiedBy\" INTEGER NULL,\n    \"WorkId\" TEXT NULL,\n    CONSTRAINT \"PK_AssignmentStandings\" PRIMARY KEY (\"AssignmentId\", \"MemberId\"),\n    CONSTRAINT \"FK_AssignmentStandings_Assignments_AssignmentId\" FOREIGN KEY (\"AssignmentId\") REFERENCES \"Assignments\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_AssignmentStandings_ClassMembers_MemberId\" FOREIGN KEY (\"MemberId\") REFERENCES \"ClassMembers\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_AssignmentStandings\" (\"AssignmentId\", \"MemberId\", \"AwaitsMarking\", \"AwaitsRelease\", \"ClosesAt\", \"Comment\", \"DueAt\", \"Earned\", \"Excused\", \"Given\", \"HandedInAt\", \"IsLate\", \"MoreAttempts\", \"MoreMinutes\", \"OwnMinutes\", \"VerifiedBy\", \"WorkId\")\nSELECT \"AssignmentId\", \"MemberId\", \"AwaitsMarking\", \"AwaitsRelease\", \"ClosesAt\", \"Comment\", \"DueAt\", \"Earned\", \"Excused\", \"Given\", \"HandedInAt\", \"IsLate\", \"MoreAttempts\", \"MoreMinutes\", \"OwnMinutes\", \"VerifiedBy\", \"WorkId\"\nFROM \"AssignmentStandings\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Assignments\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Assignments\" PRIMARY KEY,\n    \"AccessCode\" TEXT NOT NULL,\n    \"AlwaysCounts\" INTEGER NOT NULL,\n    \"Attempts\" INTEGER NOT NULL,\n    \"AudienceGroup\" TEXT NOT NULL,\n    \"AudienceTeam\" TEXT NOT NULL,\n    \"Bonus\" INTEGER NOT NULL,\n    \"Category\" INTEGER NOT NULL,\n    \"ClassId\" TEXT NOT NULL,\n    \"ClosedEarlyAt\" TEXT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"Counting\" INTEGER NOT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DueAt\" TEXT NULL,\n    \"IsDraft\" INTEGER NOT NULL,\n    \"Kind\" INTEGER NOT NULL,\n    \"LateCredit\" TEXT NOT NULL,\n    \"MaxPoints\" INTEGER NOT NULL,\n    \"Minutes\" INTEGER NOT NULL,\n    \"OpensAt\" TEXT NULL,\n    \"PlannedClosesAt\" TEXT NULL,\n    \"PlannedDueAt\" TEXT NULL,\n    \"Questions\" TEXT NOT NULL,\n    \"RefusedEvidence\" INTEGER NOT NULL,\n    \"Release\" INTEGER NOT NULL,\n    \"ReleaseAt\" TEXT NULL,\n    \"ReleaseRequestedAt\" TEXT NULL,\n    \"ScheduledReleaseAt\" TEXT NULL,\n    \"Scope\" TEXT NOT NULL,\n    \"Title\" TEXT NOT NULL,\n    \"Weight\" INTEGER NOT NULL,\n    CONSTRAINT \"FK_Assignments_Classes_ClassId\" FOREIGN KEY (\"ClassId\") REFERENCES \"Classes\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Assignments\" (\"Id\", \"AccessCode\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"Counting\", \"CreatedAt\", \"DueAt\", \"IsDraft\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseRequestedAt\", \"ScheduledReleaseAt\", \"Scope\", \"Title\", \"Weight\")\nSELECT \"Id\", \"AccessCode\", \"AlwaysCounts\", \"Attempts\", \"AudienceGroup\", \"AudienceTeam\", \"Bonus\", \"Category\", \"ClassId\", \"ClosedEarlyAt\", \"ClosesAt\", \"Counting\", \"CreatedAt\", \"DueAt\", \"IsDraft\", \"Kind\", \"LateCredit\", \"MaxPoints\", \"Minutes\", \"OpensAt\", \"PlannedClosesAt\", \"PlannedDueAt\", \"Questions\", \"RefusedEvidence\", \"Release\", \"ReleaseAt\", \"ReleaseRequestedAt\", \"ScheduledReleaseAt\", \"Scope\", \"Title\", \"Weight\"\nFROM \"Assignments\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_AssignedAttempts\" (\n    \"AttemptId\" TEXT NOT NULL CONSTRAINT \"PK_AssignedAttempts\" PRIMARY KEY,\n    \"AssignmentId\" TEXT NOT NULL,\n    \"AwaitsMarking\" INTEGER NOT NULL,\n    \"ClosesAt\" TEXT NULL,\n    \"HandedInAt\" TEXT NULL,\n    \"HeldBack\" INTEGER NOT NULL,\n    \"MemberId\" TEXT NOT NULL,\n    \"MoreMinutes\" INTEGER NOT NULL,\n    \"Number\" INTEGER NOT NULL,\n    CONSTRAINT \"FK_AssignedAttempts_Assignments_AssignmentId\" FOREIGN KEY (\"AssignmentId\") REFERENCES \"Assignments\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_AssignedAttempts_Attempts_AttemptId\" FOREIGN KEY (\"AttemptId\") REFERENCES \"Attempts\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_AssignedAttempts\" (\"AttemptId\", \"AssignmentId\", \"AwaitsMarking\", \"ClosesAt\", \"HandedInAt\", \"HeldBack\", \"MemberId\", \"MoreMinutes\", \"Number\")\nSELECT \"AttemptId\", \"AssignmentId\", \"AwaitsMarking\", \"ClosesAt\", \"HandedInAt\", \"HeldBack\", \"MemberId\", \"MoreMinutes\", \"Number\"\nFROM \"AssignedAttempts\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

            migrationBuilder.Sql("DROP TABLE \"Classes\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Classes\" RENAME TO \"Classes\";");

            migrationBuilder.Sql("DROP TABLE \"Attempts\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Attempts\" RENAME TO \"Attempts\";");

            migrationBuilder.Sql("DROP TABLE \"AssignmentStandings\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_AssignmentStandings\" RENAME TO \"AssignmentStandings\";");

            migrationBuilder.Sql("DROP TABLE \"Assignments\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Assignments\" RENAME TO \"Assignments\";");

            migrationBuilder.Sql("DROP TABLE \"AssignedAttempts\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_AssignedAttempts\" RENAME TO \"AssignedAttempts\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_Classes_JoinCode\" ON \"Classes\" (\"JoinCode\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_Attempts_Finished\" ON \"Attempts\" (\"Kind\", \"Scope\", \"SubmittedAt\", \"Id\", \"LearnerId\", \"RetryOf\") WHERE \"SubmittedAt\" IS NOT NULL AND \"RetryOf\" IS NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_Attempts_LearnerId_StartedAt\" ON \"Attempts\" (\"LearnerId\", \"StartedAt\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_Attempts_Running\" ON \"Attempts\" (\"LearnerId\", \"StartedAt\") WHERE \"SubmittedAt\" IS NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignmentStandings_AwaitsRelease\" ON \"AssignmentStandings\" (\"AssignmentId\") WHERE \"AwaitsRelease\";");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignmentStandings_MemberId\" ON \"AssignmentStandings\" (\"MemberId\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_Assignments_ClassId\" ON \"Assignments\" (\"ClassId\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignedAttempts_AwaitsMarking\" ON \"AssignedAttempts\" (\"AttemptId\") WHERE \"AwaitsMarking\";");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignedAttempts_HeldBack\" ON \"AssignedAttempts\" (\"AssignmentId\") WHERE \"HeldBack\";");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignedAttempts_OfAssignment\" ON \"AssignedAttempts\" (\"AssignmentId\", \"MemberId\", \"AttemptId\", \"HandedInAt\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_AssignedAttempts_Running\" ON \"AssignedAttempts\" (\"ClosesAt\") WHERE \"HandedInAt\" IS NULL;");
        }
    }
}
