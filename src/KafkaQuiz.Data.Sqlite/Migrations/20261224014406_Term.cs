using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261224014406_Term")]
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
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ConsentedAt",
                table: "Users",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RegradeId",
                table: "LabRegradings",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "VerifiedBy",
                table: "LabEvaluations",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "KeyHash",
                table: "Grades",
                type: "TEXT",
                maxLength: 64,
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RegradeId",
                table: "Grades",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "GradeChanges",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<Guid>(
                name: "ClassId",
                table: "CompletedCourses",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "ClassName",
                table: "CompletedCourses",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<DateTime>(
                name: "RevokedAt",
                table: "CompletedCourses",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "RevokedBy",
                table: "CompletedCourses",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "RevokedReason",
                table: "CompletedCourses",
                type: "TEXT",
                maxLength: 500,
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "Term",
                table: "CompletedCourses",
                type: "TEXT",
                maxLength: 60,
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<int>(
                name: "ConsentVersion",
                table: "ClassMembers",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ConsentedAt",
                table: "ClassMembers",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ErasedAt",
                table: "ClassMembers",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "MoreMinutes",
                table: "AssignmentStandings",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "VerifiedBy",
                table: "AssignmentStandings",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "Minutes",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "Questions",
                table: "Assignments",
                type: "TEXT",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<int>(
                name: "RefusedEvidence",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "Release",
                table: "Assignments",
                type: "INTEGER",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<DateTime>(
                name: "ReleaseAt",
                table: "Assignments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "HeldBack",
                table: "AssignedAttempts",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "AccessRecords",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ById = table.Column<Guid>(type: "TEXT", nullable: false),
                    ByName = table.Column<string>(type: "TEXT", maxLength: 60, nullable: false),
                    Kind = table.Column<int>(type: "INTEGER", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: true),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Subject = table.Column<string>(type: "TEXT", maxLength: 128, nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_AccessRecords", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "ClassInvitations",
                columns: table => new
                {
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Hash = table.Column<byte[]>(type: "BLOB", fixedLength: true, maxLength: 32, nullable: false),
                    Address = table.Column<string>(type: "TEXT", maxLength: 256, nullable: false),
                    SentAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "TEXT", nullable: false)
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
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    AssignmentId = table.Column<Guid>(type: "TEXT", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Text = table.Column<string>(type: "TEXT", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "TEXT", nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false)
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
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Rule = table.Column<string>(type: "TEXT", nullable: false),
                    ChangedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    ChangedBy = table.Column<Guid>(type: "TEXT", nullable: false)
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
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Day = table.Column<string>(type: "TEXT", maxLength: 10, nullable: false)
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
                    Sequence = table.Column<long>(type: "INTEGER", nullable: false)
                        .Annotation("Sqlite:Autoincrement", true),
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Type = table.Column<string>(type: "TEXT", maxLength: 64, nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false),
                    Data = table.Column<string>(type: "TEXT", nullable: false)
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
                    SessionId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Generation = table.Column<long>(type: "INTEGER", nullable: false),
                    NodeId = table.Column<Guid>(type: "TEXT", nullable: true),
                    IsWanted = table.Column<bool>(type: "INTEGER", nullable: false),
                    Record = table.Column<string>(type: "TEXT", nullable: false),
                    Save = table.Column<Guid>(type: "TEXT", nullable: true),
                    SavedAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_PracticeLeases", x => x.SessionId);
                });

            migrationBuilder.CreateTable(
                name: "PracticePieces",
                columns: table => new
                {
                    Save = table.Column<Guid>(type: "TEXT", nullable: false),
                    Ending = table.Column<string>(type: "TEXT", maxLength: 16, nullable: false),
                    Number = table.Column<int>(type: "INTEGER", nullable: false),
                    SessionId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Bytes = table.Column<byte[]>(type: "BLOB", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_PracticePieces", x => new { x.Save, x.Ending, x.Number });
                });

            migrationBuilder.CreateTable(
                name: "QuestionMemories",
                columns: table => new
                {
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false),
                    QuestionId = table.Column<string>(type: "TEXT", maxLength: 128, nullable: false),
                    Stability = table.Column<double>(type: "REAL", nullable: false),
                    Difficulty = table.Column<double>(type: "REAL", nullable: false),
                    ReviewedAt = table.Column<DateTime>(type: "TEXT", nullable: false)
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
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    AttemptId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Position = table.Column<int>(type: "INTEGER", nullable: false),
                    AskedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    Why = table.Column<string>(type: "TEXT", maxLength: 1000, nullable: false),
                    AnsweredAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    AnsweredBy = table.Column<Guid>(type: "TEXT", nullable: true),
                    Granted = table.Column<bool>(type: "INTEGER", nullable: false),
                    Answer = table.Column<string>(type: "TEXT", maxLength: 1000, nullable: false)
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
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    Kind = table.Column<int>(type: "INTEGER", nullable: false),
                    Subject = table.Column<string>(type: "TEXT", maxLength: 128, nullable: false),
                    ContentHash = table.Column<string>(type: "TEXT", maxLength: 64, nullable: false),
                    Canonical = table.Column<string>(type: "TEXT", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Mode = table.Column<int>(type: "INTEGER", nullable: false),
                    Accepted = table.Column<string>(type: "TEXT", maxLength: 500, nullable: false),
                    NeverLower = table.Column<bool>(type: "INTEGER", nullable: false),
                    Why = table.Column<string>(type: "TEXT", maxLength: 500, nullable: false),
                    By = table.Column<Guid>(type: "TEXT", nullable: true),
                    ByName = table.Column<string>(type: "TEXT", maxLength: 100, nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false),
                    Total = table.Column<int>(type: "INTEGER", nullable: false),
                    Unlike = table.Column<int>(type: "INTEGER", nullable: false),
                    TouchedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    FinishedAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    UndoneAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    UndoneBy = table.Column<Guid>(type: "TEXT", nullable: true)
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
                    LearnerId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Asked = table.Column<int>(type: "INTEGER", nullable: false)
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
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    Url = table.Column<string>(type: "TEXT", nullable: true),
                    Beat = table.Column<long>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_WebNodes", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "ClassMessageReads",
                columns: table => new
                {
                    MessageId = table.Column<Guid>(type: "TEXT", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: false),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false)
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
                    RegradeId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Undoes = table.Column<bool>(type: "INTEGER", nullable: false),
                    Number = table.Column<int>(type: "INTEGER", nullable: false),
                    WorkId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Position = table.Column<int>(type: "INTEGER", nullable: false)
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

            migrationBuilder.Sql("""ALTER TABLE "Users" DROP COLUMN "ConsentVersion";""");

            migrationBuilder.Sql("""ALTER TABLE "Users" DROP COLUMN "ConsentedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "LabRegradings" DROP COLUMN "RegradeId";""");

            migrationBuilder.Sql("""ALTER TABLE "LabEvaluations" DROP COLUMN "VerifiedBy";""");

            migrationBuilder.Sql("""ALTER TABLE "Grades" DROP COLUMN "KeyHash";""");

            migrationBuilder.Sql("""ALTER TABLE "Grades" DROP COLUMN "RegradeId";""");

            migrationBuilder.Sql("""ALTER TABLE "GradeChanges" DROP COLUMN "MoreMinutes";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "ClassId";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "ClassName";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "RevokedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "RevokedBy";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "RevokedReason";""");

            migrationBuilder.Sql("""ALTER TABLE "CompletedCourses" DROP COLUMN "Term";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "ConsentVersion";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "ConsentedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "ClassMembers" DROP COLUMN "ErasedAt";""");

            migrationBuilder.Sql("""ALTER TABLE "AssignmentStandings" DROP COLUMN "MoreMinutes";""");

            migrationBuilder.Sql("""ALTER TABLE "AssignmentStandings" DROP COLUMN "VerifiedBy";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "Minutes";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "Questions";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "RefusedEvidence";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "Release";""");

            migrationBuilder.Sql("""ALTER TABLE "Assignments" DROP COLUMN "ReleaseAt";""");

            migrationBuilder.Sql("""ALTER TABLE "AssignedAttempts" DROP COLUMN "HeldBack";""");

            migrationBuilder.CreateIndex(
                name: "IX_CompletedCourses_LearnerId",
                table: "CompletedCourses",
                column: "LearnerId",
                unique: true);
        }
    }
}
