using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225200949_MemberIdentity")]
    public partial class MemberIdentity : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "CertificateName",
                table: "ClassMembers",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "IsUnverified",
                table: "ClassMembers",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "LeaveRequestedAt",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "LeftAt",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "RecordYears",
                table: "ClassMembers",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "RequestedCertificateName",
                table: "ClassMembers",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "Team",
                table: "ClassMembers",
                type: "text",
                maxLength: 255,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "KeepsRecords",
                table: "Classes",
                type: "boolean",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "RecordYears",
                table: "Classes",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "RosterChanges",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    ClassId = table.Column<Guid>(type: "uuid", nullable: false),
                    Sequence = table.Column<int>(type: "integer", nullable: false),
                    Kind = table.Column<int>(type: "integer", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: false),
                    OtherId = table.Column<Guid>(type: "uuid", nullable: false),
                    By = table.Column<Guid>(type: "uuid", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    UndoneAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    Snapshot = table.Column<string>(type: "text", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_RosterChanges", x => x.Id);
                    table.ForeignKey(
                        name: "FK_RosterChanges_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_RosterChanges_ClassId_Sequence",
                table: "RosterChanges",
                columns: new[] { "ClassId", "Sequence" },
                unique: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "RosterChanges");

            migrationBuilder.DropColumn(
                name: "CertificateName",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "IsUnverified",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "LeaveRequestedAt",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "LeftAt",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "RecordYears",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "RequestedCertificateName",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "Team",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "KeepsRecords",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "RecordYears",
                table: "Classes");
        }
    }
}
