using KafkaQuiz.Data.Lti;

namespace KafkaQuiz.Web.Features.Lti.Sync;

/// <summary>A call to a service of an LMS failed.</summary>
/// <param name="problem">The kind of failure.</param>
/// <param name="detail">What the LMS answered.</param>
internal sealed class LmsException(LmsProblem problem, string detail = "") : IOException($"{problem}: {detail}")
{
    public LmsProblem Problem => problem;

    public string Detail => LtiText.Clip(detail, LtiScore.DetailMaxLength);

    /// <summary>How long the LMS asked us to wait.</summary>
    public TimeSpan? RetryAfter { get; private init; }

    /// <summary>Whether other requests to this course would fail too, so that trying them now is pointless.</summary>
    public bool AffectsCourse { get; init; }

    /// <summary>The exact cause, where no answer arrived.</summary>
    private LtiProblem? Cause { get; init; }

    /// <summary>The entry for the diagnostics page.</summary>
    public LtiProblem Diagnose(LtiCourse course) => (Cause ?? problem.Describe()) with { Detail = $"{course.Title}: {Detail}" };

    /// <summary>Classifies an unsuccessful response. LTI defines no error codes, so this goes by what Canvas and Moodle answer.</summary>
    public static LmsException FromResponse(PlatformResponse response)
    {
        if (response.Failure is { } failure)
        {
            var kind = failure.Code is "unreachable" or "timeout" ? LmsProblem.Unavailable : LmsProblem.Misconfigured;
            return new(kind, failure.Detail) { AffectsCourse = true, Cause = failure };
        }

        bool Says(string words) => response.Body.Contains(words, StringComparison.OrdinalIgnoreCase);
        var problem = response.Status switch
        {
            429 => LmsProblem.RateLimited,
            403 when Says("rate limit") => LmsProblem.RateLimited,
            408 or >= 500 => LmsProblem.Unavailable,
            401 or 403 => LmsProblem.NotAuthorised,
            404 or 410 => LmsProblem.NotFound,
            409 => LmsProblem.NewerInLms,
            _ when Says("timestamp") && Says("before") => LmsProblem.NewerInLms,
            _ when Says("unpublished") || Says("concluded") => LmsProblem.Unpublished,
            _ when Says("allowed attempts") => LmsProblem.NoAttemptsLeft,
            _ when Says("not a student") || Says("Incorrect score received") => LmsProblem.NotALearner,
            // Moodle's whole answer to a score for somebody whom it does not grade.
            400 when response.Body.Trim() == "[]" => LmsProblem.NotALearner,
            _ => LmsProblem.Refused,
        };
        return new(problem, $"HTTP {response.Status} {ReadMessage(response.Body)}")
        {
            AffectsCourse = problem is LmsProblem.RateLimited or LmsProblem.Unavailable || response.Status == 401,
            RetryAfter = response.RetryAfter,
        };
    }

    /// <summary>The message of a JSON error in the forms of Canvas, Moodle and OAuth. An HTML error page says nothing useful.</summary>
    private static string ReadMessage(string body)
    {
        if (body.TrimStart().StartsWith('<')) return "";
        var json = LtiJson.Parse(body);
        return json.Member("errors").MemberText("message")
            ?? json.MemberText("reason")
            ?? json.MemberText("error_description")
            ?? body;
    }
}
