using System;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace KafkaQuiz.Data.Sqlite.Migrations
{
    /// <inheritdoc />
    [DbContext(typeof(KafkaQuizDbContext))]
    [Migration("20261228123634_BankClassGrants")]
    public partial class BankClassGrants : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "AllowsRewording",
                table: "Regrades",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "BankClassGrants",
                columns: table => new
                {
                    BankKey = table.Column<string>(type: "TEXT", nullable: false),
                    ClassId = table.Column<Guid>(type: "TEXT", nullable: false),
                    Access = table.Column<int>(type: "INTEGER", nullable: false),
                    Questions = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_BankClassGrants", x => new { x.BankKey, x.ClassId });
                    table.ForeignKey(
                        name: "FK_BankClassGrants_Classes_ClassId",
                        column: x => x.ClassId,
                        principalTable: "Classes",
                        principalColumn: "Id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "FK_BankClassGrants_QuestionBanks_BankKey",
                        column: x => x.BankKey,
                        principalTable: "QuestionBanks",
                        principalColumn: "Key",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "IX_BankClassGrants_ClassId",
                table: "BankClassGrants",
                column: "ClassId");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("DROP TABLE \"BankClassGrants\";");

            migrationBuilder.Sql("CREATE TABLE \"ef_temp_Regrades\" (\n    \"Id\" TEXT NOT NULL CONSTRAINT \"PK_Regrades\" PRIMARY KEY,\n    \"Accepted\" TEXT NOT NULL,\n    \"At\" TEXT NOT NULL,\n    \"By\" TEXT NULL,\n    \"ByName\" TEXT NOT NULL,\n    \"Canonical\" TEXT NOT NULL,\n    \"ClassId\" TEXT NULL,\n    \"ContentHash\" TEXT NOT NULL,\n    \"FinishedAt\" TEXT NULL,\n    \"Kind\" INTEGER NOT NULL,\n    \"Mode\" INTEGER NOT NULL,\n    \"NeverLower\" INTEGER NOT NULL,\n    \"Subject\" TEXT NOT NULL,\n    \"Total\" INTEGER NOT NULL,\n    \"TouchedAt\" TEXT NOT NULL,\n    \"UndoneAt\" TEXT NULL,\n    \"UndoneBy\" TEXT NULL,\n    \"Unlike\" INTEGER NOT NULL,\n    \"Why\" TEXT NOT NULL,\n    CONSTRAINT \"FK_Regrades_Classes_ClassId\" FOREIGN KEY (\"ClassId\") REFERENCES \"Classes\" (\"Id\") ON DELETE CASCADE\n);");

            migrationBuilder.Sql("INSERT INTO \"ef_temp_Regrades\" (\"Id\", \"Accepted\", \"At\", \"By\", \"ByName\", \"Canonical\", \"ClassId\", \"ContentHash\", \"FinishedAt\", \"Kind\", \"Mode\", \"NeverLower\", \"Subject\", \"Total\", \"TouchedAt\", \"UndoneAt\", \"UndoneBy\", \"Unlike\", \"Why\")\nSELECT \"Id\", \"Accepted\", \"At\", \"By\", \"ByName\", \"Canonical\", \"ClassId\", \"ContentHash\", \"FinishedAt\", \"Kind\", \"Mode\", \"NeverLower\", \"Subject\", \"Total\", \"TouchedAt\", \"UndoneAt\", \"UndoneBy\", \"Unlike\", \"Why\"\nFROM \"Regrades\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 0;", suppressTransaction: true);

            migrationBuilder.Sql("DROP TABLE \"Regrades\";");

            migrationBuilder.Sql("ALTER TABLE \"ef_temp_Regrades\" RENAME TO \"Regrades\";");

            migrationBuilder.Sql("PRAGMA foreign_keys = 1;", suppressTransaction: true);

            migrationBuilder.Sql("CREATE INDEX \"IX_Regrades_ClassId\" ON \"Regrades\" (\"ClassId\");");
        }
    }
}
