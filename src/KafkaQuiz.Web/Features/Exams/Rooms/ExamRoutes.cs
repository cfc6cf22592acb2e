namespace KafkaQuiz.Web.Features.Exams.Rooms;

/// <summary>The routes that stay open during a closed-book attempt. A route that is not listed here is closed.</summary>
/// <remarks>A page and its counterpart below <c>/api/v1</c> share an entry.</remarks>
internal static class ExamRoutes
{
    private const string ApiPrefix = "api/v1/";
    private const string Attempt = "attempts/{id:guid}";
    private const string LabSession = "lab-sessions/{session:guid}";

    private static readonly HashSet<string> AlwaysOpen =
    [
        // A learner whose computer fails signs in on another, perhaps through the LMS.
        "sign-in", "sign-in/second-factor", "sign-in/sso", "sign-in/sso/continue", "passkeys/sign-in-options", "passkeys/sign-in",
        "sign-out", "lti/login", "lti/launch", "lti/launches/{id:guid}", "lti/window",
        // The exam's own page needs these.
        "anti-forgery-token", "language", "theme", "time-zone", "figures/{hash:length(64)}", "program-sandbox.html",
        "me/messages", "me/messages/{message:guid}/read", "messages/{message:guid}/read",
    ];

    private static readonly HashSet<string> Clocks =
        [$"{Attempt}/time", $"{Attempt}/time/changes", $"{LabSession}/exam", $"{LabSession}/exam/changes"];

    private static readonly HashSet<string> OfQuiz =
        [Attempt, $"{Attempt}/review", $"{Attempt}/responses", $"{Attempt}/responses/{{position:int}}", $"{Attempt}/submit"];

    private static readonly HashSet<string> OfLab = ["labs/{lab}", "labs/{lab}/session"];

    /// <summary>Everything below these acts on one lab session, and an exam's session offers no hints.</summary>
    private static readonly string[] SessionPrefixes =
    [
        LabSession, "labs/{lab}/sessions/{session:guid}", "labs/sessions/{session:guid}", "tunnel/{session:guid}",
        "classes/{id:guid}/labs/{session:guid}/help",
    ];

    public static string GetKey(RouteEndpoint endpoint)
    {
        string pattern = (endpoint.RoutePattern.RawText ?? "").Trim('/');
        return pattern.StartsWith(ApiPrefix, StringComparison.Ordinal) ? pattern[ApiPrefix.Length..] : pattern;
    }

    public static bool IsAlwaysOpen(string route) => AlwaysOpen.Contains(route);

    /// <summary>The time left and the staff's messages, which also reach a learner outside the exam's network.</summary>
    public static bool IsClock(string route) => Clocks.Contains(route);

    /// <summary>Whether a request is part of taking the exam.</summary>
    public static bool IsPartOf(RestrictedAttempt attempt, string route, RouteValueDictionary values)
    {
        // Starting again, as after a double click, continues the attempt.
        if (route == "classes/{id:guid}/assignments/{assignment:guid}/start") return Is(values["assignment"], attempt.AssignmentId);
        if (attempt.Lab is null) return (OfQuiz.Contains(route) || IsClock(route)) && Is(values["id"], attempt.WorkId);
        if (values["lab"] is string lab && !attempt.Sessions.ContainsKey(lab)) return false;
        if (OfLab.Contains(route)) return true;
        return IsSession(values["session"], attempt) && SessionPrefixes.Any(prefix => route.StartsWith(prefix, StringComparison.Ordinal));
    }

    /// <summary>Whether a request could show or change the attempt, on any route.</summary>
    public static bool Touches(RestrictedAttempt attempt, string route, RouteValueDictionary values) =>
        route is "account/export" or "me/export"
        || values.Values.Any(value => Is(value, attempt.WorkId) || IsSession(value, attempt))
        || (values["lab"] is string lab && attempt.Sessions.ContainsKey(lab));

    private static bool IsSession(object? value, RestrictedAttempt attempt) => attempt.Sessions.Values.Any(session => Is(value, session));

    private static bool Is(object? value, Guid id) => Guid.TryParse(value as string, out var parsed) && parsed == id;
}
