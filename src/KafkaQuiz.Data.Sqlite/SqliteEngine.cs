using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>The database in one file: the default, for one machine.</summary>
/// <param name="file">Created where it is missing; its folder must exist.</param>
/// <param name="backupFolder">Where a copy goes before the tables change.</param>
public sealed class SqliteEngine(string file, string backupFolder) : IDatabaseEngine
{
    public string Place => file;

    public bool HasSingleWriter => true;

    /// <summary>How long a write waits for another writer before it fails as busy: five seconds by default.</summary>
    public TimeSpan MaxWait { get; init; } = DurableConnection.LongestWait;

    public DbContextOptionsBuilder Use(DbContextOptionsBuilder options) => SqliteOptions.Use(options, file, MaxWait);

    public IDurableWriter CreateWriter() => new GroupCommit(file, MaxWait);

    public void ReleaseFiles() => SqliteOptions.CloseIdle(file);

    public IDatabaseReader CreateReader() => SqliteOptions.CreateReader(file);

    public Task<bool> TryPrepareAsync(CancellationToken cancellationToken) => SqliteMigration.TryQuicklyAsync(file, cancellationToken);

    public Task MigrateAsync(KafkaQuizDbContext database, CancellationToken cancellationToken) =>
        SqliteMigration.RunAsync(database, backupFolder, cancellationToken);

    public StorageFault? FaultOf(Exception? fault) => SqliteFaults.Of(fault);

    public bool IsDuplicate(Exception fault) => SqliteFaults.IsDuplicate(fault);

    public string? Explain(Exception fault) => fault switch
    {
        Engines.UnknownSchemaException or UnsoundSqliteException or NotDurableException => fault.Message,
        SqliteException { SqliteErrorCode: raw.SQLITE_NOTADB or raw.SQLITE_CORRUPT } =>
            $"{file}: 데이터베이스 파일이 아니거나 손상되었습니다. 백업으로 되돌리세요(kafkaquiz restore). / "
            + "not a database, or corrupt. Restore a backup (kafkaquiz restore).",
        _ => null,
    };
}
