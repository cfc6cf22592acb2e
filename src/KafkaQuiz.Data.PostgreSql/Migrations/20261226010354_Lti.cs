using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Npgsql.EntityFrameworkCore.PostgreSQL.Metadata;

#nullable disable

namespace KafkaQuiz.Data.PostgreSql.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261226010354_Lti")]
    public partial class Lti : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "LtiAssignmentOrigins",
                columns: table => new
                {
                    AssignmentId = table.Column<Guid>(type: "uuid", nullable: false),
                    OriginalId = table.Column<Guid>(type: "uuid", nullable: false)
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
                    Id = table.Column<string>(type: "text", nullable: false),
                    Modulus = table.Column<string>(type: "text", nullable: false),
                    Exponent = table.Column<string>(type: "text", nullable: false),
                    ProtectedSecret = table.Column<string>(type: "text", nullable: true),
                    Number = table.Column<int>(type: "integer", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    RetiredAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiKeys", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiLaunches",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    ProtectedData = table.Column<string>(type: "text", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiLaunches", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiNonces",
                columns: table => new
                {
                    Value = table.Column<string>(type: "text", nullable: false),
                    ExpiresAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiNonces", x => x.Value);
                });

            migrationBuilder.CreateTable(
                name: "LtiRegistrations",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    Name = table.Column<string>(type: "text", maxLength: 60, nullable: false),
                    Issuer = table.Column<string>(type: "text", nullable: false),
                    ClientId = table.Column<string>(type: "text", nullable: false),
                    AuthorizationUrl = table.Column<string>(type: "text", nullable: false),
                    TokenUrl = table.Column<string>(type: "text", nullable: false),
                    AuthorizationServer = table.Column<string>(type: "text", nullable: false),
                    KeysUrl = table.Column<string>(type: "text", nullable: false),
                    SiteOrigins = table.Column<string>(type: "text", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    DisabledAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_LtiRegistrations", x => x.Id);
                });

            migrationBuilder.CreateTable(
                name: "LtiCourses",
                columns: table => new
                {
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    RegistrationId = table.Column<Guid>(type: "uuid", nullable: false),
                    DeploymentId = table.Column<string>(type: "text", nullable: false),
                    ContextId = table.Column<string>(type: "text", nullable: false),
                    ClassId = table.Column<Guid>(type: "uuid", nullable: false),
                    Title = table.Column<string>(type: "text", nullable: false),
                    CreatedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    MembershipsUrl = table.Column<string>(type: "text", nullable: true),
                    LineItemsUrl = table.Column<string>(type: "text", nullable: true),
                    GradeScopes = table.Column<string>(type: "text", nullable: false),
                    SyncsRoster = table.Column<bool>(type: "boolean", nullable: false),
                    RosterSyncedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    RosterDueAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    RosterProblem = table.Column<string>(type: "text", nullable: false),
                    GradesDueAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    GradesLeasedUntil = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    GradeFailures = table.Column<int>(type: "integer", nullable: false),
                    GradeProblem = table.Column<string>(type: "text", nullable: false)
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
                    RegistrationId = table.Column<Guid>(type: "uuid", nullable: false),
                    DeploymentId = table.Column<string>(type: "text", nullable: false)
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
                    Id = table.Column<long>(type: "bigint", nullable: false)
                        .Annotation("Npgsql:ValueGenerationStrategy", NpgsqlValueGenerationStrategy.IdentityByDefaultColumn),
                    At = table.Column<DateTime>(type: "timestamp with time zone", nullable: false),
                    RegistrationId = table.Column<Guid>(type: "uuid", nullable: true),
                    Activity = table.Column<int>(type: "integer", nullable: false),
                    Code = table.Column<string>(type: "text", nullable: false),
                    MessageKo = table.Column<string>(type: "text", nullable: false),
                    MessageEn = table.Column<string>(type: "text", nullable: false),
                    Detail = table.Column<string>(type: "text", nullable: false)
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
                    Id = table.Column<Guid>(type: "uuid", nullable: false),
                    CourseId = table.Column<Guid>(type: "uuid", nullable: false),
                    AssignmentId = table.Column<Guid>(type: "uuid", nullable: true),
                    Url = table.Column<string>(type: "text", nullable: false),
                    ScoreMaximum = table.Column<int>(type: "integer", nullable: false),
                    ResourceLinkId = table.Column<string>(type: "text", nullable: false)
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
                    CourseId = table.Column<Guid>(type: "uuid", nullable: false),
                    Subject = table.Column<string>(type: "text", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: false),
                    IsLearner = table.Column<bool>(type: "boolean", nullable: false),
                    DroppedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true)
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
                    LineItemId = table.Column<Guid>(type: "uuid", nullable: false),
                    MemberId = table.Column<Guid>(type: "uuid", nullable: false),
                    State = table.Column<int>(type: "integer", nullable: false),
                    Value = table.Column<string>(type: "text", nullable: false),
                    SentValue = table.Column<string>(type: "text", nullable: false),
                    Timestamp = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    SubmittedAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    SentAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    Failures = table.Column<int>(type: "integer", nullable: false),
                    NextTryAt = table.Column<DateTime>(type: "timestamp with time zone", nullable: true),
                    Problem = table.Column<int>(type: "integer", nullable: false),
                    Detail = table.Column<string>(type: "text", nullable: false)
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
