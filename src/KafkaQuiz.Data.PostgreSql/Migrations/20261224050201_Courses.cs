using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261224050201_Courses")]
    public partial class Courses : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "MoreTime",
                table: "ClassMembers",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "DropLowest",
                table: "Classes",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "OwnMinutes",
                table: "AssignmentStandings",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<bool>(
                name: "AlwaysCounts",
                table: "Assignments",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "MaxPoints",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "SentRequests",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    UserId = table.Column<Guid>(type: "uuid", nullable: true),
                    Content = table.Column<byte[]>(type: "bytea", fixedLength: true, maxLength: 32, nullable: false),
                    Answer = table.Column<byte[]>(type: "bytea", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_SentRequests", x => x.Id);
                    table.ForeignKey(
                        name: "FK_SentRequests_Users_UserId",
                        column: x => x.UserId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "WaitingMails",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    PersonId = table.Column<Guid>(type: "uuid", nullable: false),
                    Letter = table.Column<string>(type: "text", nullable: false),
                    WrittenAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    DueAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    UntilAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    Failures = table.Column<int>(type: "integer", nullable: false),
                    Fault = table.Column<string>(type: "text", nullable: false),
                    GivenUpAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_WaitingMails", x => x.Id);
                });

            migrationBuilder.CreateIndex(
                name: "IX_SentRequests_UserId",
                table: "SentRequests",
                column: "UserId");

            migrationBuilder.CreateIndex(
                name: "IX_WaitingMails_Due",
                table: "WaitingMails",
                column: "DueAt",
                filter: "\"GivenUpAt\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_WaitingMails_PersonId",
                table: "WaitingMails",
                column: "PersonId");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "SentRequests");

            migrationBuilder.DropTable(
                name: "WaitingMails");

            migrationBuilder.DropColumn(
                name: "MoreTime",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "DropLowest",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "OwnMinutes",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "AlwaysCounts",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "MaxPoints",
                table: "Assignments");
        }
    }
}
