using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225201328_ExamsAndOutboxReaders")]
    public partial class ExamsAndOutboxReaders : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "IsRouted",
                table: "OutboxEvents",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "Kind",
                table: "GradeChanges",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Points",
                table: "AttemptItems",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsRelease",
                table: "AssignmentStandings",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "AccessCode",
                table: "Assignments",
                type: "text",
                maxLength: 40,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "AudienceGroup",
                table: "Assignments",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "AudienceTeam",
                table: "Assignments",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<DateTime>(
                name: "ClosedEarlyAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PlannedClosesAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PlannedDueAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReleaseRequestedAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ScheduledReleaseAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Number",
                table: "AssignedAttempts",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "AttemptDevices",
                columns: table => new
                {
                    AttemptId = table.Column<Guid>(type: "uuid", nullable: false),
                    SignInId = table.Column<Guid>(type: "uuid", nullable: false),
                    FirstSeenAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    Browser = table.Column<string>(type: "text", maxLength: 200, nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_AttemptDevices", x => new { x.AttemptId, x.SignInId });
                    table.ForeignKey(
                        name: "FK_AttemptDevices_AssignedAttempts_AttemptId",
                        column: x => x.AttemptId,
                        principalTable: "AssignedAttempts",
                        principalColumn: "AttemptId",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "OutboxDeliveries",
                columns: table => new
                {
                    Reader = table.Column<string>(type: "text", maxLength: 40, nullable: false),
                    EventSequence = table.Column<long>(type: "bigint", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_OutboxDeliveries", x => new { x.Reader, x.EventSequence });
                    table.ForeignKey(
                        name: "FK_OutboxDeliveries_OutboxEvents_EventSequence",
                        column: x => x.EventSequence,
                        principalTable: "OutboxEvents",
                        principalColumn: "Sequence",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_OutboxEvents_Unrouted",
                table: "OutboxEvents",
                column: "Sequence",
                filter: "NOT \"IsRouted\"");

            migrationBuilder.CreateIndex(
                name: "IX_AssignmentStandings_AwaitsRelease",
                table: "AssignmentStandings",
                column: "AssignmentId",
                filter: "\"AwaitsRelease\"");

            migrationBuilder.CreateIndex(
                name: "IX_OutboxDeliveries_EventSequence",
                table: "OutboxDeliveries",
                column: "EventSequence");

            foreach (var statement in KafkaQuiz.Data.Migrating.GradeChangeKindFill.Statements) migrationBuilder.Sql(statement);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "AttemptDevices");

            migrationBuilder.DropTable(
                name: "OutboxDeliveries");

            migrationBuilder.DropIndex(
                name: "IX_OutboxEvents_Unrouted",
                table: "OutboxEvents");

            migrationBuilder.DropIndex(
                name: "IX_AssignmentStandings_AwaitsRelease",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "IsRouted",
                table: "OutboxEvents");

            migrationBuilder.DropColumn(
                name: "Kind",
                table: "GradeChanges");

            migrationBuilder.DropColumn(
                name: "Points",
                table: "AttemptItems");

            migrationBuilder.DropColumn(
                name: "AwaitsRelease",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "AccessCode",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "AudienceGroup",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "AudienceTeam",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ClosedEarlyAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "PlannedClosesAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "PlannedDueAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ReleaseRequestedAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ScheduledReleaseAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "Number",
                table: "AssignedAttempts");
        }
    }
}
