using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>
/// Decides which automatic backups go: the daily ones, and the safety copies that upgrades and restores leave in the data folder.
/// Files with other names are the operator's.
/// </summary>
internal sealed partial class BackupRetention(Settings settings, TimeProvider time)
{
    /// <summary>Deletes the backups that are older than <c>--backup-days</c>, among the safety copies and the given ones.</summary>
    /// <remarks>
    /// A daily backup ages only from the day before its successor. After a pause, as on a laptop, the last one before it is therefore
    /// kept for the whole period, in case the database was harmed meanwhile.
    /// </remarks>
    /// <param name="daily">Oldest first.</param>
    /// <returns>How many there were.</returns>
    public int DeleteExpired(List<BackupFile> daily)
    {
        var limit = time.GetUtcNow().AddDays(-settings.BackupDays);
        var superseded = daily.Zip(daily.Skip(1)).Where(pair => pair.Second.TakenAt - DailyBackups.Interval <= limit);
        return Delete(superseded.Select(pair => pair.First).Concat(ListSafetyCopies()).Where(backup => backup.TakenAt <= limit));
    }

    /// <summary>Deletes the oldest backups in the daily folder until they take no more space than is free beside them.</summary>
    /// <param name="daily">Oldest first.</param>
    /// <param name="free">The bytes that count as free on that folder's disk.</param>
    /// <returns>How many were deleted. The newest daily backup and the files of the newest safety copy never are.</returns>
    public int DeleteSurplus(List<BackupFile> daily, long free)
    {
        // In another folder they may be on another disk.
        var copies = ListSafetyCopies().FindAll(copy => copy.File.DirectoryName == daily.FirstOrDefault()?.File.DirectoryName);
        long used = daily.Concat(copies).Sum(backup => backup.File.Length);
        var dispensable = daily.SkipLast(1).Concat(copies.Where(copy => copy.TakenAt < copies[^1].TakenAt));
        List<BackupFile> surplus = [];
        foreach (var backup in dispensable.OrderBy(backup => backup.TakenAt))
        {
            if (used <= free) break;
            surplus.Add(backup);
            (used, free) = (used - backup.File.Length, free + backup.File.Length);
        }

        return Delete(surplus);
    }

    private static int Delete(IEnumerable<BackupFile> backups)
    {
        var files = backups.Select(backup => backup.File).ToList();
        foreach (var file in files) file.Delete();
        return files.Count;
    }

    /// <summary>Oldest first.</summary>
    private List<BackupFile> ListSafetyCopies()
    {
        if (!Directory.Exists(settings.BackupFolder)) return [];
        var copies =
            from file in new DirectoryInfo(settings.BackupFolder).EnumerateFiles()
            let name = SafetyCopyName().Match(file.Name)
            where name.Success
            select new BackupFile(file, ReadTime(name.Groups["time"].Value) ?? file.LastWriteTimeUtc);
        return [.. copies.OrderBy(copy => copy.TakenAt)];
    }

    /// <summary>A damaged database keeps the time of its last write, which may be long before it was set aside.</summary>
    private static DateTimeOffset? ReadTime(string text) =>
        DateTimeOffset.TryParseExact(text, "yyyyMMdd-HHmmss", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            ? at
            : null;

    [GeneratedRegex(
        """
        ^( before-\d{14}_\w+\.db
         | before-restore-(?<time>\d{8}-\d{6})(-\d+)?\.db
         | (?<time>\d{8}-\d{6})(-\d+)?\.damaged
         )(-wal|-shm|-journal|-wal\.orphaned)?\z
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SafetyCopyName();
}

/// <summary>Expires the safety copies on a server without daily backups. Elsewhere they go after a new backup.</summary>
internal sealed class SafetyCopyTimer(BackupRetention retention, TimerServices services)
    : RecurringWork("old-safety-copies", TimeSpan.FromMinutes(15), services)
{
    protected override Task TurnAsync(CancellationToken cancellationToken) =>
        Task.FromResult(retention.DeleteExpired(daily: []));
}
