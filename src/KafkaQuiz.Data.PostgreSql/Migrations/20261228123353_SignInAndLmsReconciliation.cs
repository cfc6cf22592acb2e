using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261228123353_SignInAndLmsReconciliation")]
    public partial class SignInAndLmsReconciliation : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<Guid>(
                name: "FrameSessionId",
                table: "UserSessions",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "ConfirmedWithoutSignIn",
                table: "Users",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "LmsResult",
                table: "LtiScores",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PickedAt",
                table: "LtiLineItems",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ResultsReadAt",
                table: "LtiLineItems",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "Browser",
                table: "LtiLaunches",
                type: "text",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "Person",
                table: "LtiLaunches",
                type: "text",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsLinkLaunch",
                table: "LtiCourses",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "ColumnsReadAt",
                table: "LtiCourses",
                type: "timestamp with time zone",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "FrameSessionId",
                table: "UserSessions");

            migrationBuilder.DropColumn(
                name: "ConfirmedWithoutSignIn",
                table: "Users");

            migrationBuilder.DropColumn(
                name: "LmsResult",
                table: "LtiScores");

            migrationBuilder.DropColumn(
                name: "PickedAt",
                table: "LtiLineItems");

            migrationBuilder.DropColumn(
                name: "ResultsReadAt",
                table: "LtiLineItems");

            migrationBuilder.DropColumn(
                name: "Browser",
                table: "LtiLaunches");

            migrationBuilder.DropColumn(
                name: "Person",
                table: "LtiLaunches");

            migrationBuilder.DropColumn(
                name: "AwaitsLinkLaunch",
                table: "LtiCourses");

            migrationBuilder.DropColumn(
                name: "ColumnsReadAt",
                table: "LtiCourses");
        }
    }
}
