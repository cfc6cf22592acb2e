using KafkaQuiz.Data;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>Databases for test sites. The migrations run once, on a template; copying it is much quicker than running them again.</summary>
internal static class MigratedDatabases
{
    private static readonly Lazy<Task<string>> Template = new(CreateTemplateAsync);
    private static readonly Lazy<byte[]> SqliteTemplate = new(() => Task.Run(CreateSqliteTemplateAsync).GetAwaiter().GetResult());

    /// <summary>Writes a new SQLite database with all tables.</summary>
    public static void CreateSqlite(string file) => File.WriteAllBytes(file, SqliteTemplate.Value);

    /// <summary>A new PostgreSQL database with all tables, as <c>KAFKAQUIZ_DATABASE</c> takes it.</summary>
    public static async Task<string> CreateAsync()
    {
        var server = await PostgreSqlServer.SharedAsync(CancellationToken.None);
        return await server.CopyDatabaseAsync(await Template.Value, CancellationToken.None);
    }

    private static async Task<byte[]> CreateSqliteTemplateAsync()
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-template-");
        string file = Path.Combine(folder.FullName, "kafkaquiz.db");
        Assert.True(await new SqliteEngine(file, folder.FullName).TryPrepareAsync(CancellationToken.None));
        byte[] template = await File.ReadAllBytesAsync(file, CancellationToken.None);
        folder.Delete(recursive: true);
        return template;
    }

    private static async Task<string> CreateTemplateAsync()
    {
        var server = await PostgreSqlServer.SharedAsync(CancellationToken.None);
        var address = await server.CreateDatabaseAsync(CancellationToken.None);
        // Without a pool no connection stays open, which would keep PostgreSQL from copying the database.
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(address + ";Pooling=false")!);
        var options = new DbContextOptionsBuilder<KafkaQuizDbContext>();
        engine.Use(options);
        await using var context = new KafkaQuizDbContext(options.Options);
        await engine.MigrateAsync(context, CancellationToken.None);
        return address;
    }
}
