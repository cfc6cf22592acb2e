using System.Data.Common;
using System.Globalization;
using KafkaQuiz.Data.Sqlite;

namespace KafkaQuiz.Operations;

/// <summary>What to do about a damaged or emptied database: the newest intact backup, and the command that restores it.</summary>
internal static class RestoreAdvice
{
    /// <returns>One line in Korean and English, which ends with the command.</returns>
    public static string Describe(string database, string? dailyBackupFolder)
    {
        database = Path.GetFullPath(database);
        string data = Path.GetDirectoryName(database)!;
        List<string> folders = [Path.Combine(data, "backups"), data];
        if (!string.IsNullOrEmpty(dailyBackupFolder)) folders.Insert(0, Path.GetFullPath(dailyBackupFolder));
        var newest = FindNewestIntact(folders, database);

        string searched = string.Join(", ", folders.Distinct());
        string? time = newest?.LastWriteTimeUtc.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
        var (ko, en) = newest is null
            ? ($"온전한 백업을 찾지 못했습니다({searched}). 따로 보관한 백업을 FILE 자리에 적으세요.",
                $"There is no intact backup in {searched}. If you have one elsewhere, name it as FILE.")
            : ($"가장 최근의 온전한 백업은 {time}에 만든 것입니다.", $"The newest intact backup is of {time}.");
        string arguments = $"restore {Quote(newest?.FullName ?? "FILE")} --data {Quote(data)}";
        return $"{database}: 데이터베이스 파일이 아니거나 손상되었습니다. {ko} 서버를 멈춘 뒤 서버와 같은 계정으로 맨 끝의 명령을 실행하세요. / "
            + $"not a database, or corrupt. {en} With the server stopped, and as its user, run: {FormatCommand(arguments)}";
    }

    /// <summary>The same for a database that is missing or empty, although there is a backup.</summary>
    public static string DescribeEmptied(string place, FileInfo backup, string? data)
    {
        string time = backup.LastWriteTimeUtc.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
        string arguments = $"restore {Quote(backup.FullName)}" + (data is null ? "" : $" --data {Quote(Path.GetFullPath(data))}");
        return $"{place}: 데이터베이스가 없거나 비어 있는데 {time}에 만든 백업이 있어 시작하지 않았습니다. "
            + $"빈 사이트로 새로 시작하려면 {backup.DirectoryName}의 백업을 다른 곳으로 옮기세요. 복원하려면 맨 끝의 명령을 실행하세요. / "
            + $"the database is missing or empty, but there is a backup of {time}, so the server did not start. "
            + $"To start with an empty site, move the backups out of {backup.DirectoryName}. To restore, run: {FormatCommand(arguments)}";
    }

    /// <param name="folders">Where to look.</param>
    /// <param name="database">The database's own file, which may be in one of them.</param>
    /// <remarks>
    /// A restore also saves an emptied database before it replaces it. That copy is the newest, and would give an empty site.
    /// </remarks>
    public static FileInfo? FindNewestIntact(IEnumerable<string> folders, string? database)
    {
        var intact = folders.Distinct().SelectMany(ListFiles)
            .Where(file => file.FullName != database && !file.Name.StartsWith("restoring-", StringComparison.Ordinal))
            .OrderByDescending(file => file.LastWriteTimeUtc)
            .ThenByDescending(file => file.Name, StringComparer.Ordinal)
            .Where(IsIntact);
        return intact.FirstOrDefault(HasAccounts)
            ?? intact.FirstOrDefault(file => !file.Name.StartsWith("before-restore-", StringComparison.Ordinal));
    }

    private static bool HasAccounts(FileInfo file) => SqliteBackup.CountRows(file.FullName).Any(table => table is ("Users", > 0));

    private static string FormatCommand(string arguments)
    {
        // "docker compose exec" needs a running container, and this one cannot start.
        if (Environment.GetEnvironmentVariable("DOTNET_RUNNING_IN_CONTAINER") == "true" && AppContext.BaseDirectory == "/app/")
        {
            return $"docker compose run --rm kafkaquiz {arguments}"
                + $"  # Compose 없이 / without Compose: docker run --rm --volumes-from kafkaquiz kafkaquiz {arguments}";
        }

        // Neither an archive's program nor a service's is on the PATH.
        string program = Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "kafkaquiz"
            ? Quote(Environment.ProcessPath!)
            : "./kafkaquiz";
        return $"{program} {arguments}";
    }

    private static string Quote(string path)
    {
        if (path.All(letter => char.IsLetterOrDigit(letter) || letter is ':' or '.' or '-' or '_' || letter == Path.DirectorySeparatorChar))
            return path;
        return OperatingSystem.IsWindows() ? $"\"{path}\"" : $"'{path.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    private static FileInfo[] ListFiles(string folder)
    {
        try
        {
            return new DirectoryInfo(folder).GetFiles("*.db");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static bool IsIntact(FileInfo file)
    {
        try
        {
            SqliteBackup.Check(file.FullName);
            return SqliteBackup.HasTables(file.FullName);
        }
        catch (Exception error) when (error is InvalidDataException or DbException)
        {
            return false;
        }
    }
}
