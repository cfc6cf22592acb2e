using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261224083958_Statistics")]
    public partial class Statistics : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_AssignmentId_MemberId",
                table: "AssignedAttempts");

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "AssignedAttempts",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateIndex(
                name: "IX_Grades_Revised",
                table: "Grades",
                columns: new[] { "AttemptId", "Position", "Revision", "Fraction" },
                filter: "\"Revision\" > 1");

            migrationBuilder.CreateIndex(
                name: "IX_ClassMembers_NotLearning",
                table: "ClassMembers",
                column: "ClassId",
                filter: "\"Role\" <> 0 OR \"RemovedAt\" IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "IX_Attempts_Finished",
                table: "Attempts",
                columns: new[] { "Kind", "Scope", "SubmittedAt", "Id", "LearnerId", "RetryOf" },
                filter: "\"SubmittedAt\" IS NOT NULL AND \"RetryOf\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_AssignedAttempts_OfAssignment",
                table: "AssignedAttempts",
                columns: new[] { "AssignmentId", "MemberId", "AttemptId", "HandedInAt" });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_Grades_Revised",
                table: "Grades");

            migrationBuilder.DropIndex(
                name: "IX_ClassMembers_NotLearning",
                table: "ClassMembers");

            migrationBuilder.DropIndex(
                name: "IX_Attempts_Finished",
                table: "Attempts");

            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_OfAssignment",
                table: "AssignedAttempts");

            migrationBuilder.Sql("""ALTER TABLE "AssignedAttempts" DROP COLUMN "MoreMinutes";""");

            migrationBuilder.CreateIndex(
                name: "IX_AssignedAttempts_AssignmentId_MemberId",
                table: "AssignedAttempts",
                columns: new[] { "AssignmentId", "MemberId" });
        }
    }
}
