using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261226011956_InstructorLabs")]
    public partial class InstructorLabs : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "CourseQuestionReports",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    QuestionId = table.Column<string>(type: "TEXT", maxLength: 128, nullable: false),
                    ReporterId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Text = table.Column<string>(type: "TEXT", maxLength: 1000, nullable: false),
                    ReportedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ResolvedAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_CourseQuestionReports", x => x.Id);
                    table.ForeignKey(
                        name: "FK_CourseQuestionReports_Users_ReporterId",
                        column: x => x.ReporterId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "InstructorLabs",
                columns: table => new
                {
                    Id = table.Column<string>(type: "TEXT", maxLength: 64, nullable: false),
                    OwnerId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Title = table.Column<string>(type: "TEXT", maxLength: 100, nullable: false),
                    Yaml = table.Column<string>(type: "TEXT", nullable: false),
                    Revision = table.Column<int>(type: "INTEGER", nullable: false),
                    PublishedVersion = table.Column<int>(type: "INTEGER", nullable: false),
                    PublishedHash = table.Column<string>(type: "TEXT", maxLength: 64, nullable: true),
                    TrialHash = table.Column<string>(type: "TEXT", maxLength: 64, nullable: true),
                    HasDraft = table.Column<bool>(type: "INTEGER", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_InstructorLabs", x => x.Id);
                    table.ForeignKey(
                        name: "FK_InstructorLabs_Users_OwnerId",
                        column: x => x.OwnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.SetNull);
                });

            migrationBuilder.CreateTable(
                name: "InstructorLabVersions",
                columns: table => new
                {
                    LabId = table.Column<string>(type: "TEXT", nullable: false),
                    Number = table.Column<int>(type: "INTEGER", nullable: false),
                    Yaml = table.Column<string>(type: "TEXT", nullable: false),
                    PublishedAt = table.Column<DateTime>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_InstructorLabVersions", x => new { x.LabId, x.Number });
                    table.ForeignKey(
                        name: "FK_InstructorLabVersions_InstructorLabs_LabId",
                        column: x => x.LabId,
                        principalTable: "InstructorLabs",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_BankQuestionVersions_ContentHash",
                table: "BankQuestionVersions",
                column: "ContentHash");

            migrationBuilder.CreateIndex(
                name: "IX_CourseQuestionReports_ReporterId_QuestionId",
                table: "CourseQuestionReports",
                columns: new[] { "ReporterId", "QuestionId" },
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_InstructorLabs_OwnerId",
                table: "InstructorLabs",
                column: "OwnerId");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "CourseQuestionReports");

            migrationBuilder.DropTable(
                name: "InstructorLabVersions");

            migrationBuilder.DropTable(
                name: "InstructorLabs");

            migrationBuilder.DropIndex(
                name: "IX_BankQuestionVersions_ContentHash",
                table: "BankQuestionVersions");
        }
    }
}
