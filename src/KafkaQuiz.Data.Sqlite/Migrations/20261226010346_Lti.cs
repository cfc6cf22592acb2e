using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261226010346_Lti")]
    public partial class Lti : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "LtiAssignmentOrigins",
                columns: table => new
                {
                    AssignmentId = table.Column<Guid>(type: "TEXT", nullable: false),
                    OriginalId = table.Column<Guid>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiAssignmentOrigins", x => new { x.AssignmentId, x.OriginalId });
                    table.ForeignKey(
                        name: "FK_LtiAssignmentOrigins_Assignments_AssignmentId",
                        column: x => x.AssignmentId,
                        principalTable: "Assignments",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiKeys",
                columns: table => new
                {
                    Id = table.Column<string>(type: "TEXT", nullable: false),
                    Modulus = table.Column<string>(type: "TEXT", nullable: false),
                    Exponent = table.Column<string>(type: "TEXT", nullable: false),
                    ProtectedSecret = table.Column<string>(type: "TEXT", nullable: true),
                    Number = table.Column<int>(type: "INTEGER", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    RetiredAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiKeys", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiLaunches",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    ProtectedData = table.Column<string>(type: "TEXT", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiLaunches", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiNonces",
                columns: table => new
                {
                    Value = table.Column<string>(type: "TEXT", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiNonces", x => x.Value);
                });

            migrationBuilder.CreateTable(
                name: "LtiRegistrations",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    Name = table.Column<string>(type: "TEXT", maxLength: 60, nullable: false),
                    Issuer = table.Column<string>(type: "TEXT", nullable: false),
                    ClientId = table.Column<string>(type: "TEXT", nullable: false),
                    AuthorizationUrl = table.Column<string>(type: "TEXT", nullable: false),
                    TokenUrl = table.Column<string>(type: "TEXT", nullable: false),
                    AuthorizationServer = table.Column<string>(type: "TEXT", nullable: false),
                    KeysUrl = table.Column<string>(type: "TEXT", nullable: false),
                    SiteOrigins = table.Column<string>(type: "TEXT", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    DisabledAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiRegistrations", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiCourses",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    RegistrationId = table.Column<Guid>(type: "TEXT", nullable: false),
                    DeploymentId = table.Column<string>(type: "TEXT", nullable: false),
                    ContextId = table.Column<string>(type: "TEXT", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Title = table.Column<string>(type: "TEXT", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "TEXT", nullable: false),
                    MembershipsUrl = table.Column<string>(type: "TEXT", nullable: true),
                    LineItemsUrl = table.Column<string>(type: "TEXT", nullable: true),
                    GradeScopes = table.Column<string>(type: "TEXT", nullable: false),
                    SyncsRoster = table.Column<bool>(type: "INTEGER", nullable: false),
                    RosterSyncedAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    RosterDueAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    RosterProblem = table.Column<string>(type: "TEXT", nullable: false),
                    GradesDueAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    GradesLeasedUntil = table.Column<DateTime>(type: "TEXT", nullable: true),
                    GradeFailures = table.Column<int>(type: "INTEGER", nullable: false),
                    GradeProblem = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiCourses", x => x.Id);
                    table.ForeignKey(
                        name: "FK_LtiCourses_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_LtiCourses_LtiRegistrations_RegistrationId",
                        column: x => x.RegistrationId,
                        principalTable: "LtiRegistrations",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiDeployments",
                columns: table => new
                {
                    RegistrationId = table.Column<Guid>(type: "TEXT", nullable: false),
                    DeploymentId = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiDeployments", x => new { x.RegistrationId, x.DeploymentId });
                    table.ForeignKey(
                        name: "FK_LtiDeployments_LtiRegistrations_RegistrationId",
                        column: x => x.RegistrationId,
                        principalTable: "LtiRegistrations",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiLogEntries",
                columns: table => new
                {
                    Id = table.Column<long>(type: "INTEGER", nullable: false)
                        .Annotation("Sqlite:Autoincrement", true),
                    At = table.Column<DateTime>(type: "TEXT", nullable: false),
                    RegistrationId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Activity = table.Column<int>(type: "INTEGER", nullable: false),
                    Code = table.Column<string>(type: "TEXT", nullable: false),
                    MessageKo = table.Column<string>(type: "TEXT", nullable: false),
                    MessageEn = table.Column<string>(type: "TEXT", nullable: false),
                    Detail = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiLogEntries", x => x.Id);
                    table.ForeignKey(
                        name: "FK_LtiLogEntries_LtiRegistrations_RegistrationId",
                        column: x => x.RegistrationId,
                        principalTable: "LtiRegistrations",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiLineItems",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "TEXT", nullable: false),
                    CourseId = table.Column<Guid>(type: "TEXT", nullable: false),
                    AssignmentId = table.Column<Guid>(type: "TEXT", nullable: true),
                    Url = table.Column<string>(type: "TEXT", nullable: false),
                    ScoreMaximum = table.Column<int>(type: "INTEGER", nullable: false),
                    ResourceLinkId = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiLineItems", x => x.Id);
                    table.ForeignKey(
                        name: "FK_LtiLineItems_Assignments_AssignmentId",
                        column: x => x.AssignmentId,
                        principalTable: "Assignments",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_LtiLineItems_LtiCourses_CourseId",
                        column: x => x.CourseId,
                        principalTable: "LtiCourses",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiMembers",
                columns: table => new
                {
                    CourseId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Subject = table.Column<string>(type: "TEXT", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: false),
                    IsLearner = table.Column<bool>(type: "INTEGER", nullable: false),
                    DroppedAt = table.Column<DateTime>(type: "TEXT", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiMembers", x => new { x.CourseId, x.Subject });
                    table.ForeignKey(
                        name: "FK_LtiMembers_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_LtiMembers_LtiCourses_CourseId",
                        column: x => x.CourseId,
                        principalTable: "LtiCourses",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "LtiScores",
                columns: table => new
                {
                    LineItemId = table.Column<Guid>(type: "TEXT", nullable: false),
                    MemberId = table.Column<Guid>(type: "TEXT", nullable: false),
                    State = table.Column<int>(type: "INTEGER", nullable: false),
                    Value = table.Column<string>(type: "TEXT", nullable: false),
                    SentValue = table.Column<string>(type: "TEXT", nullable: false),
                    Timestamp = table.Column<DateTime>(type: "TEXT", nullable: true),
                    SubmittedAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    SentAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    Failures = table.Column<int>(type: "INTEGER", nullable: false),
                    NextTryAt = table.Column<DateTime>(type: "TEXT", nullable: true),
                    Problem = table.Column<int>(type: "INTEGER", nullable: false),
                    Detail = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiScores", x => new { x.LineItemId, x.MemberId });
                    table.ForeignKey(
                        name: "FK_LtiScores_ClassMembers_MemberId",
                        column: x => x.MemberId,
                        principalTable: "ClassMembers",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_LtiScores_LtiLineItems_LineItemId",
                        column: x => x.LineItemId,
                        principalTable: "LtiLineItems",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_LtiCourses_ClassId",
                table: "LtiCourses",
                column: "ClassId");

            migrationBuilder.CreateIndex(
                name: "IX_LtiCourses_RegistrationId_DeploymentId_ContextId",
                table: "LtiCourses",
                columns: new[] { "RegistrationId", "DeploymentId", "ContextId" },
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_LtiKeys_Number",
                table: "LtiKeys",
                column: "Number",
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_LtiLaunches_ExpiresAt",
                table: "LtiLaunches",
                column: "ExpiresAt");

            migrationBuilder.CreateIndex(
                name: "IX_LtiLineItems_AssignmentId",
                table: "LtiLineItems",
                column: "AssignmentId");

            migrationBuilder.CreateIndex(
                name: "IX_LtiLineItems_CourseId_AssignmentId",
                table: "LtiLineItems",
                columns: new[] { "CourseId", "AssignmentId" },
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_LtiLineItems_Total",
                table: "LtiLineItems",
                column: "CourseId",
                unique: true,
                filter: "\"AssignmentId\" IS NULL");

            migrationBuilder.CreateIndex(
                name: "IX_LtiLogEntries_RegistrationId",
                table: "LtiLogEntries",
                column: "RegistrationId");

            migrationBuilder.CreateIndex(
                name: "IX_LtiMembers_MemberId",
                table: "LtiMembers",
                column: "MemberId");

            migrationBuilder.CreateIndex(
                name: "IX_LtiNonces_ExpiresAt",
                table: "LtiNonces",
                column: "ExpiresAt");

            migrationBuilder.CreateIndex(
                name: "IX_LtiRegistrations_Issuer_ClientId",
                table: "LtiRegistrations",
                columns: new[] { "Issuer", "ClientId" },
                unique: true);

            migrationBuilder.CreateIndex(
                name: "IX_LtiScores_MemberId",
                table: "LtiScores",
                column: "MemberId");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "LtiAssignmentOrigins");

            migrationBuilder.DropTable(
                name: "LtiDeployments");

            migrationBuilder.DropTable(
                name: "LtiKeys");

            migrationBuilder.DropTable(
                name: "LtiLaunches");

            migrationBuilder.DropTable(
                name: "LtiLogEntries");

            migrationBuilder.DropTable(
                name: "LtiMembers");

            migrationBuilder.DropTable(
                name: "LtiNonces");

            migrationBuilder.DropTable(
                name: "LtiScores");

            migrationBuilder.DropTable(
                name: "LtiLineItems");

            migrationBuilder.DropTable(
                name: "LtiCourses");

            migrationBuilder.DropTable(
                name: "LtiRegistrations");
        }
    }
}
