using System.Data.Common;
using System.Globalization;
using KafkaQuiz.Data.Sqlite;

namespace KafkaQuiz.Operations;

/// <summary>What to do about a damaged SQLite database: the newest intact backup, and the command that restores it.</summary>
internal static class RestoreAdvice
{
    /// <returns>One line in Korean and English, which ends with the command.</returns>
    public static string Describe(string database, string? dailyBackupFolder)
    {
        database = Path.GetFullPath(database);
        string data = Path.GetDirectoryName(database)!;
        List<string> folders = [Path.Combine(data, "backups"), data];
        if (!string.IsNullOrEmpty(dailyBackupFolder)) folders.Insert(0, Path.GetFullPath(dailyBackupFolder));
        var newest = folders.Distinct().SelectMany(ListFiles)
            .Where(file => file.FullName != database && !file.Name.StartsWith("restoring-", StringComparison.Ordinal))
            .OrderByDescending(file => file.LastWriteTimeUtc)
            .ThenByDescending(file => file.Name, StringComparer.Ordinal)
            .FirstOrDefault(IsIntact);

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
