using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Launching;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>A failed interaction with an LMS.</summary>
/// <param name="At">When it happened.</param>
/// <param name="Registration">The id of the registration; null where none matched.</param>
/// <param name="Activity">What failed.</param>
/// <param name="Code">A short, stable error code.</param>
/// <param name="Message">What happened and what to do.</param>
/// <param name="Detail">Details of the message received or the response.</param>
public sealed record LmsFailure(
    DateTimeOffset At, Guid? Registration, [Values(typeof(LtiActivity))] string Activity, string Code, string Message, string Detail);

/// <summary>Reads what <see cref="LtiLog"/> recorded.</summary>
internal sealed class Diagnostics(KafkaQuizDbContext database)
{
    /// <summary>The newest failures, of one activity or of all.</summary>
    public async Task<List<LmsFailure>> ListAsync(string? activity, CancellationToken cancellationToken)
    {
        var entries = database.Set<LtiLogEntry>().AsNoTracking();
        if (Enum.TryParse<LtiActivity>(activity, ignoreCase: true, out var wanted))
            entries = entries.Where(entry => entry.Activity == wanted);
        var newest = await entries.OrderByDescending(entry => entry.Id).Take(2 * LtiLog.MaxEntries).ToListAsync(cancellationToken);
        return newest.ConvertAll(entry => new LmsFailure(
            entry.At, entry.RegistrationId, NameOf(entry.Activity), entry.Code, Current == English ? entry.MessageEn : entry.MessageKo,
            entry.Detail));
    }

    /// <summary>The deployment ids for which launches were refused, and which the registration still lacks.</summary>
    public Task<List<string>> ListRefusedDeploymentsAsync(Guid registrationId, CancellationToken cancellationToken)
    {
        var registered = database.Set<LtiDeployment>().Where(row => row.RegistrationId == registrationId).Select(row => row.DeploymentId);
        return database.Set<LtiLogEntry>()
            .Where(entry => entry.RegistrationId == registrationId && entry.Code == LaunchProblems.UnknownDeploymentCode)
            .Select(entry => entry.Detail)
            .Where(deployment => !registered.Contains(deployment))
            .Distinct()
            .OrderBy(deployment => deployment)
            .ToListAsync(cancellationToken);
    }

    private static string NameOf(LtiActivity activity) => activity switch
    {
        LtiActivity.Launch => "launch",
        LtiActivity.Registration => "registration",
        LtiActivity.Roster => "roster",
        _ => "score",
    };
}
