using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Exams.ExtraTime;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>Reads and writes <see cref="MemberRecord"/>s, in the caller's transaction.</summary>
internal sealed class MemberRecords(KafkaQuizDbContext database, ResultWriter results, MemberTime times)
{
    /// <returns>Null if the class has no such learner, or only their nameless results.</returns>
    public async Task<MemberRecord?> ReadAsync(Guid classId, Guid id, CancellationToken cancellationToken)
    {
        var member = await database.Set<ClassMember>().AsNoTracking().SingleOrDefaultAsync(
            row => row.Id == id && row.ClassId == classId && row.Role == ClassRole.Learner && row.ErasedAt == null, cancellationToken);
        if (member is null) return null;

        var standings = await database.Set<AssignmentStanding>().AsNoTracking().Where(row => row.MemberId == id).ToListAsync(cancellationToken);
        var decisions = standings
            .Select(standing => (standing.AssignmentId, Decision: StaffDecision.FromStanding(standing)))
            .Where(found => found.Decision != StaffDecision.None)
            .ToDictionary();
        var exams = database.Set<Assignment>().AsNoTracking().Where(exam => exam.ClassId == classId && exam.Sittings != "");
        foreach (var exam in await exams.ToListAsync(cancellationToken))
        {
            if (exam.GetSittings().FindLast(sitting => sitting.Members.Contains(id)) is { } makeUp)
                decisions[exam.Id] = decisions.GetValueOrDefault(exam.Id, StaffDecision.None) with { MakeUp = makeUp.Id };
        }

        var work = standings
            .Where(standing => standing.Earned is not null && member.UserId is not null)
            .ToDictionary(standing => standing.AssignmentId, standing => standing.Earned);
        var attempts = new Dictionary<Guid, (int Begun, int Allowed, bool IsFixed)>();
        foreach (var (assignment, begun) in await CountAttemptsAsync(member, cancellationToken))
        {
            // An attempt that was begun is work even without a result: its hand-in and extra time must stay with it.
            work.TryAdd(assignment.Id, null);
            int limit = assignment.GetAttemptLimit();
            if (limit > 0) attempts[assignment.Id] = (begun, limit, IsFixed: !assignment.TakesExtraAttempts());
        }

        return new(id, member.UserId, RosterIdentity.FromMember(member), decisions, await ItemsAsync(id, cancellationToken))
        {
            AddedAt = member.AddedAt,
            RemovedAt = member.RemovedAt,
            LeaveRequestedAt = member.LeaveRequestedAt,
            RecordYears = member.RecordYears,
            Work = work,
            Attempts = attempts,
        };
    }

    /// <summary>Brings two members from one state into another.</summary>
    public async Task WriteAsync(
        Guid classId, MemberRecord[] current, MemberRecord[] wanted, Guid by, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var remaining = wanted.Where(record => record.Exists).ToDictionary(record => record.Id);
        var rows = new List<ClassMember>();
        foreach (var record in remaining.Values) rows.Add(await WriteMemberAsync(classId, record, cancellationToken));
        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();

        foreach (var (before, after) in current.Zip(wanted))
        {
            if (after.Exists) await MoveItemsAsync([.. after.Items.Except(before.Items)], after.Id, cancellationToken);
            // A link that was mailed for the former identity must not open the new one.
            if (before.Identity == after.Identity) continue;
            await database.Set<ClassInvitation>().Where(invitation => invitation.MemberId == after.Id).ExecuteDeleteAsync(cancellationToken);
        }

        foreach (var record in wanted.Where(record => !record.Exists)) await DeleteAsync(record.Id, remaining.Keys.First(), cancellationToken);

        var changed = current.Zip(wanted)
            .Where(pair => pair.Second.Exists)
            .SelectMany(pair => pair.First.Decisions.Keys.Union(pair.Second.Decisions.Keys)
                .Where(assignment => pair.First.DecisionOn(assignment) != pair.Second.DecisionOn(assignment)))
            .ToList();
        var statements = new ContextStatements(database);
        var edit = new ResultEdit(GradeChangeKind.RosterChange, by, StandardReasons.RosterCorrected, now);
        var assignments = database.Set<Assignment>().AsNoTracking().Where(assignment => changed.Contains(assignment.Id));
        foreach (var assignment in await assignments.ToListAsync(cancellationToken))
        {
            // First, because the release must go on waiting for the make-up of an entry that was just deleted.
            if (assignment.Sittings.Length > 0)
                await SittingPlacement.SaveAsync(statements, assignment, AssignMakeUps(assignment, wanted), now);
            await results.ApplyAsync(
                statements, assignment, remaining.Keys, standing => remaining[standing.MemberId].DecisionOn(assignment.Id).WriteTo(standing), edit);
        }

        await SittingPlacement.UpdateClassAsync(statements, classId, now);
        foreach (var member in rows)
        {
            bool hasOtherTime = current.Single(record => record.Id == member.Id).Identity.MoreTime != member.MoreTime;
            if (hasOtherTime) await times.OfMemberAsync(member, by, cancellationToken);
            bool mayHaveWork = member.UserId is not null || current.Any(record => record.Work.Count > 0);
            if (mayHaveWork) await results.RecountMemberAsync(statements, member.Id, now);
        }
    }

    /// <returns>The exam's sittings, in which these members are named as their records say.</returns>
    private static List<ExamSitting> AssignMakeUps(Assignment exam, MemberRecord[] records) => exam.GetSittings().ConvertAll(sitting =>
    {
        var others = sitting.Members.Except(records.Select(record => record.Id));
        var named = records.Where(record => record.Exists && record.DecisionOn(exam.Id).MakeUp == sitting.Id);
        return sitting with { Members = [.. others, .. named.Select(record => record.Id)] };
    });

