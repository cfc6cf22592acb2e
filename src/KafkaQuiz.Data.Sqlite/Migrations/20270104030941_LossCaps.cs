using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20270104030941_LossCaps")]
    public partial class LossCaps : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "LossCap",
                table: "LabRegradings",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "LossCap",
                table: "LabEvaluations",
                type: "INTEGER",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LabRegradings\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_LabRegradings\" PRIMARY KEY,\n    \"At\" TEXT NOT NULL,\n    \"By\" TEXT NOT NULL,\n    \"Complete\" INTEGER NOT NULL,\n    \"EvaluationId\" TEXT NOT NULL,\n    \"LabHash\" TEXT NOT NULL,\n    \"MaxPoints\" INTEGER NOT NULL,\n    \"Points\" INTEGER NOT NULL,\n    \"RegradeId\" TEXT NULL,\n    \"Verdict\" TEXT NOT NULL,\n    \"Why\" TEXT NOT NULL,\n    CONSTRAINT \"FK_LabRegradings_LabEvaluations_EvaluationId\" FOREIGN KEY (\"EvaluationId\") REFERENCES \"LabEvaluations\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LabRegradings\" (\"Id\", \"At\", \"By\", \"Complete\", \"EvaluationId\", \"LabHash\", \"MaxPoints\", \"Points\", \"RegradeId\", \"Verdict\", \"Why\")\nSELECT \"Id\", \"At\", \"By\", \"Complete\", \"EvaluationId\", \"LabHash\", \"MaxPoints\", \"Points\", \"RegradeId\", \"Verdict\", \"Why\"\nFROM \"LabRegradings\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_LabEvaluations\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_LabEvaluations\" PRIMARY KEY,\n    \"Baseline\" TEXT NULL,\n    \"By\" INTEGER NOT NULL,\n    \"Complete\" INTEGER NOT NULL,\n    \"Evidence\" TEXT NOT NULL,\n    \"Graded\" INTEGER NOT NULL,\n    \"IsInterim\" INTEGER NOT NULL,\n    \"LabHash\" TEXT NOT NULL,\n    \"MaxPoints\" INTEGER NOT NULL,\n    \"MemoryBefore\" TEXT NOT NULL,\n    \"Points\" INTEGER NOT NULL,\n    \"SessionId\" TEXT NOT NULL,\n    \"TakenAt\" TEXT NOT NULL,\n    \"Verdict\" TEXT NOT NULL,\n    \"VerifiedBy\" INTEGER NOT NULL,\n    CONSTRAINT \"FK_LabEvaluations_LabSessions_SessionId\" FOREIGN KEY (\"SessionId\") REFERENCES \"LabSessions\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_LabEvaluations\" (\"Id\", \"Baseline\", \"By\", \"Complete\", \"Evidence\", \"Graded\", \"IsInterim\", \"LabHash\", \"MaxPoints\", \"MemoryBefore\", \"Points\", \"SessionId\", \"TakenAt\", \"Verdict\", \"VerifiedBy\")\nSELECT \"Id\", \"Baseline\", \"By\", \"Complete\", \"Evidence\", \"Graded\", \"IsInterim\", \"LabHash\", \"MaxPoints\", \"MemoryBefore\", \"Points\", \"SessionId\", \"TakenAt\", \"Verdict\", \"VerifiedBy\"\nFROM \"LabEvaluations\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

            migrationBuilder.Sql("DROP TABLE \"LabRegradings\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LabRegradings\" RENAME TO \"LabRegradings\";");

            migrationBuilder.Sql("DROP TABLE \"LabEvaluations\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_LabEvaluations\" RENAME TO \"LabEvaluations\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

            migrationBuilder.Sql("CREATE INDEX \"IX_LabRegradings_EvaluationId_At\" ON \"LabRegradings\" (\"EvaluationId\", \"At\");");

            migrationBuilder.Sql("CREATE INDEX \"IX_LabRegradings_Regraded\" ON \"LabRegradings\" (\"RegradeId\") WHERE \"RegradeId\" IS NOT NULL;");

            migrationBuilder.Sql("CREATE INDEX \"IX_LabEvaluations_SessionId_TakenAt\" ON \"LabEvaluations\" (\"SessionId\", \"TakenAt\");");
        }
    }
}
