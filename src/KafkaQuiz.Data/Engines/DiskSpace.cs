namespace KafkaQuiz.Data.Engines;

/// <summary>The size of a folder's disk and what this user can still write to it, in bytes.</summary>
public sealed record DiskSpace(long Total, long Free)
{
    /// <returns>Null where the system does not say, as for <c>\\nas\share</c> on Windows. That must not stop any work.</returns>
    public static DiskSpace? Read(string folder)
    {
        try
        {
            var drive = new DriveInfo(Path.GetFullPath(folder));
            // Some network and FUSE file systems report zero for everything.
            return drive.TotalSize is > 0 and var total ? new DiskSpace(total, drive.AvailableFreeSpace) : null;
        }
        catch (Exception error) when (error is ArgumentException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
