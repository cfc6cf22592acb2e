using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225201317_ExamsAndOutboxReaders")]
    public partial class ExamsAndOutboxReaders : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "IsRouted",
                table: "OutboxEvents",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "Kind",
                table: "GradeChanges",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Points",
                table: "AttemptItems",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsRelease",
                table: "AssignmentStandings",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "AccessCode",
                table: "Assignments",
                type: "TEXT",
                maxLength: 40,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "AudienceGroup",
                table: "Assignments",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "AudienceTeam",
                table: "Assignments",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<DateTime>(
                name: "ClosedEarlyAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PlannedClosesAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PlannedDueAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReleaseRequestedAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ScheduledReleaseAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Number",
                table: "AssignedAttempts",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "AttemptDevices",
                columns: table => new
                {
                    AttemptId = table.Column<Guid>(type: "TEXT", nullable: false),
                    SignInId = table.Column<Guid>(type: "TEXT", nullable: false),
                    FirstSeenAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    Browser = table.Column<string>(type: "TEXT", maxLength: 200, nullable: false)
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
                    Reader = table.Column<string>(type: "TEXT", maxLength: 40, nullable: false),
                    EventSequence = table.Column<long>(type: "INTEGER", nullable: false)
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

            migrationBuilder.Sql("""ALTER TABLE "OutboxEvents" DROP COLUMN "IsRouted";""");

            migrationBuilder.Sql("""ALTER TABLE "GradeChanges" DROP COLUMN "Kind";""");

            migrationBuilder.Sql("""ALTER TABLE "AttemptItems" DROP COLUMN "Points";""");

            migrationBuilder.Sql("""ALTER TABLE "AssignmentStandings" DROP COLUMN "AwaitsRelease";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "AccessCode";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "AudienceGroup";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "AudienceTeam";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "ClosedEarlyAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "PlannedClosesAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "PlannedDueAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "ReleaseRequestedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "ScheduledReleaseAt";""");

            migrationBuilder.Sql("""ALTER TABLE "AssignedAttempts" DROP COLUMN "Number";""");
        }
    }
}
