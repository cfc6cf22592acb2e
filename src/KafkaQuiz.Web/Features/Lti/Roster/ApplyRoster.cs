using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Lti.Roster;

/// <summary>
/// Brings a class in line with the roster of one of its LMS courses, in the caller's transaction. It adds learners only, creates no
/// account and raises no role: the staff gets in by launching.
/// </summary>
internal sealed class ApplyRoster(KafkaQuizDbContext database, ClassMembers classMembers, TimeProvider time)
{
    /// <param name="registration">The LMS.</param>
    /// <param name="course">The course whose roster it is.</param>
    /// <param name="people">Its active members.</param>
    /// <param name="dropped">The subjects that it no longer lists.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<RosterOutcome> ApplyAsync(
        LtiRegistration registration,
        LtiCourse course,
        List<RosterPerson> people,
        HashSet<string> dropped,
        CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var members = await database.Set<ClassMember>().AsTracking()
            .Where(member => member.ClassId == course.ClassId)
            .ToDictionaryAsync(member => member.Id, cancellationToken);
        var courses = await database.Set<LtiCourse>()
            .Where(row => row.ClassId == course.ClassId)
            .ToDictionaryAsync(row => row.Id, row => row.RegistrationId, cancellationToken);
        var courseIds = courses.Keys.ToList();
        var links = await database.Set<LtiMember>().AsTracking().Where(link => courseIds.Contains(link.CourseId))
            .ToListAsync(cancellationToken);
        var ownLinks = links.Where(link => link.CourseId == course.Id).ToDictionary(link => link.Subject);
        var matcher = new LmsRosterMatcher(
            await classMembers.OfAsync(course.ClassId, cancellationToken),
            links.Where(link => courses[link.CourseId] == registration.Id),
            await ReadLaunchedAsync(registration, course.ClassId, cancellationToken));

        // Who was removed at the moment of a drop was removed by the roster. An instructor's own removal is not undone.
        var removedByRoster = links
            .Where(link => link.DroppedAt is not null && link.DroppedAt == members[link.MemberId].RemovedAt)
            .Select(link => link.MemberId)
            .ToHashSet();
        int added = 0;
        foreach (var person in people)
        {
            var link = ownLinks.GetValueOrDefault(person.Subject);
            bool isLearner = person.Role == ClassRole.Learner;
            if (link is null && !isLearner) continue;

            if (matcher.Find(person) is not { } memberId)
            {
                memberId = Guid.CreateVersion7(now);
                members[memberId] = database.Add(new ClassMember { Id = memberId, ClassId = course.ClassId, AddedAt = now }).Entity;
                added++;
            }

            if (link is null)
            {
                link = database.Add(new LtiMember { CourseId = course.Id, Subject = person.Subject, MemberId = memberId }).Entity;
                links.Add(link);
            }

            link.MemberId = memberId;
            link.IsLearner = isLearner;
            link.DroppedAt = null;
            FillBlanks(members[memberId], person);
            if (removedByRoster.Remove(memberId))
            {
                members[memberId].RemovedAt = null;
                if (isLearner) members[memberId].Role = ClassRole.Learner;
                added++;
            }
        }

        var ended = ownLinks.Values.Where(link => link.DroppedAt is null && dropped.Contains(link.Subject)).ToList();
        int removed = Drop(ended, links, members, now);
        await database.SaveChangesAsync(cancellationToken);
        return new RosterOutcome(added, removed);
    }

    /// <summary>What an instructor or a registrar's file has entered stays, and so does whatever an account says of itself.</summary>
    private static void FillBlanks(ClassMember member, RosterPerson person)
    {
        if (member.UserId is not null || member.ErasedAt is not null) return;
        if (member.Name.Length == 0) member.Name = person.Name;
        if (member.Email.Length == 0) member.Email = person.Email;
        if (member.StudentNumber.Length == 0) member.StudentNumber = person.StudentNumber;
    }

    /// <summary>Deactivates members, unless another course of the class still has them. Their grades stay.</summary>
    /// <returns>How many were deactivated.</returns>
    private static int Drop(List<LtiMember> dropped, List<LtiMember> allLinks, Dictionary<Guid, ClassMember> members, DateTimeOffset now)
    {
        foreach (var link in dropped) link.DroppedAt = now;
        var stillEnrolled = allLinks.Where(link => link.DroppedAt is null).Select(link => link.MemberId).ToHashSet();

        // A class always keeps its instructors.
        var leaving = dropped.Select(link => members[link.MemberId])
            .Where(member => member.IsEnrolled() && member.Role != ClassRole.Instructor && !stillEnrolled.Contains(member.Id))
            .ToHashSet();
        foreach (var member in leaving) member.RemovedAt = now;
        return leaving.Count;
    }

    /// <summary>The members whose accounts have signed in from this LMS, by subject.</summary>
    private Task<Dictionary<string, Guid>> ReadLaunchedAsync(
        LtiRegistration registration, Guid classId, CancellationToken cancellationToken)
    {
        string provider = registration.LoginProvider;
        var launched =
            from member in database.Set<ClassMember>()
            join login in database.UserLogins on member.UserId equals login.UserId
            where member.ClassId == classId && login.LoginProvider == provider
            select new { login.ProviderKey, member.Id };
        return launched.ToDictionaryAsync(row => row.ProviderKey, row => row.Id, cancellationToken);
    }
}
