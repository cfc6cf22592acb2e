using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20270102000508_ExamModel")]
    public partial class ExamModel : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "OutageMinutes",
                table: "AssignedAttempts",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<bool>(
                name: "IsOptionalExam",
                table: "Assignments",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "TimeCauses",
                table: "AssignmentStandings",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "NeedsExams",
                table: "Classes",
                type: "boolean",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "CompleteBy",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "CompleteByChangedAt",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "CompleteByChangedBy",
                table: "ClassMembers",
                type: "uuid",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("ALTER TABLE \"AssignedAttempts\" DROP COLUMN \"OutageMinutes\";");

            migrationBuilder.Sql("ALTER TABLE \"Assignments\" DROP COLUMN \"IsOptionalExam\";");

            migrationBuilder.Sql("ALTER TABLE \"AssignmentStandings\" DROP COLUMN \"TimeCauses\";");

            migrationBuilder.Sql("ALTER TABLE \"Classes\" DROP COLUMN \"NeedsExams\";");

            migrationBuilder.Sql("ALTER TABLE \"ClassMembers\" DROP COLUMN \"CompleteBy\";");

            migrationBuilder.Sql("ALTER TABLE \"ClassMembers\" DROP COLUMN \"CompleteByChangedAt\";");

            migrationBuilder.Sql("ALTER TABLE \"ClassMembers\" DROP COLUMN \"CompleteByChangedBy\";");
        }
    }
}
