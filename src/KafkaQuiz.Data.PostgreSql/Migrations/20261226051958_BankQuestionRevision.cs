using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261226051958_BankQuestionRevision")]
    public partial class BankQuestionRevision : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<long>(
                name: "BankRevision",
                table: "BankQuestions",
                type: "bigint",
                nullable: false,
                defaultValue: 0L);

            migrationBuilder.CreateIndex(
                name: "IX_BankQuestions_BankKey_BankRevision",
                table: "BankQuestions",
                columns: new[] { "BankKey", "BankRevision" });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_BankQuestions_BankKey_BankRevision",
                table: "BankQuestions");

            migrationBuilder.DropColumn(
                name: "BankRevision",
                table: "BankQuestions");
        }
    }
}
