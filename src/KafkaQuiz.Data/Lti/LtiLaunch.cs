namespace KafkaQuiz.Data.Lti;

/// <summary>A validated launch that waits for the person: for consent, for the choice of a class, or for the choice of content.</summary>
public sealed class LtiLaunch
{
    public Guid Id { get; set; }

    /// <summary>The claims and the browser that they belong to, encrypted with the Data Protection keys.</summary>
    public string ProtectedData { get; set; } = "";

    /// <summary>A hash of the browser's cookie.</summary>
    public string Browser { get; set; } = "";

    /// <summary>A hash of the LMS user. A launch by another user in the same browser cancels this one.</summary>
    public string Person { get; set; } = "";

    public DateTimeOffset ExpiresAt { get; set; }
}

/// <summary>A value that is accepted once and has been used: the nonce of a launch, or a link or code that is good for one use.</summary>
public sealed class LtiNonce
{
    public string Value { get; set; } = "";

    /// <summary>When the value is refused for its age anyway, so that the row can go.</summary>
    public DateTimeOffset ExpiresAt { get; set; }
}
