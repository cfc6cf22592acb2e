using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>Runs <see cref="AbandonedGuests"/> once a day, on one node.</summary>
internal sealed class AbandonedGuestsTimer(Settings settings, Scoped<AbandonedGuests> jobs, TimerServices services)
    : DailyWork<AbandonedGuests>("abandoned-guests", jobs, services)
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        settings.GuestDays == 0 ? Task.CompletedTask : base.ExecuteAsync(stoppingToken);

    protected override Task TurnAsync(AbandonedGuests job, CancellationToken cancellationToken) => job.PurgeAsync(cancellationToken);
}
