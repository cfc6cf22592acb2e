using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225202253_FinalGrades")]
    public partial class FinalGrades : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<DateTime>(
                name: "AppliedAt",
                table: "ClassRules",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "FinalisedAt",
                table: "Classes",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "GradeCategories",
                table: "Classes",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "LetterScale",
                table: "Classes",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodEnd",
                table: "Classes",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodStart",
                table: "Classes",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "TrainingMinutes",
                table: "Classes",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodEnd",
                table: "Certificates",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodStart",
                table: "Certificates",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "TrainingMinutes",
                table: "Certificates",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Bonus",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Category",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "CertificateDesigns",
                columns: table => new
                {
                    Id = table.Column<int>(type: "integer", nullable: false),
                    Logo = table.Column<byte[]>(type: "bytea", nullable: true),
                    Seal = table.Column<byte[]>(type: "bytea", nullable: true),
                    CourseMinutes = table.Column<int>(type: "integer", nullable: true),
                    ChangedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    ChangedBy = table.Column<Guid>(type: "uuid", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_CertificateDesigns", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "FinalGradeChanges",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    ClassId = table.Column<Guid>(type: "uuid", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: true),
                    Revision = table.Column<int>(type: "integer", nullable: false),
                    Action = table.Column<int>(type: "integer", nullable: false),
                    Letter = table.Column<string>(type: "text", maxLength: 8, nullable: false),
                    Total = table.Column<int>(type: "integer", nullable: true),
                    Rank = table.Column<int>(type: "integer", nullable: true),
                    Why = table.Column<string>(type: "text", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "uuid", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_FinalGradeChanges", x => x.Id);
                    table.ForeignKey(
                        name: "FK_FinalGradeChanges_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_FinalGradeChanges_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_FinalGradeChanges_ClassId_Revision",
                table: "FinalGradeChanges",
                columns: new[] { "ClassId", "Revision" });

            migrationBuilder.CreateIndex(
                name: "IX_FinalGradeChanges_MemberId",
                table: "FinalGradeChanges",
                column: "MemberId");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "CertificateDesigns");

            migrationBuilder.DropTable(
                name: "FinalGradeChanges");

            migrationBuilder.DropColumn(
                name: "AppliedAt",
                table: "ClassRules");

            migrationBuilder.DropColumn(
                name: "FinalisedAt",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "GradeCategories",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "LetterScale",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "PeriodEnd",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "PeriodStart",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "TrainingMinutes",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "PeriodEnd",
                table: "Certificates");

            migrationBuilder.DropColumn(
                name: "PeriodStart",
                table: "Certificates");

            migrationBuilder.DropColumn(
                name: "TrainingMinutes",
                table: "Certificates");

            migrationBuilder.DropColumn(
                name: "Bonus",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "Category",
                table: "Assignments");
        }
    }
}
