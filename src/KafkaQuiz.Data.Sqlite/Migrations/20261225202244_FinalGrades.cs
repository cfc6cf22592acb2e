using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261225202244_FinalGrades")]
    public partial class FinalGrades : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<DateTime>(
                name: "AppliedAt",
                table: "ClassRules",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "FinalisedAt",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "GradeCategories",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "LetterScale",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodEnd",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodStart",
                table: "Classes",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "TrainingMinutes",
                table: "Classes",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodEnd",
                table: "Certificates",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PeriodStart",
                table: "Certificates",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "TrainingMinutes",
                table: "Certificates",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Bonus",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Category",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "CertificateDesigns",
                columns: table => new
                {
                    Id = table.Column<int>(type: "INTEGER", nullable: false),
                    Logo = table.Column<byte[]>(type: "BLOB", nullable: true),
                    Seal = table.Column<byte[]>(type: "BLOB", nullable: true),
                    CourseMinutes = table.Column<int>(type: "INTEGER", nullable: true),
                    ChangedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ChangedBy = table.Column<Guid>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_CertificateDesigns", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "FinalGradeChanges",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Revision = table.Column<int>(type: "INTEGER", nullable: false),
                    Action = table.Column<int>(type: "INTEGER", nullable: false),
                    Letter = table.Column<string>(type: "TEXT", maxLength: 8, nullable: false),
                    Total = table.Column<int>(type: "INTEGER", nullable: true),
                    Rank = table.Column<int>(type: "INTEGER", nullable: true),
                    Why = table.Column<string>(type: "TEXT", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "TEXT", nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false)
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

            migrationBuilder.Sql("""ALTER TABLE "ClassRules" DROP COLUMN "AppliedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "FinalisedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "GradeCategories";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "LetterScale";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "PeriodEnd";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "PeriodStart";""");

            migrationBuilder.Sql("""ALTER TABLE "Classes" DROP COLUMN "TrainingMinutes";""");

            migrationBuilder.Sql("""ALTER TABLE "Certificates" DROP COLUMN "PeriodEnd";""");

            migrationBuilder.Sql("""ALTER TABLE "Certificates" DROP COLUMN "PeriodStart";""");

            migrationBuilder.Sql("""ALTER TABLE "Certificates" DROP COLUMN "TrainingMinutes";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "Bonus";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "Category";""");
        }
    }
}
