using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>
/// Mails learners who have not finished what is due within a day, once for each due time: their own, where they have more time.
/// Nobody is reminded of what is past due, however long the server was down.
/// </summary>
internal sealed class RemindOfDue(ClassMail mail, KafkaQuizDbContext database, CurrentCourse course, Settings settings, TimeProvider time, ILogger<RemindOfDue> log)
{
    /// <summary>How long before the due time.</summary>
    private static readonly TimeSpan Ahead = TimeSpan.FromHours(24);

    /// <summary>A due time that moves on by less counts as the same: nobody gets a mail because an exam lasts five minutes longer.</summary>
    private static readonly TimeSpan SameFor = TimeSpan.FromHours(12);

    /// <summary>Mails of one transaction, so that others who write do not wait long.</summary>
    private const int Most = 200;

    /// <summary>Whether anything may be due: a look that costs little, so that the duty is taken only where there is something to do.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancellationToken) => settings.Smtp is not null && await DueSoon().AnyAsync(cancellationToken);

    /// <returns>Number of mails.</returns>
    public async Task<int> HandleAsync(CancellationToken cancellationToken)
    {
        // Without a mail server somebody would have to hand the files on in time.
        if (settings.Smtp is null) return 0;
        int total = 0;
        foreach (var assignment in await DueSoon().Select(one => one.Id).ToListAsync(cancellationToken))
        {
            int written;
            do
            {
                database.ChangeTracker.Clear();
                written = await database.InOneTransactionAsync(() => RemindAsync(assignment, cancellationToken), cancellationToken);
                total += written;
            }
            while (written == Most);
        }

        if (total > 0) log.LogInformation("{Count} reminders of work that is due within a day were written", total);
        return total;
    }

    /// <summary>Assignments of classes with reminders that are due within a day for anybody. Nobody has less time than the others.</summary>
    private IQueryable<Assignment> DueSoon()
    {
        var now = time.GetUtcNow();
        var (soon, lately) = (now + Ahead, now - Ahead);
        var standings = database.Set<AssignmentStanding>();
        // What is done elsewhere is never handed in here.
        return from assignment in database.Published().AsNoTracking()
               where assignment.Kind != AssignmentKind.Offline && assignment.DueAt <= soon
                   && (assignment.DueAt > now || standings.Any(own => own.AssignmentId == assignment.Id && (own.DueAt > now || (own.MoreMinutes > 0 && assignment.DueAt > lately))))
               join classroom in database.Set<Classroom>() on assignment.ClassId equals classroom.Id
               where classroom.ArchivedAt == null && classroom.FinalisedAt == null && classroom.RemindsOfDue == true
               select assignment;
    }

    /// <summary>Writes the mails of one assignment that are due now, and who has had one.</summary>
    private async Task<int> RemindAsync(Guid id, CancellationToken cancellationToken)
    {
        // It may have been changed or deleted in the meantime.
        if (await DueSoon().SingleOrDefaultAsync(one => one.Id == id, cancellationToken) is not { } assignment) return 0;
        var classroom = await database.Set<Classroom>().AsNoTracking().SingleAsync(one => one.Id == assignment.ClassId, cancellationToken);
        var standings = await database.Set<AssignmentStanding>().AsNoTracking().Where(standing => standing.AssignmentId == id)
            .ToDictionaryAsync(standing => standing.MemberId, cancellationToken);
        var told = (await database.Set<DueReminder>().AsNoTracking().Where(reminder => reminder.AssignmentId == id).ToListAsync(cancellationToken))
            .ToLookup(reminder => reminder.MemberId, reminder => reminder.DueAt);
        var (reached, _) = await mail.MembersAsync(classroom.Id, cancellationToken);
        var now = time.GetUtcNow();
        var states = new WorkStates(classroom, assignment, now);
        int written = 0;
        foreach (var to in reached.Where(one => one.Member.Role == ClassRole.Learner && assignment.IsFor(one.Member)))
        {
            if (written == Most) break;
            var standing = standings.GetValueOrDefault(to.Member.Id);
            var times = AssignmentTimes.Of(assignment, standing);
            if (!IsOutstanding(states, to.Member, standing)) continue;
            if (times.DueAt is not { } due || due <= now || due > now + Ahead) continue;
            if (told[to.Member.Id].Any(earlier => earlier <= due && due - earlier < SameFor)) continue;
            database.Add(new DueReminder { AssignmentId = id, MemberId = to.Member.Id, DueAt = due, SentAt = now });
            Put(to, classroom, assignment, times, due);
            written++;
        }

        await database.SaveChangesAsync(cancellationToken);
        return written;
    }

    /// <summary>The learner's plan decides, unless the staff have entered a grade that is not released yet.</summary>
    private static bool IsOutstanding(WorkStates states, ClassMember member, AssignmentStanding? standing) =>
        states.GetItem(member, standing, isRunning: false, workedAt: null).State.IsOutstanding()
        && states.GetState(member, standing, isRunning: false).IsOutstanding();

    private void Put(MailedMember to, Classroom classroom, Assignment assignment, AssignmentTimes times, DateTimeOffset due)
    {
        var title = AssignmentMailTexts.GetTitle(to.Language, assignment, course.Content);
        // An exam may begin only shortly before.
        var until = AssignmentMailTexts.DescribeTimes(to.Language, classroom, times.IsAhead(time.GetUtcNow()) ? times.OpensAt : null, due);
        var missing = assignment.Kind == AssignmentKind.Lab
            ? In(to.Language, "아직 마치지 않은 실습입니다.", "You have not finished this lab yet.")
            : In(to.Language, "아직 제출하지 않은 과제입니다.", "You have not submitted this assignment yet.");
        mail.Put(to, classroom, In(to.Language, $"곧 마감: {title}", $"Due soon: {title}"), $"{title}\n{until}\n\n{missing}", due - time.GetUtcNow());
    }
}
