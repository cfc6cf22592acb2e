using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225200942_MemberIdentity")]
    public partial class MemberIdentity : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "CertificateName",
                table: "ClassMembers",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "IsUnverified",
                table: "ClassMembers",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "LeaveRequestedAt",
                table: "ClassMembers",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "LeftAt",
                table: "ClassMembers",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "RecordYears",
                table: "ClassMembers",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "RequestedCertificateName",
                table: "ClassMembers",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "Team",
                table: "ClassMembers",
                type: "TEXT",
                maxLength: 255,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "KeepsRecords",
                table: "Classes",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "RecordYears",
                table: "Classes",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "RosterChanges",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Sequence = table.Column<int>(type: "INTEGER", nullable: false),
                    Kind = table.Column<int>(type: "INTEGER", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: false),
                    OtherId = table.Column<Guid>(type: "TEXT", nullable: false),
                    By = table.Column<Guid>(type: "TEXT", nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false),
                    UndoneAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    Snapshot = table.Column<string>(type: "TEXT", nullable: false)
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

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "CertificateName";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "IsUnverified";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "LeaveRequestedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "LeftAt";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "RecordYears";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "RequestedCertificateName";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "Team";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "KeepsRecords";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "RecordYears";""");
        }
    }
}
