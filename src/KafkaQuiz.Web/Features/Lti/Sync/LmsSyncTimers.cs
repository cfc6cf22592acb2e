using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Features.Lti.Roster;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Lti.Sync;

/// <summary>Sends the grades of the courses that are due. Every node runs it; a lease on each course keeps them apart.</summary>
internal sealed class LmsGradesTimer(Scoped<GradeSchedule> jobs, TimerServices services)
    : RecurringWork<GradeSchedule>("lms-grades", TimeSpan.FromSeconds(10), jobs, services)
{
    protected override Task TurnAsync(GradeSchedule job, CancellationToken cancellationToken) => job.SendDueAsync(cancellationToken);
}

/// <summary>Synchronises the rosters that are due: once after a course was linked, and then every night.</summary>
internal sealed class LmsRostersTimer(Scoped<SyncRoster> jobs, TimerServices services)
    : RecurringWork<SyncRoster>("lms-rosters", TimeSpan.FromMinutes(1), jobs, services)
{
    protected override Task TurnAsync(SyncRoster job, CancellationToken cancellationToken) => job.SyncDueAsync(cancellationToken);
}
