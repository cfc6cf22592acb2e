namespace KafkaQuiz.Data.Accounts;

/// <summary>One browser that is signed in. The cookie names the row; ending the row signs that browser out at its next request.</summary>
public sealed class UserSession
{
    public const int BrowserMaxLength = 200;

    public Guid Id { get; set; }
    public Guid UserId { get; set; }
    public DateTimeOffset CreatedAt { get; set; }

    /// <summary>Time of a recent request, written at most every ten minutes.</summary>
    public DateTimeOffset LastSeenAt { get; set; }

    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>The browser's User-Agent header, cut to <see cref="BrowserMaxLength"/> characters.</summary>
    public string Browser { get; set; } = "";

    /// <summary>The user's name, roles or consent changed, and the browser has not yet sent a cookie with the change.</summary>
    public bool ClaimsChanged { get; set; }

    /// <summary>The session in an LMS's frame from which this one was opened in a new window; null for any other session.</summary>
    public Guid? FrameSessionId { get; set; }
}
