using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations;

/// <inheritdoc />
[DbContext(typeof(KafkaQuizDbContext))]
[Migration("20270109215745_ExamWork")]
public partial class _20270109215745_ExamWork : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.RenameColumn(
            name: "RetakenExamId",
            table: "LabSessions",
            newName: "ExamId");

        migrationBuilder.AddColumn<DateTime>(
            name: "LiftedRenewableFrom",
            table: "CompletedCourses",
            type: "timestamp with time zone",
            nullable: true);

        migrationBuilder.AddColumn<DateTime>(
            name: "LiftedValidUntil",
            table: "CompletedCourses",
            type: "timestamp with time zone",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "PublishedSection",
            table: "BankNotes",
            type: "text",
            maxLength: 16,
            nullable: false,
            defaultValue: "");

        migrationBuilder.AddColumn<string>(
            name: "PublishedTitle",
            table: "BankNotes",
            type: "text",
            maxLength: 100,
            nullable: false,
            defaultValue: "");

        migrationBuilder.AddColumn<DateTime>(
            name: "PublishedAt",
            table: "Assignments",
            type: "timestamp with time zone",
            nullable: true);

        foreach (string statement in Migrating.ExamWorkFill.Statements) migrationBuilder.Sql(statement);
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropColumn(
            name: "LiftedRenewableFrom",
            table: "CompletedCourses");

        migrationBuilder.DropColumn(
            name: "LiftedValidUntil",
            table: "CompletedCourses");

        migrationBuilder.DropColumn(
            name: "PublishedSection",
            table: "BankNotes");

        migrationBuilder.DropColumn(
            name: "PublishedTitle",
            table: "BankNotes");

        migrationBuilder.DropColumn(
            name: "PublishedAt",
            table: "Assignments");

        migrationBuilder.RenameColumn(
            name: "ExamId",
            table: "LabSessions",
            newName: "RetakenExamId");
    }
}
