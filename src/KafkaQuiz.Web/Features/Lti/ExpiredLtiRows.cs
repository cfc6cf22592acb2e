using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>Deletes abandoned launches, nonces that are too old to be accepted anyway, and old diagnostics.</summary>
internal sealed class ExpiredLtiRows(Scoped<KafkaQuizDbContext> jobs, TimerServices services)
    : DailyWork<KafkaQuizDbContext>("expired-lti-rows", jobs, services)
{
    private static readonly TimeSpan LogLifetime = TimeSpan.FromDays(30);

    internal static async Task DeleteAsync(KafkaQuizDbContext database, DateTimeOffset now, CancellationToken cancellationToken)
    {
        // The clocks of nodes differ a little.
        var expiredBefore = now.AddHours(-1);
        var loggedBefore = now - LogLifetime;
        await database.Set<LtiLaunch>().Where(launch => launch.ExpiresAt < now).ExecuteDeleteAsync(cancellationToken);
        await database.Set<LtiNonce>().Where(nonce => nonce.ExpiresAt < expiredBefore).ExecuteDeleteAsync(cancellationToken);
        await database.Set<LtiLogEntry>().Where(entry => entry.At < loggedBefore).ExecuteDeleteAsync(cancellationToken);
    }

    protected override Task TurnAsync(KafkaQuizDbContext database, CancellationToken cancellationToken) =>
        DeleteAsync(database, Time.GetUtcNow(), cancellationToken);
}
