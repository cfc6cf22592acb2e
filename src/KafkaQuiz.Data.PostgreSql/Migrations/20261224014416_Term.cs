using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Npgsql.EntityFrameworkCore.PostgreSQL.Metadata;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261224014416_Term")]
    public partial class Term : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "IX_CompletedCourses_LearnerId",
                table: "CompletedCourses");

            migrationBuilder.AddColumn<int>(
                name: "ConsentVersion",
                table: "Users",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ConsentedAt",
                table: "Users",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RegradeId",
                table: "LabRegradings",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "VerifiedBy",
                table: "LabEvaluations",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "KeyHash",
                table: "Grades",
                type: "text",
                maxLength: 64,
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RegradeId",
                table: "Grades",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "GradeChanges",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<Guid>(
                name: "ClassId",
                table: "CompletedCourses",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "ClassName",
                table: "CompletedCourses",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<DateTime>(
                name: "RevokedAt",
                table: "CompletedCourses",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RevokedBy",
                table: "CompletedCourses",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "RevokedReason",
                table: "CompletedCourses",
                type: "text",
                maxLength: 500,
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "Term",
                table: "CompletedCourses",
                type: "text",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<int>(
                name: "ConsentVersion",
                table: "ClassMembers",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ConsentedAt",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ErasedAt",
                table: "ClassMembers",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "AssignmentStandings",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "VerifiedBy",
                table: "AssignmentStandings",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Minutes",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "Questions",
                table: "Assignments",
                type: "text",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<int>(
                name: "RefusedEvidence",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Release",
                table: "Assignments",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReleaseAt",
                table: "Assignments",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "HeldBack",
                table: "AssignedAttempts",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "AccessRecords",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    ById = table.Column<Guid>(type: "uuid", nullable: false),
                    ByName = table.Column<string>(type: "text", maxLength: 60, nullable: false),
                    Kind = table.Column<int>(type: "integer", nullable: false),
                    ClassId = table.Column<Guid>(type: "uuid", nullable: true),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: true),
                    Subject = table.Column<string>(type: "text", maxLength: 128, nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_AccessRecords", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "ClassInvitations",
                columns: table => new
                {
                    MemberId = table.Column<Guid>(type: "uuid", nullable: false),
                    Hash = table.Column<byte[]>(type: "bytea", fixedLength: true, maxLength: 32, nullable: false),
                    Address = table.Column<string>(type: "text", maxLength: 256, nullable: false),
                    SentAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ClassInvitations", x => x.MemberId);
                    table.ForeignKey(
                        name: "FK_ClassInvitations_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "ClassMessages",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    AssignmentId = table.Column<Guid>(type: "uuid", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: true),
                    Text = table.Column<string>(type: "text", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "uuid", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ClassMessages", x => x.Id);
                    table.ForeignKey(
                        name: "FK_ClassMessages_Assignments_AssignmentId",
                        column: x => x.AssignmentId,
                        principalTable: "Assignments",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_ClassMessages_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "ClassRules",
                columns: table => new
                {
                    ClassId = table.Column<Guid>(type: "uuid", nullable: false),
                    Rule = table.Column<string>(type: "text", nullable: false),
                    ChangedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    ChangedBy = table.Column<Guid>(type: "uuid", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ClassRules", x => x.ClassId);
                    table.ForeignKey(
                        name: "FK_ClassRules_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "ExamDays",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "uuid", nullable: false),
                    Day = table.Column<string>(type: "text", maxLength: 10, nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ExamDays", x => x.LearnerId);
                    table.ForeignKey(
                        name: "FK_ExamDays_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "OutboxEvents",
                columns: table => new
                {
                    Sequence = table.Column<long>(type: "bigint", nullable: false)
                        .Annotation("Npgsql:ValueGenerationStrategy", NpgsqlValueGenerationStrategy.IdentityByDefaultColumn),
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    LearnerId = table.Column<Guid>(type: "uuid", nullable: false),
                    Type = table.Column<string>(type: "text", maxLength: 64, nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    Data = table.Column<string>(type: "text", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_OutboxEvents", x => x.Sequence);
                    table.ForeignKey(
                        name: "FK_OutboxEvents_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "PracticeLeases",
                columns: table => new
                {
                    SessionId = table.Column<Guid>(type: "uuid", nullable: false),
                    Generation = table.Column<long>(type: "bigint", nullable: false),
                    NodeId = table.Column<Guid>(type: "uuid", nullable: true),
                    IsWanted = table.Column<bool>(type: "boolean", nullable: false),
                    Record = table.Column<string>(type: "text", nullable: false),
                    Save = table.Column<Guid>(type: "uuid", nullable: true),
                    SavedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_PracticeLeases", x => x.SessionId);
                });

            migrationBuilder.CreateTable(
                name: "PracticePieces",
                columns: table => new
                {
                    Save = table.Column<Guid>(type: "uuid", nullable: false),
                    Ending = table.Column<string>(type: "text", maxLength: 16, nullable: false),
                    Number = table.Column<int>(type: "integer", nullable: false),
                    SessionId = table.Column<Guid>(type: "uuid", nullable: false),
                    Bytes = table.Column<byte[]>(type: "bytea", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_PracticePieces", x => new { x.Save, x.Ending, x.Number });
                });

            migrationBuilder.CreateTable(
                name: "QuestionMemories",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "uuid", nullable: false),
                    QuestionId = table.Column<string>(type: "text", maxLength: 128, nullable: false),
                    Stability = table.Column<double>(type: "double precision", nullable: false),
                    Difficulty = table.Column<double>(type: "double precision", nullable: false),
                    ReviewedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_QuestionMemories", x => new { x.LearnerId, x.QuestionId });
                    table.ForeignKey(
                        name: "FK_QuestionMemories_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "RegradeRequests",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    AttemptId = table.Column<Guid>(type: "uuid", nullable: false),
                    Position = table.Column<int>(type: "integer", nullable: false),
                    AskedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    Why = table.Column<string>(type: "text", maxLength: 1000, nullable: false),
                    AnsweredAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    AnsweredBy = table.Column<Guid>(type: "uuid", nullable: true),
                    Granted = table.Column<bool>(type: "boolean", nullable: false),
                    Answer = table.Column<string>(type: "text", maxLength: 1000, nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_RegradeRequests", x => x.Id);
                    table.ForeignKey(
                        name: "FK_RegradeRequests_AttemptItems_AttemptId_Position",
                        columns: x => new { x.AttemptId, x.Position },
                        principalTable: "AttemptItems",
                        principalColumns: new[] { "AttemptId", "Position" },
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "Regrades",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    Kind = table.Column<int>(type: "integer", nullable: false),
                    Subject = table.Column<string>(type: "text", maxLength: 128, nullable: false),
                    ContentHash = table.Column<string>(type: "text", maxLength: 64, nullable: false),
                    Canonical = table.Column<string>(type: "text", nullable: false),
                    ClassId = table.Column<Guid>(type: "uuid", nullable: true),
                    Mode = table.Column<int>(type: "integer", nullable: false),
                    Accepted = table.Column<string>(type: "text", maxLength: 500, nullable: false),
                    NeverLower = table.Column<bool>(type: "boolean", nullable: false),
                    Why = table.Column<string>(type: "text", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "uuid", nullable: true),
                    ByName = table.Column<string>(type: "text", maxLength: 100, nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    Total = table.Column<int>(type: "integer", nullable: false),
                    Unlike = table.Column<int>(type: "integer", nullable: false),
                    TouchedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    FinishedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    UndoneAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    UndoneBy = table.Column<Guid>(type: "uuid", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_Regrades", x => x.Id);
                    table.ForeignKey(
                        name: "FK_Regrades_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "StaleMemories",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "uuid", nullable: false),
                    Asked = table.Column<int>(type: "integer", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_StaleMemories", x => x.LearnerId);
                    table.ForeignKey(
                        name: "FK_StaleMemories_Users_LearnerId",
                        column: x => x.LearnerId,
                        principalTable: "Users",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "WebNodes",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    Url = table.Column<string>(type: "text", nullable: true),
                    Beat = table.Column<long>(type: "bigint", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_WebNodes", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "ClassMessageReads",
                columns: table => new
                {
                    MessageId = table.Column<Guid>(type: "uuid", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: false),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ClassMessageReads", x => new { x.MessageId, x.MemberId });
                    table.ForeignKey(
                        name: "FK_ClassMessageReads_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_ClassMessageReads_ClassMessages_MessageId",
                        column: x => x.MessageId,
                        principalTable: "ClassMessages",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "RegradeSteps",
                columns: table => new
                {
                    RegradeId = table.Column<Guid>(type: "uuid", nullable: false),
                    Undoes = table.Column<bool>(type: "boolean", nullable: false),
                    Number = table.Column<int>(type: "integer", nullable: false),
                    WorkId = table.Column<Guid>(type: "uuid", nullable: false),
                    Position = table.Column<int>(type: "integer", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_RegradeSteps", x => new { x.RegradeId, x.Undoes, x.Number });
                    table.ForeignKey(
                        name: "FK_RegradeSteps_Regrades_RegradeId",
                        column: x => x.RegradeId,
                        principalTable: "Regrades",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_LabSessions_Watched",
                table: "LabSessions",
                column: "WatchedUntil",
                filter: "\"WatchedUntil\" IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "IX_LabRegradings_Regraded",
                table: "LabRegradings",
                column: "RegradeId",
                filter: "\"RegradeId\" IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "IX_Grades_Regraded",
                table: "Grades",
                column: "RegradeId",
                filter: "\"RegradeId\" IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "IX_CompletedCourses_Class",
                table: "CompletedCourses",
                columns: new[] { "ClassId", "LearnerId" },
                unique: true,
                filter: "\"ClassId\" IS NOT NULL AND \"RevokedAt\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_CompletedCourses_Course",
                table: "CompletedCourses",
                column: "LearnerId",
                unique: true,
                filter: "\"ClassId\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_CompletedCourses_LearnerId",
                table: "CompletedCourses",
                column: "LearnerId");

            migrationBuilder.CreateIndex(
                name: "IX_AssignedAttempts_HeldBack",
                table: "AssignedAttempts",
                column: "AssignmentId",
                filter: "\"HeldBack\"");

            migrationBuilder.CreateIndex(
                name: "IX_AccessRecords_ClassId_At",
                table: "AccessRecords",
                columns: new[] { "ClassId", "At" });

            migrationBuilder.CreateIndex(
                name: "IX_ClassInvitations_Address",
                table: "ClassInvitations",
                column: "Address");

            migrationBuilder.CreateIndex(
                name: "IX_ClassInvitations_Hash",
                table: "ClassInvitations",
                column: "Hash",
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_ClassMessageReads_MemberId",
                table: "ClassMessageReads",
                column: "MemberId");

            migrationBuilder.CreateIndex(
                name: "IX_ClassMessages_AssignmentId_At",
                table: "ClassMessages",
                columns: new[] { "AssignmentId", "At" });

            migrationBuilder.CreateIndex(
                name: "IX_ClassMessages_MemberId",
                table: "ClassMessages",
                column: "MemberId");

            migrationBuilder.CreateIndex(
                name: "IX_OutboxEvents_LearnerId",
                table: "OutboxEvents",
                column: "LearnerId");

            migrationBuilder.CreateIndex(
                name: "IX_PracticeLeases_NodeId",
                table: "PracticeLeases",
                column: "NodeId");

            migrationBuilder.CreateIndex(
                name: "IX_PracticePieces_SessionId",
                table: "PracticePieces",
                column: "SessionId");

            migrationBuilder.CreateIndex(
                name: "IX_RegradeRequests_Item",
                table: "RegradeRequests",
                columns: new[] { "AttemptId", "Position" });

            migrationBuilder.CreateIndex(
                name: "IX_RegradeRequests_Open",
                table: "RegradeRequests",
                columns: new[] { "AttemptId", "Position" },
                unique: true,
                filter: "\"AnsweredAt\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_Regrades_ClassId",
                table: "Regrades",
                column: "ClassId");

            foreach (var statement in KafkaQuiz.Data.Migrating.TermFill.Statements) migrationBuilder.Sql(statement);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "AccessRecords");

            migrationBuilder.DropTable(
                name: "ClassInvitations");

            migrationBuilder.DropTable(
                name: "ClassMessageReads");

            migrationBuilder.DropTable(
                name: "ClassRules");

            migrationBuilder.DropTable(
                name: "ExamDays");

            migrationBuilder.DropTable(
                name: "OutboxEvents");

            migrationBuilder.DropTable(
                name: "PracticeLeases");

            migrationBuilder.DropTable(
                name: "PracticePieces");

            migrationBuilder.DropTable(
                name: "QuestionMemories");

            migrationBuilder.DropTable(
                name: "RegradeRequests");

            migrationBuilder.DropTable(
                name: "RegradeSteps");

            migrationBuilder.DropTable(
                name: "StaleMemories");

            migrationBuilder.DropTable(
                name: "WebNodes");

            migrationBuilder.DropTable(
                name: "ClassMessages");

            migrationBuilder.DropTable(
                name: "Regrades");

            migrationBuilder.DropIndex(
                name: "IX_LabSessions_Watched",
                table: "LabSessions");

            migrationBuilder.DropIndex(
                name: "IX_LabRegradings_Regraded",
                table: "LabRegradings");

            migrationBuilder.DropIndex(
                name: "IX_Grades_Regraded",
                table: "Grades");

            migrationBuilder.DropIndex(
                name: "IX_CompletedCourses_Class",
                table: "CompletedCourses");

            migrationBuilder.DropIndex(
                name: "IX_CompletedCourses_Course",
                table: "CompletedCourses");

            migrationBuilder.DropIndex(
                name: "IX_CompletedCourses_LearnerId",
                table: "CompletedCourses");

            migrationBuilder.DropIndex(
                name: "IX_AssignedAttempts_HeldBack",
                table: "AssignedAttempts");

            migrationBuilder.DropColumn(
                name: "ConsentVersion",
                table: "Users");

            migrationBuilder.DropColumn(
                name: "ConsentedAt",
                table: "Users");

            migrationBuilder.DropColumn(
                name: "RegradeId",
                table: "LabRegradings");

            migrationBuilder.DropColumn(
                name: "VerifiedBy",
                table: "LabEvaluations");

            migrationBuilder.DropColumn(
                name: "KeyHash",
                table: "Grades");

            migrationBuilder.DropColumn(
                name: "RegradeId",
                table: "Grades");

            migrationBuilder.DropColumn(
                name: "MoreMinutes",
                table: "GradeChanges");

            migrationBuilder.DropColumn(
                name: "ClassId",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "ClassName",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "RevokedAt",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "RevokedBy",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "RevokedReason",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "Term",
                table: "CompletedCourses");

            migrationBuilder.DropColumn(
                name: "ConsentVersion",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "ConsentedAt",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "ErasedAt",
                table: "ClassMembers");

            migrationBuilder.DropColumn(
                name: "MoreMinutes",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "VerifiedBy",
                table: "AssignmentStandings");

            migrationBuilder.DropColumn(
                name: "Minutes",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "Questions",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "RefusedEvidence",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "Release",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "ReleaseAt",
                table: "Assignments");

            migrationBuilder.DropColumn(
                name: "HeldBack",
                table: "AssignedAttempts");

            migrationBuilder.CreateIndex(
                name: "IX_CompletedCourses_LearnerId",
                table: "CompletedCourses",
                column: "LearnerId",
                unique: true);
        }
    }
}
