using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261224084029_Statistics")]
    public partial class Statistics : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_Attempts_Running",
                table: "Attempts");

            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_AssignmentId_MemberId",
                table: "AssignedAttempts");

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "AssignedAttempts",
                type: "integer",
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
                name: "IX_AssignedAttempts_OfAssignment",
                table: "AssignedAttempts",
                columns: new[] { "AssignmentId", "MemberId", "AttemptId", "HandedInAt" });

            // Room in each page: a row that changes stays in its page, and its entries in the indices with it.
            migrationBuilder.Sql("""ALTER TABLE "Attempts" SET (fillfactor = 80);""");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("""ALTER TABLE "Attempts" RESET (fillfactor);""");

            migrationBuilder.DropIndex(
                name: "IX_Grades_Revised",
                table: "Grades");

            migrationBuilder.DropIndex(
                name: "IX_ClassMembers_NotLearning",
                table: "ClassMembers");

            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_OfAssignment",
                table: "AssignedAttempts");

            migrationBuilder.DropColumn(
                name: "MoreMinutes",
                table: "AssignedAttempts");

            migrationBuilder.CreateIndex(
                name: "IX_Attempts_Running",
                table: "Attempts",
                columns: new[] { "LearnerId", "StartedAt" },
                filter: "\"SubmittedAt\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_AssignedAttempts_AssignmentId_MemberId",
                table: "AssignedAttempts",
                columns: new[] { "AssignmentId", "MemberId" });
        }
    }
}
