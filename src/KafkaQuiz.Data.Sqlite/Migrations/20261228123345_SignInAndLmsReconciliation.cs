using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261228123345_SignInAndLmsReconciliation")]
    public partial class SignInAndLmsReconciliation : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<Guid>(
                name: "FrameSessionId",
                table: "UserSessions",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "ConfirmedWithoutSignIn",
                table: "Users",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "LmsResult",
                table: "LtiScores",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "PickedAt",
                table: "LtiLineItems",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "ResultsReadAt",
                table: "LtiLineItems",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "Browser",
                table: "LtiLaunches",
                type: "TEXT",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<string>(
                name: "Person",
                table: "LtiLaunches",
                type: "TEXT",
                nullable: false,
                defaultValue: "");

            migrationBuilder.AddColumn<bool>(
                name: "AwaitsLinkLaunch",
                table: "LtiCourses",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<DateTime>(
                name: "ColumnsReadAt",
                table: "LtiCourses",
                type: "TEXT",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("CREATE TABLE \"ef_temp_UserSessions\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_UserSessions\" PRIMARY KEY,\n    \"Browser\" TEXT NOT NULL,\n    \"ClaimsChanged\" INTEGER NOT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"EndedAt\" TEXT NULL,\n    \"LastSeenAt\" TEXT NOT NULL,\n    \"UserId\" TEXT NOT NULL,\n    CONSTRAINT \"FK_UserSessions_Users_UserId\" FOREIGN KEY (\"UserId\") REFERENCES \"Users\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_UserSessions\" (\"Id\", \"Browser\", \"ClaimsChanged\", \"CreatedAt\", \"EndedAt\", \"LastSeenAt\", \"UserId\")\nSELECT \"Id\", \"Browser\", \"ClaimsChanged\", \"CreatedAt\", \"EndedAt\", \"LastSeenAt\", \"UserId\"\nFROM \"UserSessions\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Users\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Users\" PRIMARY KEY,\n    \"AccessFailedCount\" INTEGER NOT NULL,\n    \"ConcurrencyStamp\" TEXT NULL,\n    \"ConsentVersion\" INTEGER NOT NULL,\n    \"ConsentedAt\" TEXT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DisplayName\" TEXT NOT NULL,\n    \"Email\" TEXT NULL,\n    \"EmailConfirmed\" INTEGER NOT NULL,\n    \"IsGuest\" INTEGER NOT NULL,\n    \"Language\" TEXT NOT NULL,\n    \"LockoutEnabled\" INTEGER NOT NULL,\n    \"LockoutEnd\" TEXT NULL,\n    \"NoClassMail\" INTEGER NOT NULL,\n    \"NormalizedEmail\" TEXT NULL,\n    \"NormalizedUserName\" TEXT NULL,\n    \"PasswordHash\" TEXT NULL,\n    \"PhoneNumber\" TEXT NULL,\n    \"PhoneNumberConfirmed\" INTEGER NOT NULL,\n    \"SecurityStamp\" TEXT NULL,\n    \"TwoFactorEnabled\" INTEGER NOT NULL,\n    \"UserName\" TEXT NULL\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Users\" (\"Id\", \"AccessFailedCount\", \"ConcurrencyStamp\", \"ConsentVersion\", \"ConsentedAt\", \"CreatedAt\", \"DisplayName\", \"Email\", \"EmailConfirmed\", \"IsGuest\", \"Language\", \"LockoutEnabled\", \"LockoutEnd\", \"NoClassMail\", \"NormalizedEmail\", \"NormalizedUserName\", \"PasswordHash\", \"PhoneNumber\", \"PhoneNumberConfirmed\", \"SecurityStamp\", \"TwoFactorEnabled\", \"UserName\")\nSELECT \"Id\", \"AccessFailedCount\", \"ConcurrencyStamp\", \"ConsentVersion\", \"ConsentedAt\", \"CreatedAt\", \"DisplayName\", \"Email\", \"EmailConfirmed\", \"IsGuest\", \"Language\", \"LockoutEnabled\", \"LockoutEnd\", \"NoClassMail\", \"NormalizedEmail\", \"NormalizedUserName\", \"PasswordHash\", \"PhoneNumber\", \"PhoneNumberConfirmed\", \"SecurityStamp\", \"TwoFactorEnabled\", \"UserName\"\nFROM \"Users\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LtiScores\" (\n    \"LineItemId\" TEXT NOT NULL,\n    \"MemberId\" TEXT NOT NULL,\n    \"Detail\" TEXT NOT NULL,\n    \"Failures\" INTEGER NOT NULL,\n    \"NextTryAt\" TEXT NULL,\n    \"Problem\" INTEGER NOT NULL,\n    \"SentAt\" TEXT NULL,\n    \"SentValue\" TEXT NOT NULL,\n    \"State\" INTEGER NOT NULL,\n    \"SubmittedAt\" TEXT NULL,\n    \"Timestamp\" TEXT NULL,\n    \"Value\" TEXT NOT NULL,\n    CONSTRAINT \"PK_LtiScores\" PRIMARY KEY (\"LineItemId\", \"MemberId\"),\n    CONSTRAINT \"FK_LtiScores_ClassMembers_MemberId\" FOREIGN KEY (\"MemberId\") REFERENCES \"ClassMembers\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_LtiScores_LtiLineItems_LineItemId\" FOREIGN KEY (\"LineItemId\") REFERENCES \"LtiLineItems\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LtiScores\" (\"LineItemId\", \"MemberId\", \"Detail\", \"Failures\", \"NextTryAt\", \"Problem\", \"SentAt\", \"SentValue\", \"State\", \"SubmittedAt\", \"Timestamp\", \"Value\")\nSELECT \"LineItemId\", \"MemberId\", \"Detail\", \"Failures\", \"NextTryAt\", \"Problem\", \"SentAt\", \"SentValue\", \"State\", \"SubmittedAt\", \"Timestamp\", \"Value\"\nFROM \"LtiScores\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LtiLineItems\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_LtiLineItems\" PRIMARY KEY,\n    \"AssignmentId\" TEXT NULL,\n    \"CourseId\" TEXT NOT NULL,\n    \"ResourceLinkId\" TEXT NOT NULL,\n    \"ScoreMaximum\" INTEGER NOT NULL,\n    \"Url\" TEXT NOT NULL,\n    CONSTRAINT \"FK_LtiLineItems_Assignments_AssignmentId\" FOREIGN KEY (\"AssignmentId\") REFERENCES \"Assignments\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_LtiLineItems_LtiCourses_CourseId\" FOREIGN KEY (\"CourseId\") REFERENCES \"LtiCourses\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LtiLineItems\" (\"Id\", \"AssignmentId\", \"CourseId\", \"ResourceLinkId\", \"ScoreMaximum\", \"Url\")\nSELECT \"Id\", \"AssignmentId\", \"CourseId\", \"ResourceLinkId\", \"ScoreMaximum\", \"Url\"\nFROM \"LtiLineItems\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LtiLaunches\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_LtiLaunches\" PRIMARY KEY,\n    \"ExpiresAt\" TEXT NOT NULL,\n    \"ProtectedData\" TEXT NOT NULL\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LtiLaunches\" (\"Id\", \"ExpiresAt\", \"ProtectedData\")\nSELECT \"Id\", \"ExpiresAt\", \"ProtectedData\"\nFROM \"LtiLaunches\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LtiCourses\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_LtiCourses\" PRIMARY KEY,\n    \"ClassId\" TEXT NOT NULL,\n    \"ContextId\" TEXT NOT NULL,\n    \"CreatedAt\" TEXT NOT NULL,\n    \"DeploymentId\" TEXT NOT NULL,\n    \"GradeFailures\" INTEGER NOT NULL,\n    \"GradeProblem\" TEXT NOT NULL,\n    \"GradeScopes\" TEXT NOT NULL,\n    \"GradesDueAt\" TEXT NULL,\n    \"GradesLeasedUntil\" TEXT NULL,\n    \"LineItemsUrl\" TEXT NULL,\n    \"MembershipsUrl\" TEXT NULL,\n    \"RegistrationId\" TEXT NOT NULL,\n    \"RosterDueAt\" TEXT NULL,\n    \"RosterProblem\" TEXT NOT NULL,\n    \"RosterSyncedAt\" TEXT NULL,\n    \"SyncsRoster\" INTEGER NOT NULL,\n    \"Title\" TEXT NOT NULL,\n    CONSTRAINT \"FK_LtiCourses_Classes_ClassId\" FOREIGN KEY (\"ClassId\") REFERENCES \"Classes\" (\"Id\") ON DELETE CASCADE,\n    CONSTRAINT \"FK_LtiCourses_LtiRegistrations_RegistrationId\" FOREIGN KEY (\"RegistrationId\") REFERENCES \"LtiRegistrations\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LtiCourses\" (\"Id\", \"ClassId\", \"ContextId\", \"CreatedAt\", \"DeploymentId\", \"GradeFailures\", \"GradeProblem\", \"GradeScopes\", \"GradesDueAt\", \"GradesLeasedUntil\", \"LineItemsUrl\", \"MembershipsUrl\", \"RegistrationId\", \"RosterDueAt\", \"RosterProblem\", \"RosterSyncedAt\", \"SyncsRoster\", \"Title\")\nSELECT \"Id\", \"ClassId\", \"ContextId\", \"CreatedAt\", \"DeploymentId\", \"GradeFailures\", \"GradeProblem\", \"GradeScopes\", \"GradesDueAt\", \"GradesLeasedUntil\", \"LineItemsUrl\", \"MembershipsUrl\", \"RegistrationId\", \"RosterDueAt\", \"RosterProblem\", \"RosterSyncedAt\", \"SyncsRoster\", \"Title\"\nFROM \"LtiCourses\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

            migrationBuilder.Sql("DROP TABLE \"UserSessions\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_UserSessions\" RENAME TO \"UserSessions\";");

            migrationBuilder.Sql("DROP TABLE \"Users\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Users\" RENAME TO \"Users\";");

            migrationBuilder.Sql("DROP TABLE \"LtiScores\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LtiScores\" RENAME TO \"LtiScores\";");

            migrationBuilder.Sql("DROP TABLE \"LtiLineItems\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LtiLineItems\" RENAME TO \"LtiLineItems\";");

            migrationBuilder.Sql("DROP TABLE \"LtiLaunches\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LtiLaunches\" RENAME TO \"LtiLaunches\";");

            migrationBuilder.Sql("DROP TABLE \"LtiCourses\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LtiCourses\" RENAME TO \"LtiCourses\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

            migrationBuilder.Sql("CREATE INDEX \"IX_UserSessions_UserId\" ON \"UserSessions\" (\"UserId\");");

            migrationBuilder.Sql("CREATE INDEX \"EmailIndex\" ON \"Users\" (\"NormalizedEmail\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_Users_IsGuest_CreatedAt\" ON \"Users\" (\"IsGuest\", \"CreatedAt\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"UserNameIndex\" ON \"Users\" (\"NormalizedUserName\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_LtiScores_MemberId\" ON \"LtiScores\" (\"MemberId\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_LtiLineItems_AssignmentId\" ON \"LtiLineItems\" (\"AssignmentId\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_LtiLineItems_CourseId_AssignmentId\" ON \"LtiLineItems\" (\"CourseId\", \"AssignmentId\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_LtiLineItems_Total\" ON \"LtiLineItems\" (\"CourseId\") WHERE \"AssignmentId\" IS NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_LtiLaunches_ExpiresAt\" ON \"LtiLaunches\" (\"ExpiresAt\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_LtiCourses_ClassId\" ON \"LtiCourses\" (\"ClassId\");");

            migrationBuilder.Sql("CREATE UNIQUE INDEX \"IX_LtiCourses_RegistrationId_DeploymentId_ContextId\" ON \"LtiCourses\" (\"RegistrationId\", \"DeploymentId\", \"ContextId\");");
        }
    }
}
