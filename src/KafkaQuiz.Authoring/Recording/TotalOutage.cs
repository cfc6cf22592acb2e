using KafkaQuiz.Basics;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>The grader reads a cluster through its brokers, so a recorded lab must keep one running.</summary>
internal static class TotalOutage
{
    private static readonly LocalizedText problem = new(
        "브로커가 모두 멈춰 있는 동안에는 채점할 수 없습니다. 이 부분을 다시 녹화하세요. "
        + "시작이나 종료를 연습하게 하려면 브로커 3대 중 하나만 멈추세요: `kafka-server-stop.sh --node-id=3`",
        "All brokers were stopped, and grading needs a running one. Record this part again. "
        + "To teach starting or stopping, use three brokers and stop only one: `kafka-server-stop.sh --node-id=3`");

    /// <returns>Null unless this part took the last broker down, and left it so.</returns>
    public static LocalizedText? FindProblem(RecordedPart part) =>
        part is { Before.LiveBrokers.Count: > 0, After: { LiveBrokers.Count: 0, Cluster.ClusterId.Length: > 0 } } ? problem : null;

    /// <summary>A solution is graded after each of its steps, so in a task it does not help to start the brokers again.</summary>
    public static LocalizedText? FindProblemInTask(RecordedPart task)
    {
        var running = task.Before.LiveBrokers.ToHashSet();
        foreach (var entry in task.After.JournalSince(task.Before).Where(entry => entry.Kind == JournalKind.Node))
        {
            if (entry.What is "started" or "healed") running.Add(entry.Broker!.Value);
            if (entry.What is "stopped" or "killed" && running.Remove(entry.Broker!.Value) && running.Count == 0) return problem;
        }

        return FindProblem(task);
    }
}
