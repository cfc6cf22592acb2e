using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261230003323_LevelChecks")]
    public partial class LevelChecks : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "LevelRounds",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false)
                        .Annotation("Sqlite:InlinePrimaryKey", true)
                        .Annotation("Sqlite:InlinePrimaryKeyName", "PK_LevelRounds"),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Phase = table.Column<int>(type: "INTEGER", nullable: false),
                    OpensAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ClosesAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.ForeignKey(
                        name: "FK_LevelRounds_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LevelChecks",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false)
                        .Annotation("Sqlite:InlinePrimaryKey", true)
                        .Annotation("Sqlite:InlinePrimaryKeyName", "PK_LevelChecks"),
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false),
                    RoundId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Seed = table.Column<long>(type: "INTEGER", nullable: false),
                    StartedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    FinishedAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.ForeignKey(
                        name: "FK_LevelChecks_LevelRounds_RoundId",
                        column: x => x.RoundId,
                        principalTable: "LevelRounds",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.SetNull);
                    table.ForeignKey(
                        name: "FK_LevelChecks_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LevelCheckAnswers",
                columns: table => new
                {
                    CheckId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Position = table.Column<int>(type: "INTEGER", nullable: false),
                    QuestionId = table.Column<string>(type: "TEXT", maxLength: 128, nullable: false),
                    Chapter = table.Column<int>(type: "INTEGER", nullable: false),
                    IsHard = table.Column<bool>(type: "INTEGER", nullable: false),
                    GuessPercent = table.Column<int>(type: "INTEGER", nullable: false),
                    Value = table.Column<string>(type: "TEXT", nullable: false),
                    IsRight = table.Column<bool>(type: "INTEGER", nullable: false),
                    GivenAt = table.Column<DateTime>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LevelCheckAnswers", x => new { x.CheckId, x.Position });
                    table.ForeignKey(
                        name: "FK_LevelCheckAnswers_LevelChecks_CheckId",
                        column: x => x.CheckId,
                        principalTable: "LevelChecks",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_LevelChecks_LearnerId",
                table: "LevelChecks",
                column: "LearnerId");

            migrationBuilder.CreateIndex(
                name: "IX_LevelChecks_RoundId",
                table: "LevelChecks",
                column: "RoundId");

            migrationBuilder.CreateIndex(
                name: "IX_LevelRounds_ClassId_Phase",
                table: "LevelRounds",
                columns: new[] { "ClassId", "Phase" },
                unique: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "LevelCheckAnswers");

            migrationBuilder.DropTable(
                name: "LevelChecks");

            migrationBuilder.DropTable(
                name: "LevelRounds");
        }
    }
}
