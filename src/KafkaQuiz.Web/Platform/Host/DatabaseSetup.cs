using KafkaQuiz.Data;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Platform.Host.Keys;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>The database, brought to the model's state before the first request.</summary>
internal static class DatabaseSetup
{
    // EF Core logs these at length and throws them too: whoever catches one knows whether it is worth a line.
    private static readonly EventId[] Thrown =
        [RelationalEventId.CommandError, CoreEventId.SaveChangesFailed, CoreEventId.OptimisticConcurrencyException, CoreEventId.QueryIterationFailed];

    public static void AddDatabase(this WebApplicationBuilder builder, Settings settings)
    {
        builder.Services.AddSingleton<DataFolderLock>();
        builder.Services.AddSingleton(_ => ServerDatabase.Open(settings.Database, settings.Data));
        builder.Services.AddDbContextPool<KafkaQuizDbContext>(
            (services, options) => services.GetRequiredService<IDatabaseEngine>().Use(options).ConfigureWarnings(events => events.Ignore(Thrown)));
        builder.Services.AddSingleton(services => services.GetRequiredService<IDatabaseEngine>().CreateWriter());
        builder.Services.AddSingleton(services => services.GetRequiredService<IDatabaseEngine>().CreateReader());
        builder.Services.AddScoped<ContextReader>();
        builder.Services.AddDataProtection().SetApplicationName("KafkaQuiz").PersistKeysToDatabase();
        builder.Services.ReadNewKeysAtOnce();
    }

    public static async Task MigrateDatabaseAsync(this WebApplication app)
    {
        var settings = app.Services.GetRequiredService<Settings>();
        OwnerOnly.CreateFolder(settings.Data);
        var engine = app.Services.GetRequiredService<IDatabaseEngine>();
        MovedDatabase.ThrowIfMoved(engine);
        EmptiedDatabase.ThrowIfFileEmptied(engine, settings.BackupFolder, settings.DailyBackupFolder);
        if (await engine.TryPrepareAsync(app.Lifetime.ApplicationStopping)) return;
        using var scope = app.Services.CreateScope();
        var database = scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>();
        await EmptiedDatabase.ThrowIfServerEmptiedAsync(engine, database, settings.DailyBackupFolder, app.Lifetime.ApplicationStopping);
        await engine.MigrateAsync(database, app.Lifetime.ApplicationStopping);
    }
}
