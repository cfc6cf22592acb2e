using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Lti.Grades;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>The member, or why there is none. With neither, the learner has to be asked for consent first.</summary>
internal sealed record LaunchEnrolment(ClassMember? Member, LtiProblem? Problem);

/// <summary>Makes whoever launched a member of the linked class, in the roster entry that is theirs if there is one.</summary>
internal sealed class EnrolFromLaunch(
    KafkaQuizDbContext database, ContextReader reader, JoinClass join, RosterChanges changes, TimeProvider time)
{
    /// <param name="launch">From a linked course, by somebody with a role in it.</param>
    /// <param name="userId">Their account.</param>
    /// <param name="hasConsented">Whether they have just agreed to what the staff sees.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<LaunchEnrolment> HandleAsync(
        PendingLaunch launch, Guid userId, bool hasConsented, CancellationToken cancellationToken)
    {
        // Nearly every launch is by somebody who is enrolled already. It needs no write.
        var (member, link) = await reader.ReadAsync(
            state => LaunchStatements.FindMemberAsync(state, launch.Course!, userId, launch.Message.Subject), cancellationToken);
        bool isLinked = link is { DroppedAt: null } && link.MemberId == member?.Id;
        if (isLinked && member is not null && member.IsEnrolled() && !IsPromoted(member, launch)) return new(member, null);
        return await database.InOneTransactionAsync(() => EnrolAsync(launch, userId, hasConsented, cancellationToken), cancellationToken);
    }

    /// <summary>
    /// A launch changes only the role of a learner. Moodle launches an instructor who has switched roles as a learner, and a
    /// non-editing teacher as an instructor although the class has made them an assistant.
    /// </summary>
    private static bool IsPromoted(ClassMember member, PendingLaunch launch) =>
        member.Role == ClassRole.Learner && launch.Message.Role != ClassRole.Learner;

    private async Task<LaunchEnrolment> EnrolAsync(
        PendingLaunch launch, Guid userId, bool hasConsented, CancellationToken cancellationToken)
    {
        var own = Members(launch).Where(row => row.UserId == userId);
        var member = await own.SingleOrDefaultAsync(cancellationToken);
        var entry = await FindOpenEntryAsync(launch, cancellationToken);
        if (launch.Class!.ArchivedAt is not null)
            return member?.IsEnrolled() == true ? new(member, null) : new(null, LaunchProblems.Archived);

        // The attempts of this entry went with a deleted account. Taking it again would be a second try at every exam.
        if (entry?.LeaveRequestedAt is not null) return new(null, LaunchProblems.DeletedAccount);

        // The LMS undoes only a removal that it caused. One by the instructor stands.
        var present = member ?? entry;
        if (present is null && launch.Class.FinishedAt is not null && launch.Message.Role == ClassRole.Learner)
            return new(null, LaunchProblems.Finished);

        bool isRemoved = present?.IsEnrolled() == false;
        if (isRemoved && !await WasDroppedAsync(launch, present!, cancellationToken)) return new(null, LaunchProblems.Removed);
        if (present is null && await HasLeftAsync(launch, userId, cancellationToken)) return new(null, LaunchProblems.Removed);
        if (member is null && launch.Message.Role == ClassRole.Learner && !hasConsented) return new(null, null);
        if (isRemoved)
        {
            // The earlier role ended with the drop: an assistant may come back as a learner.
            var currentRole = launch.Message.Role!.Value;
            await Members(launch).Where(row => row.Id == present!.Id).ExecuteUpdateAsync(
                set => set.SetProperty(row => row.RemovedAt, (DateTimeOffset?)null).SetProperty(row => row.Role, currentRole),
                cancellationToken);
        }

        if (member is null)
        {
            entry ??= await AddEntryAsync(launch, cancellationToken);
            if (!await join.AddAsync(Joining(launch, userId, hasConsented), entry.Id, cancellationToken))
                return new(null, LaunchProblems.Removed);
        }
        else if (entry is not null && entry.IsEnrolledLearner() && member.Role == ClassRole.Learner)
        {
            // They joined by code before the roster came. Entries with conflicting grades stay apart, for the instructor to merge.
            await changes.MergeAsync(launch.Class.Id, member.Id, entry.Id, prefersOther: null, userId, cancellationToken);
        }

        member = await own.SingleAsync(cancellationToken);
        if (IsPromoted(member, launch))
        {
            member.Role = launch.Message.Role!.Value;
            await own.ExecuteUpdateAsync(set => set.SetProperty(row => row.Role, member.Role), cancellationToken);
        }

        await SaveLinkAsync(launch, member, cancellationToken);
        return new(member, null);
    }

    /// <summary>The entry without an account that the LMS's roster made for this subject, or that has their student number.</summary>
    private async Task<ClassMember?> FindOpenEntryAsync(PendingLaunch launch, CancellationToken cancellationToken)
    {
        var open = Members(launch).Where(row => row.UserId == null && row.ErasedAt == null);
        var linked = LinksInClass(launch).Where(link => link.Subject == launch.Message.Subject).Select(link => link.MemberId);
        var bySubject = await open.Where(row => linked.Contains(row.Id)).OrderBy(row => row.Id).FirstOrDefaultAsync(cancellationToken);
        if (bySubject is not null || launch.Message.Number.Length == 0) return bySubject;

        var taken = LinksInClass(launch).Select(link => link.MemberId);
        var free = await open.Enrolled().Where(row => row.Role == ClassRole.Learner && !taken.Contains(row.Id))
            .ToListAsync(cancellationToken);
        string number = StudentNumbers.Normalize(launch.Message.Number);
        return free.FindAll(row => StudentNumbers.Normalize(row.StudentNumber) == number) is [var only] ? only : null;
    }

    private async Task<ClassMember> AddEntryAsync(PendingLaunch launch, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var entry = new ClassMember
        {
            Id = Guid.CreateVersion7(now),
            ClassId = launch.Class!.Id,
            Role = launch.Message.Role!.Value,
            Name = launch.Message.Name,
            Email = launch.Message.Email,
            StudentNumber = launch.Message.Number,
            AddedAt = now,
        };
        await database.InsertIfAbsentAsync(entry, cancellationToken);
        return entry;
    }

    private ClassMember Joining(PendingLaunch launch, Guid userId, bool hasConsented) => new()
    {
        ClassId = launch.Class!.Id,
        UserId = userId,
        StudentNumber = launch.Message.Number,
        RecordYears = RecordRetention.StatedYears(launch.Class),
        AddedAt = time.GetUtcNow(),
        ConsentVersion = hasConsented ? PrivacyNotice.Version : 0,
        ConsentedAt = hasConsented ? time.GetUtcNow() : null,
    };

    private async Task SaveLinkAsync(PendingLaunch launch, ClassMember member, CancellationToken cancellationToken)
    {
        var link = new LtiMember
        {
            CourseId = launch.Course!.Id,
            Subject = launch.Message.Subject,
            MemberId = member.Id,
            IsLearner = launch.Message.Role == ClassRole.Learner,
        };
        // Moodle deleted their grades when they were unenrolled.
        if (await Link(launch).AnyAsync(row => row.DroppedAt != null, cancellationToken))
            await Reconciliation.RequestAsync(database, link.CourseId, cancellationToken);

        // After a recovery, the entry may still be linked to the LMS user who had the account before, and who must not get its grades.
        await database.Set<LtiMember>()
            .Where(row => row.CourseId == link.CourseId && (row.Subject == link.Subject || row.MemberId == link.MemberId))
            .ExecuteDeleteAsync(cancellationToken);
        await database.InsertIfAbsentAsync(link, cancellationToken);

        // They may have grades already.
        var now = time.GetUtcNow();
        await database.Set<LtiCourse>().Where(course => course.Id == link.CourseId)
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, now), cancellationToken);
    }

    private Task<bool> WasDroppedAsync(PendingLaunch launch, ClassMember member, CancellationToken cancellationToken) =>
        LinksInClass(launch).AnyAsync(link => link.MemberId == member.Id && link.DroppedAt == member.RemovedAt, cancellationToken);

    private Task<bool> HasLeftAsync(PendingLaunch launch, Guid userId, CancellationToken cancellationToken) => database.Set<FormerMember>()
        .AnyAsync(former => former.ClassId == launch.Class!.Id && former.UserId == userId && former.HasLeft, cancellationToken);

    private IQueryable<ClassMember> Members(PendingLaunch launch) =>
        database.Set<ClassMember>().AsNoTracking().Where(row => row.ClassId == launch.Class!.Id);

    private IQueryable<LtiMember> Link(PendingLaunch launch) =>
        database.Set<LtiMember>().Where(link => link.CourseId == launch.Course!.Id && link.Subject == launch.Message.Subject);

    /// <summary>Of all courses of this LMS that share the class.</summary>
    private IQueryable<LtiMember> LinksInClass(PendingLaunch launch) =>
        from link in database.Set<LtiMember>()
        join course in database.Set<LtiCourse>() on link.CourseId equals course.Id
        where course.ClassId == launch.Class!.Id && course.RegistrationId == launch.Registration.Id
        select link;
}
