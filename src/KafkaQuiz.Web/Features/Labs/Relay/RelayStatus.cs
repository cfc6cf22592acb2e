using KafkaQuiz.Content;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The step of the connection check that fails.</summary>
/// <param name="Step">All earlier steps have passed.</param>
/// <param name="Fault">Why the lab cannot be graded.</param>
/// <param name="Message">What to do about it.</param>
public sealed record RelayProblem(ConnectionStep Step, NotGradable Fault, LocalizedText Message);

/// <summary>How far a session's relay has come.</summary>
/// <param name="IsConnected">Whether the relay is connected to any node.</param>
/// <param name="IsReady">Whether the cluster has passed the connection check and is prepared, so that work on it counts.</param>
public sealed record RelayStatus(bool IsConnected, bool IsReady)
{
    /// <summary>The relay's bootstrap servers; null unless it is connected to this node.</summary>
    public string? Servers { get; init; }

    /// <summary>The command that the page shows no longer works: it has expired, or the account has changed, as by signing up.</summary>
    public bool IsCommandExpired { get; init; }

    /// <summary>Null while the first check runs, and once it has passed.</summary>
    public RelayProblem? Problem { get; init; }
}