    /// <returns>The quizzes and practical exams that the member has begun, and how often.</returns>
    private async Task<List<(Assignment Assignment, int Begun)>> CountAttemptsAsync(ClassMember member, CancellationToken cancellationToken)
    {
        var assignments = database.Set<Assignment>().AsNoTracking().Where(assignment => assignment.ClassId == member.ClassId);
        var ids = assignments.Select(assignment => assignment.Id);
        var quizzes = await database.Set<AssignedAttempt>()
            .Where(attempt => ids.Contains(attempt.AssignmentId) && attempt.MemberId == member.Id)
            .Select(attempt => attempt.AssignmentId)
            .ToListAsync(cancellationToken);
        var sessions = await database.Set<LabSession>().Where(session => session.LearnerId == member.UserId)
            .Select(session => session.Id).ToHashSetAsync(cancellationToken);
        return
        [
            .. from assignment in await assignments.ToListAsync(cancellationToken)
               let isExamBegun = sessions.Contains(PracticalExams.SessionId(assignment.Id, member.Id)) || HasAttemptSetAside(assignment)
               let begun = isExamBegun ? 1 : quizzes.Count(quiz => quiz == assignment.Id)
               where begun > 0
               select (assignment, begun),
        ];

        // It counts again if the retake is withdrawn, so it is still this account's work.
        bool HasAttemptSetAside(Assignment exam) => exam.GetRetakes()
            .Any(retake => retake.Member == member.Id && retake.SessionId is { } session && sessions.Contains(session));
    }

    private async Task<ClassMember> WriteMemberAsync(Guid classId, MemberRecord record, CancellationToken cancellationToken)
    {
        var member = await database.Set<ClassMember>().SingleOrDefaultAsync(row => row.Id == record.Id, cancellationToken);
        if (member is null)
        {
            member = new ClassMember { Id = record.Id, ClassId = classId, AddedAt = record.AddedAt, RecordYears = record.RecordYears };
            database.Add(member);
        }

        record.Identity.WriteTo(member);
        member.RemovedAt = record.RemovedAt;
        member.LeaveRequestedAt = record.LeaveRequestedAt;
        return member;
    }

    private async Task<List<MemberItem>> ItemsAsync(Guid member, CancellationToken cancellationToken) =>
    [
        .. await database.Set<GradeChange>().Where(row => row.MemberId == member)
            .Select(row => new MemberItem(row.Id, MemberItemKind.GradeHistory, row.AssignmentId)).ToListAsync(cancellationToken),
        .. await database.Set<ClassMessage>().Where(row => row.MemberId == member)
            .Select(row => new MemberItem(row.Id, MemberItemKind.Message, row.AssignmentId)).ToListAsync(cancellationToken),
        .. await database.Set<FinalGradeChange>().Where(row => row.MemberId == member)
            .Select(row => new MemberItem(row.Id, MemberItemKind.LetterGrade, null)).ToListAsync(cancellationToken),
    ];

    private async Task MoveItemsAsync(List<MemberItem> items, Guid member, CancellationToken cancellationToken)
    {
        if (items.Count == 0) return;
        var ids = items.ConvertAll(item => item.Id);
        await database.Set<GradeChange>().Where(row => ids.Contains(row.Id))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.MemberId, member), cancellationToken);
        await database.Set<ClassMessage>().Where(row => ids.Contains(row.Id))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.MemberId, member), cancellationToken);
        await database.Set<FinalGradeChange>().Where(row => ids.Contains(row.Id))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.MemberId, member), cancellationToken);
    }

    /// <summary>Deletes an entry without an account. Whoever looked at it has looked at the data of its successor.</summary>
    private async Task DeleteAsync(Guid id, Guid successor, CancellationToken cancellationToken)
    {
        await database.Set<AccessRecord>().Where(row => row.MemberId == id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.MemberId, successor), cancellationToken);
        await database.Set<WaitingMail>().Where(mail => mail.PersonId == id).ExecuteDeleteAsync(cancellationToken);
        await MoveMailRecordAsync(id, successor, cancellationToken);
        await database.Set<ClassMember>().Where(row => row.Id == id).ExecuteDeleteAsync(cancellationToken);
    }

    /// <summary>It is the same person, whose reminders count together, and who must not be mailed after opting out.</summary>
    private async Task MoveMailRecordAsync(Guid id, Guid successor, CancellationToken cancellationToken)
    {
        var received = database.Set<ClassMailingRecipient>().Where(row => row.MemberId == successor);
        int? lastIndex = await received.Where(row => row.IsReminder).MaxAsync(row => (int?)row.ReminderIndex, cancellationToken);
        int offset = (lastIndex ?? -1) + 1;
        await database.Set<ClassMailingRecipient>()
            .Where(row => row.MemberId == id && !received.Any(own => own.MailingId == row.MailingId))
            .ExecuteUpdateAsync(
                set => set
                    .SetProperty(row => row.MemberId, successor)
                    .SetProperty(row => row.ReminderIndex, row => row.ReminderIndex + offset),
                cancellationToken);

        var optOuts = database.Set<RosterOptOut>();
        await optOuts.Where(row => row.MemberId == id && !optOuts.Any(own => own.MemberId == successor))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.MemberId, successor), cancellationToken);
    }
}
