using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261226010653_EssayMarking")]
    public partial class EssayMarking : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "IsPending",
                table: "Grades",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsMarking",
                table: "AssignmentStandings",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsMarking",
                table: "AssignedAttempts",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "EssayMarks",
                columns: table => new
                {
                    AttemptId = table.Column<Guid>(type: "uuid", nullable: false),
                    Position = table.Column<int>(type: "integer", nullable: false),
                    Sequence = table.Column<int>(type: "integer", nullable: false),
                    Items = table.Column<string>(type: "text", nullable: false),
                    Adjustment = table.Column<int>(type: "integer", nullable: false),
                    OutOf = table.Column<int>(type: "integer", nullable: false),
                    Fraction = table.Column<string>(type: "text", maxLength: 64, nullable: false),
                    Comment = table.Column<string>(type: "text", maxLength: 2000, nullable: false),
                    MarkedBy = table.Column<Guid>(type: "uuid", nullable: false),
                    MarkedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_EssayMarks", x => new { x.AttemptId, x.Position });
                    table.ForeignKey(
                        name: "FK_EssayMarks_AttemptItems_AttemptId_Position",
                        columns: x => new { x.AttemptId, x.Position },
                        principalTable: "AttemptItems",
                        principalColumns: new[] { "AttemptId", "Position" },
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "EssayRubrics",
                columns: table => new
                {
                    AssignmentId = table.Column<Guid>(type: "uuid", nullable: false),
                    QuestionId = table.Column<string>(type: "text", maxLength: 128, nullable: false),
                    Items = table.Column<string>(type: "text", nullable: false),
                    OutOf = table.Column<int>(type: "integer", nullable: false),
                    Revision = table.Column<int>(type: "integer", nullable: false),
                    NextItemId = table.Column<int>(type: "integer", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_EssayRubrics", x => new { x.AssignmentId, x.QuestionId });
                    table.ForeignKey(
                        name: "FK_EssayRubrics_Assignments_AssignmentId",
                        column: x => x.AssignmentId,
                        principalTable: "Assignments",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_AssignedAttempts_AwaitsMarking",
                table: "AssignedAttempts",
                column: "AttemptId",
                filter: "\"AwaitsMarking\"");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "EssayMarks");

            migrationBuilder.DropTable(
                name: "EssayRubrics");

            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_AwaitsMarking",
                table: "AssignedAttempts");

            migrationBuilder.DropColumn(
                name: "IsPending",
                table: "Grades");

            migrationBuilder.DropColumn(
                name: "AwaitsMarking",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "AwaitsMarking",
                table: "AssignedAttempts");
        }
    }
}
