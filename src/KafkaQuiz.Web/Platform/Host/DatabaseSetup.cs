using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Platform.Host.Keys;
using KafkaQuiz.Web.Platform.Host.Repeats;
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
        builder.Services.AddSingletonFrom((IDatabaseEngine engine) => engine.CreateWriter());
        builder.Services.AddSingletonFrom((IDatabaseEngine engine) => engine.CreateReader());
        builder.Services.AddScoped<ContextReader>().AddScoped<TakenOnce>().AddSingleton<PrepareDatabase>();
        builder.Services.AddDataProtection().SetApplicationName("KafkaQuiz").PersistKeysToDatabase();
        builder.Services.ReadNewKeysAtOnce();
    }

    public static Task MigrateDatabaseAsync(this WebApplication app) =>
        app.Services.GetRequiredService<PrepareDatabase>().HandleAsync(app.Lifetime.ApplicationStopping);
}
