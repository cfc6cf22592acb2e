using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261230074927_ExamRoom")]
    public partial class ExamRoom : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "InExam",
                table: "CompletedCourses",
                type: "boolean",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "NeedsAssignedQuizzes",
                table: "Classes",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "IsAdmitted",
                table: "AssignmentStandings",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "SittingEndsAt",
                table: "AssignmentStandings",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "SittingId",
                table: "AssignmentStandings",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "SittingOpensAt",
                table: "AssignmentStandings",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "AllowedNetworks",
                table: "Assignments",
                type: "text",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "IsClosedBook",
                table: "Assignments",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "Sittings",
                table: "Assignments",
                type: "text",
                nullable: false,
                defaultValue: "");

            migrationBuilder.CreateIndex(
                name: "IX_Assignments_Restricted",
                table: "Assignments",
                column: "ClassId",
                filter: "\"IsClosedBook\" OR \"AllowedNetworks\" <> ''");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_Assignments_Restricted",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "InExam",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "NeedsAssignedQuizzes",
                table: "Classes");

            migrationBuilder.DropColumn(
                name: "IsAdmitted",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "SittingEndsAt",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "SittingId",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "SittingOpensAt",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "AllowedNetworks",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "IsClosedBook",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "Sittings",
                table: "Assignments");
        }
    }
}
