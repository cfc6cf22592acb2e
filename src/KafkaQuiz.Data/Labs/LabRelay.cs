using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Data.Labs;

/// <summary>A learner's permission to run the relay, through which the server reads their own Kafka. Disconnecting deletes it.</summary>
public sealed class LabRelay
{
    public Guid LearnerId { get; set; }

    /// <summary>A running relay proves this id, so it cannot connect again once the row was deleted.</summary>
    public Guid Id { get; set; }

    /// <summary>The lab that is graded while the relay is connected, even if no page is open.</summary>
    public string LabId { get; set; } = "";

    /// <summary>Whether the relay prints English instead of Korean.</summary>
    public bool IsEnglish { get; set; }

    /// <summary>SHA-256 of the code in the command's address, in hexadecimal.</summary>
    public string CodeHash { get; set; } = "";

    /// <summary>The code, encrypted with the Data Protection keys, so that the page can show the command again.</summary>
    public string ProtectedCode { get; set; } = "";

    public DateTimeOffset CodeExpiresAt { get; set; }

    /// <summary>When the newest relay that has connected was downloaded. An older one is refused, so that two cannot displace each other.</summary>
    public DateTimeOffset? DownloadedAt { get; set; }

    /// <summary>The current WebSocket; null while there is none. It may be left over from a server that was killed.</summary>
    public Guid? ConnectionId { get; set; }

    /// <summary>The web node that holds the connection; null also on a server that runs alone.</summary>
    public Guid? NodeId { get; set; }

    public User? Learner { get; set; }
}
