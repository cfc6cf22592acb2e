namespace KafkaQuiz.Data.Engines;

/// <summary>A backup or a restored file that has been written under a temporary name.</summary>
public static class FinishedFile
{
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int MaxTries = 100;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Gives it its name. On Windows, this waits up to ten seconds for a virus scanner or indexer to close either file.</summary>
    public static void Rename(string temporary, string target)
    {
        for (int tries = 1; ; tries++)
        {
            try
            {
                File.Move(temporary, target, overwrite: true);
                return;
            }
            catch (Exception error) when (
                OperatingSystem.IsWindows() && tries < MaxTries && error is UnauthorizedAccessException or { HResult: SharingViolation })
            {
                Thread.Sleep(Pause);
            }
        }
    }
}
