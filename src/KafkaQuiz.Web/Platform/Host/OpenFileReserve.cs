using System.Net.Sockets;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>
/// Keeps the last fifth of the process's file descriptors from labs, for pages, exams, grading and the database, and the last tenth
/// from web connections too. Without a free one, .NET fails to load an assembly, and remembers that until it is restarted.
/// </summary>
/// <param name="limit">The limit of open files; null where there is none.</param>
/// <param name="findNextDescriptor">The number that the system would give to the next connection.</param>
/// <param name="time">For <see cref="HasRefusedRecently"/>.</param>
internal sealed class OpenFileReserve(long? limit, Func<long> findNextDescriptor, TimeProvider time)
{
    /// <summary>A tool connects to a bootstrap server and three brokers, and both ends of each connection are in this process.</summary>
    public const int FilesPerTool = 8;

    /// <summary>The client's socket, and both ends of the connection to the broker.</summary>
    public const int FilesPerRemoteConnection = 3;

    private static readonly TimeSpan WarningDuration = TimeSpan.FromHours(1);

    private long _warnUntilTicks;

    public bool HasRefusedRecently => time.GetUtcNow().UtcTicks < Interlocked.Read(ref _warnUntilTicks);

    /// <summary>From this descriptor on, idle web connections make way. It is below the point at which new labs are refused.</summary>
    public long IdleWebLimit => limit * 7 / 10 ?? long.MaxValue;

    /// <summary>From this descriptor on, a new web connection has to replace an idle one.</summary>
    public long WebLimit => limit * 9 / 10 ?? long.MaxValue;

    public static OpenFileReserve ForThisProcess() => new(ProcessLimits.Current.OpenFiles, ProbeNextDescriptor, TimeProvider.System);

    /// <summary>New labs are refused earlier than connections, so that the open labs can still run commands.</summary>
    public bool HasRoomForLab() => HasRoom((limit ?? 0) / 16);

    /// <summary>A learner may hold no more than remains free, so the largest users are refused first.</summary>
    public bool HasRoom(long heldFiles)
    {
        if (limit is not { } files || findNextDescriptor() + heldFiles < files - (files / 5)) return true;
        NoteRefusal();
        return false;
    }

    public void NoteRefusal() => Interlocked.Exchange(ref _warnUntilTicks, (time.GetUtcNow() + WarningDuration).UtcTicks);

    /// <summary>
    /// POSIX gives out the lowest free descriptor, so opening a socket is enough; counting thousands would be too slow. It opens
    /// as many as a connection takes, so that a single gap does not count as room.
    /// </summary>
    private static long ProbeNextDescriptor()
    {
        try
        {
            using var first = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            using var second = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            using var third = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            return third.Handle;
        }
        catch (SocketException)
        {
            return int.MaxValue;
        }
    }
}
