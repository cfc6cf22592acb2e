using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;

namespace KafkaQuiz.Labs.Relay;

/// <summary>The ports on a learner's computer that a relay opens when a lab asks. <c>lab_clusters.py</c> enforces the same range.</summary>
public static class LabPorts
{
    private const int First = 20_000;
    private const int Last = 28_019;

    /// <returns>The cluster that the learner builds in this lab; null if it prescribes no addresses, or any outside the range.</returns>
    public static ClusterTarget? FindTarget(Lab lab) =>
        lab.Servers.Count > 0 && lab.Servers.All(IsLabPort) ? ClusterTarget.Of(string.Join(',', lab.Servers)) : null;

    private static bool IsLabPort(string server) =>
        HostPort.TryParse(server, out var address) && address is { Host: "localhost", Port: >= First and <= Last };
}
