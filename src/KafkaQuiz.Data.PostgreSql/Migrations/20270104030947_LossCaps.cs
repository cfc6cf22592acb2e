using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20270104030947_LossCaps")]
    public partial class LossCaps : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "LossCap",
                table: "LabRegradings",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "LossCap",
                table: "LabEvaluations",
                type: "integer",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "LossCap",
                table: "LabRegradings");

            migrationBuilder.DropColumn(
                name: "LossCap",
                table: "LabEvaluations");
        }
    }
}
