using Confluent.Kafka;
using KafkaQuiz.Protocol.Client;

namespace KafkaQuiz.Differential.Tests;

/// <summary>What went wrong in one run of a scenario.</summary>
/// <param name="Problem">The differences, or the exception.</param>
/// <param name="KafkaTimeout">The time-out of the real Kafka that may have caused it; null if there was none.</param>
internal sealed record FailedRun(string Problem, string? KafkaTimeout);

/// <summary>
/// When a scenario gets another run. A real Kafka on a busy machine misses its own deadlines and then answers differently, so its
/// time-out excuses a run. Nothing else does: the scenario fails even if the next run would have passed.
/// </summary>
internal static class Reruns
{
    public const int MaxRuns = 3;

    /// <param name="scenario">Its name.</param>
    /// <param name="run">Runs it on both clusters; null if they agree.</param>
    /// <param name="tryRenew">Replaces both clusters; false if that is no longer possible.</param>
    /// <param name="warn">Is given the reason for each rerun.</param>
    public static async Task CompareAsync(string scenario, Func<Task<FailedRun?>> run, Func<Task<bool>> tryRenew, Action<string> warn)
    {
        for (int number = 1; await run() is { } failed; number++)
        {
            // Also for the scenarios that follow: the two clusters no longer have the same history.
            bool isRenewed = await tryRenew();
            if (failed.KafkaTimeout is null) Assert.Fail(failed.Problem);
            Assert.SkipWhen(number == MaxRuns || !isRenewed, $"Not compared: {scenario}, because Kafka timed out: {failed.KafkaTimeout}");
            warn($"Run {number} was repeated because Kafka timed out: {failed.KafkaTimeout}");
        }
    }

    public static bool IsTimeout(Exception fault) => fault
        is TimeoutException
        or KafkaClientException { Fault: KafkaClientFault.TimedOut }
        or KafkaException { Error.Code: ErrorCode.Local_TimedOut or ErrorCode.Local_MsgTimedOut or ErrorCode.RequestTimedOut };
}
