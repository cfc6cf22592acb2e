using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>Decides when a course's grades are sent and by which node, and how long it pauses after a failure.</summary>
internal sealed class GradeSchedule(
    KafkaQuizDbContext database, Scoped<GradeSchedule> schedules, SendGrades sender, LtiLog log, TimeProvider time)
{
    /// <summary>The delay that a dead node causes. It covers a round and its last score, which may take several requests of 20 s.</summary>
    public static readonly TimeSpan LeaseDuration = TimeSpan.FromMinutes(3);

    /// <summary>
    /// How often a course is compared without an event, and the longest pause after a failure. The comparison finds what raises no event:
    /// work that became missing, new weights, a regrade from the command line.
    /// </summary>
    public static readonly TimeSpan SweepInterval = TimeSpan.FromMinutes(10);

    private const int ParallelCourses = 4;

    private static readonly TimeSpan RoundDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxRetryAfter = TimeSpan.FromHours(1);

    /// <summary>Gives each course that is due one round.</summary>
    public async Task SendDueAsync(CancellationToken cancellationToken)
    {
        var due = await Due(time.GetUtcNow()).OrderBy(course => course.GradeFailures).Select(course => course.Id)
            .ToListAsync(cancellationToken);
        var options = new ParallelOptions { MaxDegreeOfParallelism = ParallelCourses, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(due, options, async (id, _) =>
            await schedules.RunAsync(schedule => schedule.RunRoundAsync(id, cancellationToken)));
    }

    private static TimeSpan PauseAfter(int failures, TimeSpan? retryAfter)
    {
        var doubled = FirstPause * (1 << Math.Min(failures - 1, 10));
        var pause = doubled < SweepInterval ? doubled : SweepInterval;
        if (retryAfter is not { } asked || asked < pause) return pause;
        return asked < MaxRetryAfter ? asked : MaxRetryAfter;
    }

    /// <summary>The courses whose time has come, and those whose node did not finish its round.</summary>
    private IQueryable<LtiCourse> Due(DateTimeOffset now) => database.Set<LtiCourse>()
        .Where(course => course.GradesLeasedUntil <= now
            || (course.GradesLeasedUntil == null && (course.GradesDueAt == null || course.GradesDueAt <= now)))
        .Where(course => database.Set<LtiRegistration>().Any(lms => lms.Id == course.RegistrationId && lms.DisabledAt == null));

    private async Task RunRoundAsync(Guid courseId, CancellationToken cancellationToken)
    {
        // The next sweep is set before the grades are read, so that a change during the round makes the course due again.
        var start = time.GetUtcNow();
        var leaseEnd = DateTimeOffset.FromUnixTimeSeconds((start + LeaseDuration).ToUnixTimeSeconds());
        var sweepAt = start + SweepInterval;
        int claimed = await Due(start).Where(course => course.Id == courseId).ExecuteUpdateAsync(
            set => set.SetProperty(course => course.GradesLeasedUntil, leaseEnd).SetProperty(course => course.GradesDueAt, sweepAt),
            cancellationToken);
        if (claimed == 0 || await ReadRoundAsync(courseId, start + RoundDuration, cancellationToken) is not { } round) return;

        var leased = database.Set<LtiCourse>().Where(course => course.Id == courseId && course.GradesLeasedUntil == leaseEnd);
        LmsException? error;
        int failures = 0;
        try
        {
            await sender.SendAsync(round, cancellationToken);
            error = round.ColumnError;
            await ScheduleNextAsync(leased, round, sweepAt, cancellationToken);
        }
        catch (LmsException stopped)
        {
            error = stopped;
            failures = round.HasProgressed ? 1 : round.Course.GradeFailures + 1;
            var retryAt = time.GetUtcNow() + PauseAfter(failures, stopped.RetryAfter);
            await leased.ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, retryAt), cancellationToken);
        }

        // The staff may have resumed sending during the round, so the mark of a restore is left as it is.
        string problem = error?.Problem.ToString() ?? "";
        bool keepsProblem = round.IsRestored;
        await leased.ExecuteUpdateAsync(
            set => set
                .SetProperty(course => course.GradesLeasedUntil, (DateTimeOffset?)null)
                .SetProperty(course => course.GradeFailures, failures)
                .SetProperty(course => course.GradeProblem, course => keepsProblem ? course.GradeProblem : problem),
            cancellationToken);

        // One entry for an outage, however long it lasts.
        if (error is not null && !keepsProblem && problem != round.Course.GradeProblem)
            await log.WriteAsync(round.Registration.Id, LtiActivity.Score, error.Diagnose(round.Course), cancellationToken);
    }

    private static async Task ScheduleNextAsync(
        IQueryable<LtiCourse> leased, GradeRound round, DateTimeOffset sweepAt, CancellationToken cancellationToken)
    {
        // The grades of an archived class no longer change, so once a day is enough.
        var next = round.ContinueAt ?? (round.Class.ArchivedAt is null ? sweepAt : sweepAt.AddDays(1));
        if (round.Class.ArchivedAt is null && next >= sweepAt) return;

        // A time well before the sweep was set by a change during the round, and stays.
        var unchanged = sweepAt - LeaseDuration;
        await leased.Where(course => course.GradesDueAt > unchanged)
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, next), cancellationToken);
    }

    private async Task<GradeRound?> ReadRoundAsync(Guid courseId, DateTimeOffset endsAt, CancellationToken cancellationToken)
    {
        var found = await (
            from course in database.Set<LtiCourse>()
            join registration in database.Set<LtiRegistration>() on course.RegistrationId equals registration.Id
            join classroom in database.Set<Classroom>() on course.ClassId equals classroom.Id
            where course.Id == courseId
            select new { registration, course, classroom }).AsNoTracking().SingleOrDefaultAsync(cancellationToken);
        return found is null ? null : new GradeRound(found.registration, found.course, found.classroom, endsAt);
    }
}
