using System.Diagnostics;
using System.Runtime.InteropServices;

namespace KafkaQuiz.Console.Budgets;

/// <summary>The calling thread's CPU time, so that learners do not pay for a busy server. Outside Linux, elapsed time stands in.</summary>
internal static class ThreadClock
{
    /// <summary>CLOCK_THREAD_CPUTIME_ID.</summary>
    private const int ThreadCpuClock = 3;

    /// <summary>Only the difference between two readings on one thread has a meaning.</summary>
    public static TimeSpan Read() => OperatingSystem.IsLinux() && GetTime(ThreadCpuClock, out var time) == 0
        ? TimeSpan.FromTicks((time.Seconds * TimeSpan.TicksPerSecond) + (time.Nanoseconds / TimeSpan.NanosecondsPerTick))
        : Stopwatch.GetElapsedTime(0);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetTime(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(nint Seconds, nint Nanoseconds);
}
