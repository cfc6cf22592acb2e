using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Launching.Pages;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>Tells the person why a launch ends here, and records it for the administrator.</summary>
internal sealed class LaunchRefusals(KafkaQuizDbContext database, LtiLog log)
{
    public async Task<IResult> RefuseAsync(
        HttpContext http, LtiRegistration? registration, LtiProblem problem, int status, string? next = null)
    {
        await log.WriteAsync(registration?.Id, LtiActivity.Launch, problem, http.RequestAborted);
        return await ShowAsync(http, registration, problem, status, next);
    }

    /// <summary>Refuses an LMS that is not registered. The administrator also learns which registration comes closest.</summary>
    public async Task<IResult> RefuseUnknownAsync(HttpContext http, string? issuer, string? clientId)
    {
        var unknown = LaunchProblems.UnknownPlatform(issuer, clientId);
        // Crawlers come without parameters.
        if (issuer is not null)
        {
            var registrations = await database.Set<LtiRegistration>().AsNoTracking().ToListAsync(http.RequestAborted);
            var candidates = registrations.FindAll(known => known.ClientId == clientId);
            if (candidates.Count == 0) candidates = registrations.FindAll(known => known.Issuer == issuer);
            var similar = candidates.Count == 1 ? candidates[0] : null;
            var problem = similar is null ? unknown : LaunchProblems.AlmostRegistered(similar, issuer, clientId);
            await log.WriteAsync(similar?.Id, LtiActivity.Launch, problem, http.RequestAborted);
        }

        return await ShowAsync(http, null, unknown, StatusCodes.Status400BadRequest);
    }

    /// <summary>The page alone, for what is no failure of the setup.</summary>
    public async Task<IResult> ShowAsync(
        HttpContext http, LtiRegistration? registration, LtiProblem problem, int status, string? next = null)
    {
        // Where it is not known which LMS asks, any registered one may show the reason instead of an empty frame.
        List<LtiRegistration> framing = registration is null
            ? await database.Set<LtiRegistration>().AsNoTracking().ToListAsync(http.RequestAborted)
            : [registration];
        http.AllowedOrigins().FrameAncestors = [.. framing.SelectMany(known => known.Sites()).Distinct()];

        // Other details are for the administrator: they may be a stranger's words or name hosts of the network.
        string[] roles = problem.Code == "role" ? problem.Detail.Split(' ', StringSplitOptions.RemoveEmptyEntries) : [];
        return LaunchRefusedPage.Render(new() { Message = problem.Message, Code = problem.Code, Roles = roles, Next = next }, status);
    }
}
