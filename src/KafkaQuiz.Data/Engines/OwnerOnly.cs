namespace KafkaQuiz.Data.Engines;

/// <summary>
/// Creates files and folders that only their owner can read. Existing ones keep their permissions, and on Windows new ones inherit those
/// of their folder.
/// </summary>
public static class OwnerOnly
{
    private const UnixFileMode ReadAndWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static DirectoryInfo CreateFolder(string path) => OperatingSystem.IsWindows()
        ? Directory.CreateDirectory(path)
        : Directory.CreateDirectory(path, ReadAndWrite | UnixFileMode.UserExecute);

    public static FileStream OpenWrite(string path, FileMode mode)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = ReadAndWrite;
        return new FileStream(path, options);
    }

    /// <summary>SQLite takes an empty file for a new database, and gives its log files the same permissions.</summary>
    public static void CreateIfMissing(string file)
    {
        // Closing a handle of an open database would release the locks that SQLite holds on it.
        if (!File.Exists(file)) OpenWrite(file, FileMode.OpenOrCreate).Dispose();
    }
}
