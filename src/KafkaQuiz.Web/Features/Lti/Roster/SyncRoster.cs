using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Roster;

/// <summary>The changes that a synchronisation made to the class.</summary>
/// <param name="Added">Learners who were added or reactivated.</param>
/// <param name="Removed">Members who were deactivated because the LMS no longer lists them.</param>
internal sealed record RosterOutcome(int Added, int Removed);

/// <summary>Reads the roster of an LMS course and applies it, completely or not at all.</summary>
internal sealed class SyncRoster(
    KafkaQuizDbContext database, LmsServices services, ApplyRoster apply, LongWriteGuard longWrites, LtiLog log, TimeProvider time)
{
    private const string Scope = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly";
    private const string MediaType = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json";

    /// <summary>The hour of the nightly run, in the time zone of the class.</summary>
    private const int NightlyHour = 4;

    /// <summary>Both the lease of a node that has begun and the pause while the LMS is unavailable or an exam runs.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Synchronises the courses that are due. A finalised or archived class is left alone: an LMS ends its enrolments with the term,
    /// which would empty the gradebook.
    /// </summary>
    public async Task SyncDueAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var due = database.Set<LtiCourse>()
            .Where(course => course.SyncsRoster && course.MembershipsUrl != null)
            .Where(course => course.RosterDueAt == null || course.RosterDueAt <= now)
            .Where(course => database.Set<LtiRegistration>().Any(lms => lms.Id == course.RegistrationId && lms.DisabledAt == null))
            .Where(course => database.Set<Classroom>()
                .Any(row => row.Id == course.ClassId && row.ArchivedAt == null && row.FinalisedAt == null));
        foreach (var course in await due.AsNoTracking().ToListAsync(cancellationToken))
        {
            var leaseEnd = time.GetUtcNow() + RetryDelay;
            int claimed = await due.Where(row => row.Id == course.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.RosterDueAt, leaseEnd), cancellationToken);
            if (claimed == 1) await SyncAsync(course, cancellationToken);
        }
    }

    /// <returns>What changed, or why nothing did. A problem with the LMS is also stored with the course and logged.</returns>
    public async Task<ClassAnswer<RosterOutcome>> SyncAsync(LtiCourse course, CancellationToken cancellationToken)
    {
        if (course is { MembershipsUrl: null, AwaitsLinkLaunch: true }) return Explain(LmsProblem.AwaitsLaunch);
        var registration = await database.Set<LtiRegistration>().AsNoTracking()
            .SingleAsync(row => row.Id == course.RegistrationId, cancellationToken);
        var classroom = await database.ReadClassroomAsync(course.ClassId, cancellationToken);
        if (await longWrites.CheckAsync(classroom, cancellationToken) is { } duringExam) return duringExam;

        string zone = classroom.TimeZone;
        var stored = database.Set<LtiCourse>().Where(row => row.Id == course.Id);
        try
        {
            var (people, dropped) = await ReadAsync(registration, course, cancellationToken);

            // The roster may be what makes the class large, and an exam may have begun while it was read.
            bool isLarge = people.Count(person => person.Role == ClassRole.Learner) > LongWriteGuard.MaxLearners;
            if (isLarge && await longWrites.RefuseDuringExamAsync(classroom, cancellationToken) is { } refusal) return refusal;

            var now = time.GetUtcNow();
            var nextNight = NextNight(now, zone);
            return await database.InOneTransactionAsync(
                async () =>
                {
                    // Learners who are new to the course may have grades already.
                    int found = await stored.ExecuteUpdateAsync(
                        set => set
                            .SetProperty(row => row.RosterSyncedAt, now)
                            .SetProperty(row => row.RosterDueAt, nextNight)
                            .SetProperty(row => row.RosterProblem, "")
                            .SetProperty(row => row.GradesDueAt, now),
                        cancellationToken);
                    await Reconciliation.RequestAsync(database, course.Id, cancellationToken);
                    return found == 0
                        ? new RosterOutcome(0, 0)
                        : await apply.ApplyAsync(registration, course, people, dropped, cancellationToken);
                },
                cancellationToken);
        }
        catch (LmsException error)
        {
            var now = time.GetUtcNow();
            var retryAt = error.Problem is LmsProblem.Unavailable or LmsProblem.RateLimited ? now + RetryDelay : NextNight(now, zone);
            string problem = error.Problem.ToString();
            await stored.ExecuteUpdateAsync(
                set => set.SetProperty(row => row.RosterProblem, problem).SetProperty(row => row.RosterDueAt, retryAt),
                cancellationToken);
            if (problem != course.RosterProblem)
                await log.WriteAsync(registration.Id, LtiActivity.Roster, error.Diagnose(course), cancellationToken);
            return Explain(error.Problem);
        }
        finally
        {
            database.ChangeTracker.Clear();
        }
    }

    private static FormErrors Explain(LmsProblem problem) => new("", problem.Describe().Message);

    private static DateTimeOffset NextNight(DateTimeOffset now, string zoneId)
    {
        var zone = TimeZoneInfo.TryFindSystemTimeZoneById(zoneId, out var found) ? found : TimeZoneInfo.Utc;
        var local = TimeZoneInfo.ConvertTime(now, zone);
        var night = local.Date.AddDays(local.Hour < NightlyHour ? 0 : 1).AddHours(NightlyHour);
        return new DateTimeOffset(night, zone.GetUtcOffset(night)).ToUniversalTime();
    }

    /// <returns>The active members, and the subjects that were active and are no longer listed.</returns>
    private async Task<(List<RosterPerson> People, HashSet<string> Dropped)> ReadAsync(
        LtiRegistration registration, LtiCourse course, CancellationToken cancellationToken)
    {
        if (registration.DisabledAt is not null) throw new LmsException(LmsProblem.Disabled);
        if (course.MembershipsUrl is not { } url) throw new LmsException(LmsProblem.NotOffered, Scope);

        // Read before the roster, so that somebody who launches for the first time meanwhile is not taken for dropped.
        var known = await database.Set<LtiMember>().AsNoTracking()
            .Where(link => link.CourseId == course.Id && link.DroppedAt == null)
            .ToListAsync(cancellationToken);
        var people = await ReadPeopleAsync(registration, url, cancellationToken);
        var dropped = known.Select(link => link.Subject).Except(people.Select(person => person.Subject)).ToHashSet();

        // When an enrolment ends between two pages, the list shifts and skips somebody else. So a drop takes two readings.
        if (dropped.Count > 0)
        {
            people.AddRange(await ReadPeopleAsync(registration, url, cancellationToken));
            dropped.ExceptWith(people.Select(person => person.Subject));
        }

        bool losesAllLearners = !people.Exists(person => person.Role == ClassRole.Learner) && known.Count(link => link.IsLearner) > 1;
        if (losesAllLearners) throw new LmsException(LmsProblem.EmptyRoster);
        return ([.. people.DistinctBy(person => person.Subject)], dropped);
    }

    private async Task<List<RosterPerson>> ReadPeopleAsync(LtiRegistration registration, string url, CancellationToken cancellationToken)
    {
        var pages = await services.GetPagesAsync(registration, Scope, url, MediaType, cancellationToken);
        return [.. pages.SelectMany(page => page.Member("members").RequiredItems()).Select(RosterPerson.Parse).OfType<RosterPerson>()];
    }
}
