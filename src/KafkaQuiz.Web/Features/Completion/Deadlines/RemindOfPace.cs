using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>
/// Reminds learners who are behind or overdue. A mail and its record are written in one transaction, and a member's records have unique
/// numbers, so a second node or a restart sends no second mail. The mail queue keeps the rate.
/// </summary>
internal sealed class RemindOfPace(
    ClassCompletionRows completions, ClassMembers members, ClassMail mail, KafkaQuizDbContext database, Settings settings, TimeProvider time)
{
    /// <summary>Keeps a transaction short for others who write.</summary>
    private const int MailsPerTransaction = 200;

    /// <summary>Without a mail server, nobody would hand the files on in time.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancellationToken) =>
        settings.Smtp is not null && await FindClasses().AnyAsync(cancellationToken);

    /// <returns>The number of mails.</returns>
    public async Task<int> HandleAsync(CancellationToken cancellationToken)
    {
        if (settings.Smtp is null) return 0;
        int total = 0;
        foreach (var classroom in await FindClasses().ToListAsync(cancellationToken))
        {
            var (rule, _, rows, pace) = await completions.ReadAsync(classroom, cancellationToken);
            if (rule is { NoCompletion: true }) continue;

            var claimed = await FindClaimedEntriesAsync(classroom.Id, cancellationToken);
            var pendingResults = await FindPendingResultsAsync(classroom.Id, cancellationToken);

            // A learner whose completion was revoked cannot catch up.
            var behind = rows.Where(row => row.Completion is null && !claimed.Contains(row.Entry.Member.Id))
                .Select(row => row.Pace).OfType<LearnerPace>()
                .Where(learner => NeedsReminder(pace, learner, [.. pendingResults[learner.Entry.Member.Id]]))
                .ToList();
            int written = behind.Count > 0 ? MailsPerTransaction : 0;
            while (written == MailsPerTransaction)
            {
                database.ChangeTracker.Clear();
                written = await database.InOneTransactionAsync(() => RemindAsync(pace, behind, cancellationToken), cancellationToken);
                total += written;
            }
        }

        return total;
    }

    private static bool NeedsReminder(ClassPace pace, LearnerPace learner, List<Guid> pendingResults)
    {
        if (!learner.NeedsReminder) return false;

        // Until an instructor chooses a limit, a class reminds nobody whom earlier versions left alone.
        if (pace.Class.ReminderLimit == 0)
        {
            var evenPace = CompletionDeadline.For(pace.Class, learner.Entry.Member);
            return pendingResults.Count == 0 && evenPace.NeedsReminder(learner.History, pace.Now);
        }

        // The plan allows for a first result that is pending. It cannot know whether a pending retake has passed.
        return !learner.Plan!.Items.Any(item => item is { State: WorkState.NotPassed, Assignment: { } work } && pendingResults.Contains(work.Id));
    }

    private static (string Subject, string Text) Write(ClassPace pace, LearnerPace learner, DateTimeOffset completeBy, string language)
    {
        string dayKo = PaceTexts.Day(completeBy, pace.Class, "ko");
        string dayEn = PaceTexts.Day(completeBy, pace.Class, "en");
        int required = learner.History.Required;
        int met = learner.History.CountMet(pace.Now);
        bool isOverdue = learner.State == PaceState.Overdue;
        var (subjectKo, subjectEn) = isOverdue
            ? ($"수료 기한 지남: {dayKo}", $"Overdue: the deadline was {dayEn}")
            : ($"수료 기한: {dayKo}", $"Complete by {dayEn}");
        var (requestKo, requestEn) = isOverdue
            ? ($"이 수업의 수료 기한({dayKo})이 지났습니다. 남은 학습을 마쳐 주세요.", $"This class was due on {dayEn}. Please finish what is left.")
            : ($"이 수업의 수료 기한은 {dayKo}입니다.", $"Please complete this class by {dayEn}.");
        var (statusKo, statusEn) = learner.State == PaceState.NotStarted
            ? ("아직 학습을 시작하지 않았습니다.", "You have not started yet.")
            : ($"수료 조건 {required}개 중 {met}개를 충족했습니다. {PlanTexts.Explain(learner.Plan!, "ko")}",
                $"Requirements met: {met} of {required}. {PlanTexts.Explain(learner.Plan!, "en")}");
        return (
            ClassMail.Localise(language, subjectKo, subjectEn, " · "),
            ClassMail.Localise(language, $"{requestKo} {statusKo}", $"{requestEn} {statusEn}", "\n\n"));
    }

    /// <summary>The assignments, by member, that have a withheld or unmarked result.</summary>
    private async Task<ILookup<Guid, Guid>> FindPendingResultsAsync(Guid classId, CancellationToken cancellationToken)
    {
        var pending = await (
            from assignment in database.Set<Assignment>()
            where assignment.ClassId == classId
            join standing in database.Set<AssignmentStanding>() on assignment.Id equals standing.AssignmentId
            where standing.HandedInAt != null && (standing.AwaitsRelease || standing.AwaitsMarking)
            select new { standing.MemberId, standing.AssignmentId }).ToListAsync(cancellationToken);
        return pending.ToLookup(result => result.MemberId, result => result.AssignmentId);
    }

    /// <summary>Roster entries that only seem not to have joined: somebody's claim to them awaits approval.</summary>
    private async Task<HashSet<Guid>> FindClaimedEntriesAsync(Guid classId, CancellationToken cancellationToken)
    {
        var claims = new RosterReview(await members.OfAsync(classId, cancellationToken)).Claims;
        return [.. claims.Where(claim => claim.Entry is { IsExpected: true }).Select(claim => claim.Entry!.Member.Id)];
    }

    private IQueryable<Classroom> FindClasses()
    {
        var now = time.GetUtcNow();
        var oldestDeadline = now - ReminderSchedule.EndsAfterDeadline;
        var movedDeadlines = database.EnrolledLearners().Where(member => member.CompleteBy >= oldestDeadline);
        return database.Set<Classroom>().AsNoTracking()
            .Where(classroom => classroom.RemindsOfPace && classroom.PaceStartsAt < now)
            .Where(classroom => classroom.CompleteWithinDays != null || classroom.CompleteBy > now || classroom.DepartmentDeadlines != null
                || (classroom.ReminderLimit > 0 && classroom.CompleteBy >= oldestDeadline)
                || movedDeadlines.Any(member => member.ClassId == classroom.Id))
            .Where(classroom => classroom.ArchivedAt == null && classroom.FinalisedAt == null);
    }

    private async Task<int> RemindAsync(ClassPace pace, List<LearnerPace> behind, CancellationToken cancellationToken)
    {
        var classId = pace.Class.Id;
        var routes = await mail.FindLearnerRoutesAsync(classId, behind.ConvertAll(learner => learner.Entry.Member.Id), cancellationToken);
        var reminded = await (
            from member in database.Set<ClassMember>()
            where member.ClassId == classId
            join recipient in database.Set<ClassMailingRecipient>() on member.Id equals recipient.MemberId
            where recipient.IsReminder
            join earlier in database.Set<ClassMailing>() on recipient.MailingId equals earlier.Id
            select new { member.Id, recipient.ReminderIndex, earlier.At }).ToListAsync(cancellationToken);
        var remindersByMember = reminded.ToLookup(reminder => reminder.Id);

        var now = time.GetUtcNow();
        var mailing = new ClassMailing { Id = Guid.CreateVersion7(now), ClassId = classId, At = now };
        int written = 0;
        foreach (var learner in behind)
        {
            var member = learner.Entry.Member.Id;
            if (routes.GetValueOrDefault(member)?.To is not { } to) continue;
            var sent = remindersByMember[member].ToList();
            var completeBy = CompletionDeadline.For(pace.Class, learner.Entry.Member).CompleteBy!.Value;
            var sentAt = sent.ConvertAll(reminder => reminder.At);
            var movedAt = CompletionDeadline.GetMovedAt(pace.Class, learner.Entry.Member);
            if (!ReminderSchedule.IsDue(pace.Class.ReminderLimit, sentAt, completeBy, pace.Now, movedAt)) continue;

            int index = sent.Count == 0 ? 0 : sent.Max(reminder => reminder.ReminderIndex) + 1;
            if (written == 0) database.Add(mailing);
            database.Add(new ClassMailingRecipient { MailingId = mailing.Id, MemberId = member, IsReminder = true, ReminderIndex = index });
            var (subject, text) = Write(pace, learner, completeBy, to.Language);
            mail.Put(to, pace.Class, subject, text, completeBy > now ? completeBy - now : null);
            if (++written == MailsPerTransaction) break;
        }

        await database.SaveChangesAsync(cancellationToken);
        return written;
    }
}

/// <summary>Runs <see cref="RemindOfPace"/> every hour, on one node.</summary>
internal sealed class PaceReminderTimer(Scoped<RemindOfPace> jobs, TimerServices services)
    : RecurringWork<RemindOfPace>("pace-reminders", Interval, jobs, services)
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    protected override async Task TurnAsync(RemindOfPace job, CancellationToken cancellationToken)
    {
        if (await job.AnyAsync(cancellationToken) && await TakeDutyAsync(Name, Interval / 2, cancellationToken))
            await job.HandleAsync(cancellationToken);
    }
}
