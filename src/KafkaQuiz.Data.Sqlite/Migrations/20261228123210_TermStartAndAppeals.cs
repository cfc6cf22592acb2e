using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261228123210_TermStartAndAppeals")]
    public partial class TermStartAndAppeals : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<DateTime>(
                name: "AppealsUntil",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "TermStartsAt",
                table: "Classes",
                type: "TEXT",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Classes\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Classes\" PRIMARY KEY,\n    \"ArchivedAt\" TEXT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DropLowest\" INTEGER NOT NULL,\n    \"FinalisedAt\" TEXT NULL,\n    \"GradeCategories\" TEXT NULL,\n    \"JoinCode\" TEXT NULL,\n    \"KeepsRecords\" INTEGER NULL,\n    \"LetterScale\" TEXT NULL,\n    \"Name\" TEXT NOT NULL,\n    \"PeriodEnd\" TEXT NULL,\n    \"PeriodStart\" TEXT NULL,\n    \"RecordYears\" INTEGER NOT NULL,\n    \"RemindsOfDue\" INTEGER NULL,\n    \"Term\" TEXT NOT NULL,\n    \"TimeZone\" TEXT NOT NULL,\n    \"TrainingMinutes\" INTEGER NULL\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Classes\" (\"Id\", \"ArchivedAt\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"Term\", \"TimeZone\", \"TrainingMinutes\")\nSELECT \"Id\", \"ArchivedAt\", \"CreatedAt\", \"DropLowest\", \"FinalisedAt\", \"GradeCategories\", \"JoinCode\", \"KeepsRecords\", \"LetterScale\", \"Name\", \"PeriodEnd\", \"PeriodStart\", \"RecordYears\", \"RemindsOfDue\", \"Term\", \"TimeZone\", \"TrainingMinutes\"\nFROM \"Classes\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;");

            migrationBuilder.Sql("DROP TABLE \"Classes\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Classes\" RENAME TO \"Classes\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_Classes_JoinCode\" ON \"Classes\" (\"JoinCode\");");
        }
    }
}
