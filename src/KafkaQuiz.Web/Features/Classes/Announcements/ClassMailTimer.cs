using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>Runs <see cref="RemindOfDue"/> and what <see cref="AnnouncementMails"/> has left every few minutes, on one node.</summary>
internal sealed class ClassMailTimer(Scoped<ClassMailTimer.Job> jobs, TimerServices services)
    : RecurringWork<ClassMailTimer.Job>("class-mail", AskEvery, jobs, services)
{
    private static readonly TimeSpan AskEvery = TimeSpan.FromMinutes(5);

    protected override async Task TurnAsync(Job job, CancellationToken cancellationToken)
    {
        var (announcements, reminders) = job;
        if (!await announcements.AnyAsync(cancellationToken) && !await reminders.AnyAsync(cancellationToken)) return;
        if (!await TakeDutyAsync(Name, AskEvery / 2, cancellationToken)) return;
        await announcements.WriteRestAsync(cancellationToken);
        await reminders.HandleAsync(cancellationToken);
    }

    internal sealed record Job(AnnouncementMails Announcements, RemindOfDue Reminders);
}
