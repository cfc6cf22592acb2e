using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>Refuses a database that was moved or emptied, and migrates any other.</summary>
internal sealed class PrepareDatabase(IDatabaseEngine engine, Scoped<KafkaQuizDbContext> contexts, Settings settings)
{
    public async Task HandleAsync(CancellationToken cancellationToken)
    {
        OwnerOnly.CreateFolder(settings.Data);
        MovedDatabase.ThrowIfMoved(engine);
        EmptiedDatabase.ThrowIfFileEmptied(engine, settings.BackupFolder, settings.DailyBackupFolder);
        if (await engine.TryPrepareAsync(cancellationToken)) return;
        await contexts.RunAsync(async database =>
        {
            await EmptiedDatabase.ThrowIfServerEmptiedAsync(engine, database, settings.DailyBackupFolder, cancellationToken);
            await engine.MigrateAsync(database, cancellationToken);
        });
    }
}
