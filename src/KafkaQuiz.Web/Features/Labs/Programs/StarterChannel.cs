using System.Text;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Practice.Remote;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The exit code of a starter project.</summary>
internal enum StarterExit
{
    Passed = 0,
    Failed = 1,
    NoVerdict = 2,
}

/// <summary>
/// The lines that a starter project obeys: <c>print TEXT</c>, <c>start</c> and <c>exit CODE</c>. It ignores all others. It sends
/// something only when its program has exited. Downloaded starters depend on this protocol.
/// </summary>
internal sealed class StarterChannel : IDisposable
{
    /// <summary>The page gives up after 30 s without a line.</summary>
    internal static readonly TimeSpan KeepAliveInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Work that takes longer is stuck. The keep-alives then end, so that the page stops waiting.</summary>
    private static readonly TimeSpan KeepAliveLimit = RunContract.TimeLimit(isExercise: true) + TimeSpan.FromMinutes(5);

    private readonly Stream _stream;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _disconnected;
    private readonly SemaphoreSlim _sendLock = new(1);
    private readonly Task<ExitReport?> _exitReport;

    public StarterChannel(Stream stream, TimeProvider time, CancellationToken cancellationToken)
    {
        (_stream, _time) = (stream, time);
        _disconnected = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _exitReport = ReadExitReportAsync(cancellationToken);
    }

    /// <summary>Null until the program has exited.</summary>
    public ExitReport? Exit => _exitReport is { IsCompletedSuccessfully: true, Result: var report } ? report : null;

    /// <summary>Completes when the program has exited or the starter has disconnected.</summary>
    public Task Ended => _exitReport;

    /// <summary>The stream of an aborted WebSocket throws <see cref="NotSupportedException"/>.</summary>
    public static bool IsDisconnect(Exception exception) => StreamRelay.IsDisconnect(exception) || exception is NotSupportedException;

    public Task PrintAsync(string text) => SendAsync("print " + text.ReplaceLineEndings("\nprint "));

    public Task StartAsync() => SendAsync("start");

    /// <summary>
    /// Does the work of a run and sends its exit code. Slow or failing work must not look like a lost connection, so this sends
    /// keep-alives meanwhile, and reports a failure to the learner and to the log.
    /// </summary>
    public async Task ServeAsync(Func<CancellationToken, Task<StarterExit>> work, ILogger log)
    {
        using var timer = new PeriodicTimer(KeepAliveInterval, _time);
        var keepingAlive = KeepAliveAsync(timer);
        var exit = StarterExit.NoVerdict;
        try
        {
            exit = await work(_disconnected.Token);
        }
        catch (Exception exception) when (!_disconnected.IsCancellationRequested)
        {
            log.LogError(exception, "A run of a programming lab failed before its verdict was sent");
            await PrintAsync(T(
                "서버 오류로 채점 결과를 받지 못했습니다. 프로그램의 문제가 아닙니다. 잠시 후 다시 실행하세요.",
                "There is no verdict because of a server error. This is not your program's fault. Run again in a moment."));
        }
        finally
        {
            timer.Dispose();
            await keepingAlive.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await SendAsync($"exit {(int)exit}");
    }

    public void Dispose()
    {
        _disconnected.Dispose();
        _sendLock.Dispose();
    }

    private async Task KeepAliveAsync(PeriodicTimer timer)
    {
        long startedAt = _time.GetTimestamp();
        while (await timer.WaitForNextTickAsync() && _time.GetElapsedTime(startedAt) < KeepAliveLimit) await SendAsync("wait");
    }

    private async Task SendAsync(string lines)
    {
        await _sendLock.WaitAsync(_disconnected.Token);
        try
        {
            await _stream.WriteAsync(Encoding.UTF8.GetBytes(lines + "\n"), _disconnected.Token);
        }
        catch (Exception exception) when (IsDisconnect(exception))
        {
            await _disconnected.CancelAsync();
            throw;
        }
        finally
        {
            _sendLock.Release();
        }
    }

    private async Task<ExitReport?> ReadExitReportAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await ExitReport.ReadAsync(_stream, cancellationToken);
        }
        catch (Exception exception) when (IsDisconnect(exception))
        {
            return null;
        }
    }
}
