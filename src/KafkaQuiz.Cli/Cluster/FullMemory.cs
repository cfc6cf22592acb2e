namespace KafkaQuiz.Cli.Cluster;

/// <summary>
/// Says on standard error that the cluster's memory is full, and what to do: all that a producer reads is "Policy violation". At most once a minute, however many
/// records are refused.
/// </summary>
internal sealed class FullMemory(Speech say, long limit, TextWriter to, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private long? _toldAt;

    /// <summary>Called by the cluster's loop, which must not wait for a pipe that nobody reads.</summary>
    public void Tell()
    {
        if (_toldAt is { } last && time.GetElapsedTime(last) < Pause) return;
        _toldAt = time.GetTimestamp();
        var mebibytes = limit / 1024 / 1024;
        var more = Math.Min(2 * mebibytes, 65_536);
        var line = say.Of(
            $"메모리 {mebibytes} MiB가 가득 차서 새 데이터를 받지 않습니다. 프로듀서에는 \"Policy violation\" 오류로 보입니다. 토픽을 지우거나 보존 기간을 줄이세요. 한도는 시작할 때 --memory로 늘립니다 (예: --memory {more}).",
            $"The memory limit of {mebibytes} MiB is reached and new data is rejected, which producers report as \"Policy violation\". Delete a topic or lower its retention. To start with more, use --memory, such as --memory {more}.");
        _ = Task.Run(() => to.WriteLine(line));
    }
}
