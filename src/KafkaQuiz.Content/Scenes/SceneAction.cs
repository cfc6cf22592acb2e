using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Scenes;

/// <summary>What a button of the playground or a step of a scene does. Each but <see cref="Advance"/> becomes a command line.</summary>
public closed partial record SceneAction
{
    /// <summary>The number of brokers in every playground.</summary>
    public const int Brokers = 3;

    /// <summary>The maximum number of records that one action sends.</summary>
    public const int MaxRecords = 30;

    /// <summary>Keys and group names, which are safe in a command line without quotes.</summary>
    public const string NamePattern = "^[A-Za-z0-9가-힣][A-Za-z0-9가-힣_-]{0,19}$";

    private SceneAction()
    {
    }

    /// <summary>Whether a text matches <see cref="NamePattern"/>. Its $ alone would also accept a final line break.</summary>
    public static bool IsName(string text) => Name().Match(text) is { Success: true } match && match.Length == text.Length;

    [GeneratedRegex(NamePattern)]
    private static partial Regex Name();

    /// <summary>Runs a command line, in which <c>$BROKERS</c> holds the brokers' addresses.</summary>
    public sealed record Run(string Command) : SceneAction;

    /// <summary>Sends numbered orders with one key, or with the keys of six customers in turn if it is null.</summary>
    public sealed record Send(int Records, string? Key) : SceneAction;

    /// <summary>Starts a consumer of a group in the background.</summary>
    public sealed record AddConsumer(string Group) : SceneAction;

    /// <summary>Stops the newest background consumer of a group.</summary>
    public sealed record RemoveConsumer(string Group) : SceneAction;

    /// <summary>Shuts a broker down cleanly.</summary>
    public sealed record StopBroker(int Broker) : SceneAction;

    /// <summary>Starts a stopped broker with its data.</summary>
    public sealed record StartBroker(int Broker) : SceneAction;

    /// <summary>Moves the cluster's clock forward.</summary>
    public sealed record Advance(TimeSpan Span) : SceneAction;
}
