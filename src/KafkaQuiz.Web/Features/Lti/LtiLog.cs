using KafkaQuiz.Data.Lti;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>Records failures for the diagnostics page.</summary>
internal sealed class LtiLog(Scoped<KafkaQuizDbContext> contexts, TimeProvider time)
{
    /// <summary>Kept for each registration and activity, so that a flood of bad launches cannot push out a refused score.</summary>
    public const int MaxEntries = 100;

    /// <summary>Writes in a context of its own. Do not call it inside a transaction: on SQLite it would wait for that one.</summary>
    public Task WriteAsync(Guid? registrationId, LtiActivity activity, LtiProblem problem, CancellationToken cancellationToken) =>
        contexts.RunAsync(database => WriteAsync(database, registrationId, activity, problem, cancellationToken));

    private async Task WriteAsync(
        KafkaQuizDbContext database, Guid? registrationId, LtiActivity activity, LtiProblem problem, CancellationToken cancellationToken)
    {
        database.Add(new LtiLogEntry
        {
            At = time.GetUtcNow(),
            RegistrationId = registrationId,
            Activity = activity,
            Code = problem.Code,
            MessageKo = LtiText.Clip(problem.Diagnosis.Ko, LtiLogEntry.TextMaxLength),
            MessageEn = LtiText.Clip(problem.Diagnosis.En, LtiLogEntry.TextMaxLength),
            Detail = LtiText.Clip(problem.Detail, LtiLogEntry.TextMaxLength),
        });
        await database.SaveChangesAsync(cancellationToken);

        var entries = database.Set<LtiLogEntry>().Where(entry => entry.RegistrationId == registrationId && entry.Activity == activity);
        long newestSurplus = await entries.OrderByDescending(entry => entry.Id).Skip(MaxEntries)
            .Select(entry => entry.Id).FirstOrDefaultAsync(cancellationToken);
        if (newestSurplus > 0) await entries.Where(entry => entry.Id <= newestSurplus).ExecuteDeleteAsync(cancellationToken);
    }
}
