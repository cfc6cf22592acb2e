namespace KafkaQuiz.Practice.Sleep;

/// <summary>
/// Files that are replaced whole: the new one is written beside the old one, as path.tmp, brought to the disk and renamed. Whoever stops in between, or cannot
/// write, leaves the older file as it was. Only their owner may read them.
/// </summary>
/// <remarks>
/// Windows cannot replace a file that a backup, a virus scanner or any other program has open. The new content then waits as path.new
/// until a later write. While that file exists it is the current one, so read with <see cref="OpenRead"/>.
/// </remarks>
public static class WholeFile
{
    private const int BufferSize = 1 << 16;
    private const string PendingEnding = ".new";
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int LockViolation = unchecked((int)0x80070021);
    private const int MaxTries = 200;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <param name="path">The file.</param>
    /// <param name="write">Writes all of it.</param>
    /// <exception cref="IOException">It cannot be written, or another writes it now.</exception>
    public static async Task WriteAsync(string path, Func<Stream, Task> write)
    {
        var temporary = path + ".tmp";
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, Share = FileShare.None, BufferSize = BufferSize };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        // Somebody else who saves there has it open: that fails here, with nothing to clean up.
        await using var file = new FileStream(temporary, options);
        try
        {
            await write(file);
            // On a thread of its own: a few saves that wait for the disk would otherwise block all of the pool's.
            await Task.Factory.StartNew(
                () => file.Flush(flushToDisk: true), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            await file.DisposeAsync();
            await ReplaceAsync(temporary, path, (from, to) => File.Move(from, to, overwrite: true));
        }
        catch
        {
            await file.DisposeAsync();
            File.Delete(temporary);
            throw;
        }
    }

    /// <summary>The file that holds what was last written to <paramref name="path"/>.</summary>
    public static string Locate(string path) => File.Exists(path + PendingEnding) ? path + PendingEnding : path;

    /// <summary>Opens what was last written, without keeping anybody from replacing it.</summary>
    public static FileStream OpenRead(string path)
    {
        try
        {
            return Open(Locate(path));
        }
        catch (FileNotFoundException)
        {
            // A write may just have given the pending file its name.
            return Open(path);
        }

        static FileStream Open(string file) => new(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
    }

    /// <summary>Deletes the file with its pending content. What another program has open on Windows is left.</summary>
    public static void Delete(string path)
    {
        try
        {
            if (File.Exists(path + PendingEnding)) File.Delete(path + PendingEnding);
            if (File.Exists(path)) File.Delete(path);
        }
        catch (IOException error) when (IsInUse(error))
        {
            // Its owner no longer needs it, and must not fail because of it.
        }
    }

    /// <summary>Whether Windows refused because another program has the file open. The file itself is intact.</summary>
    public static bool IsInUse(Exception error) => error is IOException { HResult: SharingViolation or LockViolation };

    /// <summary>Each step is one rename, after which the newest complete content is still the one that readers find.</summary>
    internal static async Task ReplaceAsync(string temporary, string path, Action<string, string> rename)
    {
        string pending = path + PendingEnding;
        for (int tries = 0; tries < MaxTries; tries++)
        {
            bool hasPending = File.Exists(pending) && !TryRename(pending, path);
            if (!hasPending && TryRename(temporary, path)) return;
            if (File.Exists(path) && TryRename(temporary, pending)) return;
            await Task.Delay(Pause);
        }

        throw new IOException($"{path} cannot be replaced: another program has it open, or access is denied.");

        bool TryRename(string from, string to)
        {
            try
            {
                rename(from, to);
                return true;
            }
            // Windows reports an open target as "access denied".
            catch (Exception error) when (IsInUse(error) || (error is UnauthorizedAccessException && File.Exists(to)))
            {
                return false;
            }
        }
    }
}
