using System.Globalization;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.Workbench.Saving;

namespace KafkaQuiz.Web.Platform.Operations;

internal sealed record BackupFile(FileInfo File, DateTimeOffset TakenAt);

/// <summary>The backups in <c>--backup-folder</c>. A file gets its name only once it is verified, so the folder is the only record.</summary>
internal sealed class DailyBackups(
    IDatabaseEngine engine, Settings settings, BackupRetention retention, TimeProvider time, ILogger<DailyBackups> log)
{
    public static readonly TimeSpan Interval = TimeSpan.FromDays(1);

    private const string NameFormat = "'kafkaquiz-daily-'yyyyMMdd-HHmmss'.db'";

    private const string UnfinishedFiles = "kafkaquiz-daily-*.db.partial*";

    /// <summary>The folder may share its disk with the database, which must still be able to save answers.</summary>
    private const long ReservedBytes = 100L << 20;

    /// <summary>A backup that is running, on this node or another, writes its file more often than this.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromMinutes(10);

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    /// <summary>Whether the backup that is due was begun by a process that ended before it was done.</summary>
    public bool WasInterrupted =>
        IsDue && ListUnfinished().Max(file => (DateTimeOffset?)file.LastWriteTimeUtc) is { } written
        && (written < _startedAt || written < time.GetUtcNow() - MaxSilence);

    /// <summary>A backup that was taken while the clock ran far ahead must not hold up the following ones.</summary>
    public bool IsDue => !List().Exists(backup => (time.GetUtcNow() - backup.TakenAt).Duration() < Interval);

    /// <summary>Oldest first. Other files in the folder are never listed or deleted.</summary>
    public List<BackupFile> List()
    {
        if (!Directory.Exists(settings.DailyBackupFolder)) return [];
        var backups = new List<BackupFile>();
        var options = new EnumerationOptions { IgnoreInaccessible = true };
        foreach (var file in new DirectoryInfo(settings.DailyBackupFolder).EnumerateFiles("*.db", options))
        {
            if (DateTimeOffset.TryParseExact(file.Name, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at))
                backups.Add(new BackupFile(file, at));
        }

        return [.. backups.OrderBy(backup => backup.TakenAt)];
    }

    /// <summary>Backups expire only after a new one has succeeded.</summary>
    /// <exception cref="InvalidDataException">The backup was taken, but holds damaged practice clusters.</exception>
    public async Task TakeAsync(CancellationToken cancellationToken)
    {
        var folder = OwnerOnly.CreateFolder(settings.DailyBackupFolder!);
        if (WasInterrupted) log.LogWarning("The last daily backup was interrupted, and is taken again");
        foreach (var abandoned in ListUnfinished()) abandoned.Delete();
        EnsureRoom(folder.FullName);

        var now = time.GetUtcNow();
        string file = Path.Combine(folder.FullName, now.ToString(NameFormat, CultureInfo.InvariantCulture));
        await ServerBackup.SaveAsync(engine, file, settings.Data, cancellationToken);
        int deleted = retention.DeleteExpired(List());
        if (DiskSpace.Read(folder.FullName) is { } disk) deleted += retention.DeleteSurplus(List(), disk.Free);
        if (await PracticeCheck.FindDamagedAsync(file, SavedFileCheck.ReadAsync, cancellationToken) is { Count: > 0 } damaged)
        {
            throw new InvalidDataException(
                $"{file} was created and its database is intact, "
                + $"but files of practice clusters are damaged: {damaged.Count}, such as {damaged[0]}.");
        }

        log.LogInformation("The daily backup {File} was created and verified; {Count} old ones were deleted", file, deleted);
    }

    private FileInfo[] ListUnfinished() => Directory.Exists(settings.DailyBackupFolder)
        ? new DirectoryInfo(settings.DailyBackupFolder).GetFiles(UnfinishedFiles, new EnumerationOptions { IgnoreInaccessible = true })
        : [];

    private void EnsureRoom(string folder)
    {
        long previous = List().LastOrDefault()?.File.Length ?? 0;
        // A backup of PostgreSQL is first written to a working copy beside it.
        long expected = ServerDatabase.FileOf(engine) is { } database ? Math.Max(previous, new FileInfo(database).Length) : 2 * previous;
        long needed = expected + ReservedBytes;
        // Otherwise old backups on a disk that has filled up would prevent every new one.
        if (DiskSpace.Read(folder) is { } disk && disk.Free < needed) MakeRoom(disk.Free, needed);
        if (DiskSpace.Read(folder) is { Free: var free } && free < needed)
            throw new IOException($"{folder}: {needed >> 20} MiB are needed, but only {free >> 20} MiB are free.");
    }

    /// <summary>Deletes the oldest daily backups if that makes enough room. The newest stays.</summary>
    private void MakeRoom(long free, long needed)
    {
        var older = List().SkipLast(1).Select(backup => backup.File).ToList();
        if (free + older.Sum(file => file.Length) < needed) return;
        foreach (var file in older)
        {
            if (free >= needed) return;
            free += file.Length;
            file.Delete();
        }
    }
}

/// <summary>
/// Takes a backup whenever the newest is a day old. A failed one is tried again after an hour, and an interrupted one at once. That
/// happens only once an hour, because the backup itself may be what ends the process.
/// </summary>
internal sealed class DailyBackupTimer(DailyBackups backups, TimerServices services)
    : RecurringWork("daily-backup", TimeSpan.FromMinutes(1), services)
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromHours(1);

    protected override async Task<bool> IsDueAsync(CancellationToken cancellationToken)
    {
        if (!backups.IsDue) return false;
        return await TakeDutyAsync(Name, RetryAfter, cancellationToken)
            || (backups.WasInterrupted && await TakeDutyAsync($"{Name}-retry", RetryAfter, cancellationToken));
    }

    protected override Task TurnAsync(CancellationToken cancellationToken) => backups.TakeAsync(cancellationToken);
}
