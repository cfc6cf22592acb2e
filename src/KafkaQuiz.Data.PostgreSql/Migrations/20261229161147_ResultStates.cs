using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261229161147_ResultStates")]
    public partial class ResultStates : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "NeedsNewWork",
                table: "Classes",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "ReleaseLevel",
                table: "Attempts",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "DecidedAt",
                table: "AssignmentStandings",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ExamHandedInAt",
                table: "AssignmentStandings",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "IsKept",
                table: "AssignmentStandings",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "ErasedAttemptStartedAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "ReleaseLevel",
                table: "Assignments",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReopenedAt",
                table: "AssignedAttempts",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "LabRelays",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "uuid", nullable: false),
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    LabId = table.Column<string>(type: "text", maxLength: 64, nullable: false),
                    IsEnglish = table.Column<bool>(type: "boolean", nullable: false),
                    CodeHash = table.Column<string>(type: "text", maxLength: 64, nullable: false),
                    ProtectedCode = table.Column<string>(type: "text", nullable: false),
                    CodeExpiresAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    DownloadedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    ConnectionId = table.Column<Guid>(type: "uuid", nullable: true),
                    NodeId = table.Column<Guid>(type: "uuid", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LabRelays", x => x.LearnerId);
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
            migrationBuilder.DropTable(
                name: "LabRelays");

            migrationBuilder.DropColumn(
                name: "NeedsNewWork",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "ReleaseLevel",
                table: "Attempts");

            migrationBuilder.DropColumn(
                name: "DecidedAt",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "ExamHandedInAt",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "IsKept",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "ErasedAttemptStartedAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ReleaseLevel",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ReopenedAt",
                table: "AssignedAttempts");
        }
    }
}
