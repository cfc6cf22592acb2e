using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Privacy;

/// <summary>
/// Takes everything out of the database that tells who somebody was, and leaves what a class and the item analysis count. Each method is part of a
/// transaction of its caller.
/// </summary>
public static class Erasure
{
    /// <summary>
    /// Stands where a typed answer stood: an answer was given, and nobody can read it any more. It is no answer to any question, so that it must not be graded again.
    /// </summary>
    public const string ErasedAnswer = """{"erased":["1"]}""";

    /// <summary>
    /// Deletes an account with everything that belongs to it. Where it was a learner of a class, a nameless row stays; the answers that the item analysis counts
    /// go to a user who is nobody.
    /// </summary>
    public static async Task AccountAsync(
        KafkaQuizDbContext database, ResultWriter results, Guid user, DateTimeOffset now, CancellationToken cancellationToken)
    {
        // First, because a bank may go to a co-instructor of the account's classes.
        await BankErasure.DeleteOwnedAsync(database, user, cancellationToken);
        var context = new Context(results, now, DeletesAccount: true);
        var members = await database.Set<ClassMember>().Where(member => member.UserId == user).Select(member => member.Id).ToListAsync(cancellationToken);
        var classes = await database.Set<ClassMember>().Where(member => member.UserId == user && member.Role == ClassRole.Learner)
            .Select(member => member.ClassId).ToListAsync(cancellationToken);
        // Which attempts belong to which assignment goes with the places.
        var assigned = await (
            from member in database.Set<ClassMember>()
            where member.UserId == user
            join attempt in database.Set<AssignedAttempt>() on member.Id equals attempt.MemberId
            select new { attempt.AttemptId, attempt.AssignmentId, IsTold = member.Role == ClassRole.Learner && !attempt.HeldBack })
            .ToDictionaryAsync(one => one.AttemptId, one => (one.AssignmentId, one.IsTold), cancellationToken);
        var kept = await KeepRecordsAsync(database, user, context, cancellationToken);
        members.RemoveAll(kept.Contains);
        await MarkAsLeftAsync(database, members, now, cancellationToken);
        await EraseMembersAsync(database, members, context, cancellationToken);
        await KeepCountedAsync(database, user, assigned, cancellationToken);
        await database.Set<WaitingMail>().Where(mail => mail.PersonId == user).ExecuteDeleteAsync(cancellationToken);
        await InstructorLabErasure.DeleteOwnedAsync(database, user, cancellationToken);
        await database.Users.Where(row => row.Id == user).ExecuteDeleteAsync(cancellationToken);
        await DeletedAccounts.AddAsync(database, DeletedAccounts.MarkerOf(user));
        // A release may have been waiting for an attempt in progress. Beside kept work, such an attempt goes only with its user.
        foreach (var classId in classes) await AssignmentSchedule.UpdateWithheldAsync(new ContextStatements(database), classId, now);
    }

    /// <summary>Makes the place of a learner who leaves a class nameless, and deletes the attempts whose results are withheld.</summary>
    public static async Task LeaveAsync(
        KafkaQuizDbContext database, ResultWriter results, Guid classId, Guid member, DateTimeOffset now,
        CancellationToken cancellationToken)
    {
        await FirstAttempts.KeepStartsAsync(database, [member], cancellationToken);
        // Leaving must not reveal them, because others may still sit the same exam. One that nobody handed in before the class was
        // archived would otherwise become the learner's own, who could hand it in and read the keys.
        var works = database.Set<AssignedAttempt>().Where(work => work.MemberId == member);
        var held = HeldResults.AttemptsOf(database, now);
        await database.Set<Attempt>().Where(attempt => works.Any(work => work.AttemptId == attempt.Id) && held.Contains(attempt.Id))
            .ExecuteDeleteAsync(cancellationToken);
        await PlacesAsync(database, results, classId, [member], haveLeft: true, now, cancellationToken);
    }

    /// <summary>
    /// Makes places in a class nameless whose people keep their accounts. What is theirs and not the class's stays with them: what they did, their certificate, and who had looked at
    /// their data.
    /// </summary>
    /// <param name="database">In a transaction.</param>
    /// <param name="results">Settles the results that wait for marking.</param>
    /// <param name="haveLeft">Whether they leave by themselves.</param>
    /// <param name="now">The server's time.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public static async Task PlacesAsync(
        KafkaQuizDbContext database,
        ResultWriter results,
        Guid classId,
        List<Guid> members,
        bool haveLeft,
        DateTimeOffset now,
        CancellationToken cancellationToken)
    {
        var places = database.Set<ClassMember>();
        var learners = places.Where(member => members.Contains(member.Id) && member.Role == ClassRole.Learner && member.UserId != null);
        // A look at one of them named the place, by which nobody finds it from now on.
        await database.Set<AccessRecord>().Where(look => look.ClassId == classId && learners.Any(member => member.Id == look.MemberId)).ExecuteUpdateAsync(
            set => set.SetProperty(look => look.MemberId, look => places.Where(member => member.Id == look.MemberId).Select(member => member.UserId).FirstOrDefault()), cancellationToken);
        // Thousands at once, where a large class forgets its learners.
        var known = await database.Set<FormerMember>().Where(one => one.ClassId == classId).ToDictionaryAsync(one => one.UserId, cancellationToken);
        foreach (var place in await learners.AsNoTracking().ToListAsync(cancellationToken))
        {
            if (!known.TryGetValue(place.UserId!.Value, out var former)) database.Add(former = new FormerMember { UserId = place.UserId.Value, ClassId = classId, Since = place.AddedAt });
            (former.Until, former.HasLeft) = (now, haveLeft);
        }

        await database.SaveChangesAsync(cancellationToken);
        if (haveLeft) await MarkAsLeftAsync(database, members, now, cancellationToken);
        await EraseMembersAsync(database, members, new Context(results, now, DeletesAccount: false), cancellationToken);
        if (haveLeft) await AssignmentSchedule.UpdateWithheldAsync(new ContextStatements(database), classId, now);
    }

    /// <summary>
    /// Makes nameless rows of learners: results and times stay, as the class's totals need them; names, texts and the way to their work go. Staff leave nothing that
    /// counts, so their rows go whole. What belongs to a person and not to the class (reviews, certificates that count, events that wait) goes with the account.
    /// </summary>
    private static async Task EraseMembersAsync(
        KafkaQuizDbContext database, List<Guid> members, Context context, CancellationToken cancellationToken)
    {
        var now = context.Now;
        await DetachAttemptsAsync(database, members, exceptAssignments: [], context, cancellationToken);
        await database.Set<AssignmentStanding>().Where(standing => members.Contains(standing.MemberId)).ExecuteUpdateAsync(
            set => set.SetProperty(standing => standing.Comment, "").SetProperty(standing => standing.WorkId, (Guid?)null), cancellationToken);
        await database.Set<GradeChange>().Where(change => members.Contains(change.MemberId)).ExecuteUpdateAsync(
            set => set.SetProperty(change => change.Why, "").SetProperty(change => change.Comment, ""), cancellationToken);
        await database.Set<FinalGradeChange>().Where(change => change.MemberId != null && members.Contains(change.MemberId.Value))
            .ExecuteUpdateAsync(set => set.SetProperty(change => change.Why, ""), cancellationToken);
        await database.Set<ClassInvitation>().Where(invitation => members.Contains(invitation.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<WaitingMail>().Where(mail => members.Contains(mail.PersonId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<ClassMessage>().Where(message => message.MemberId != null && members.Contains(message.MemberId.Value)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<ClassMessageRead>().Where(read => members.Contains(read.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<DueReminder>().Where(reminder => members.Contains(reminder.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<RosterOptOut>().Where(optOut => members.Contains(optOut.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await DeleteCorrespondenceAsync(database, members, cancellationToken);
        await database.Set<LtiScore>().Where(score => members.Contains(score.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<LtiMember>().Where(link => members.Contains(link.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await DeleteRosterChangesAsync(database, members, cancellationToken);
        await DetachLevelChecksAsync(database, members, cancellationToken);
        await LessonWrites.DeleteAnswersAsync(database, members, cancellationToken);
        var rows = database.Set<ClassMember>().Where(member => members.Contains(member.Id));
        // Of a completion that was taken back nobody needs to know the reason any more, nor whose name its certificate had.
        var revoked = database.Set<CompletedCourse>().Where(completed => completed.RevokedAt != null && rows.Any(member => member.ClassId == completed.ClassId && member.UserId == completed.LearnerId));
        await database.Set<IssuedCertificate>().Where(certificate => certificate.RevokedAt != null && revoked.Any(completed => completed.Id == certificate.CompletionId))
            .ExecuteUpdateAsync(set => set.SetProperty(certificate => certificate.Name, "").SetProperty(certificate => certificate.RevokedReason, ""), cancellationToken);
        await revoked.ExecuteUpdateAsync(set => set.SetProperty(completed => completed.RevokedReason, ""), cancellationToken);
        await database.Set<CompletedCourse>()
            .Where(completed => completed.KeepDecisions != null)
            .Where(completed => rows.Any(member => member.ClassId == completed.ClassId && member.UserId == completed.LearnerId))
            .ExecuteUpdateAsync(set => set.SetProperty(completed => completed.KeepDecisions, (string?)null), cancellationToken);
        await rows.Where(member => member.Role != ClassRole.Learner).ExecuteDeleteAsync(cancellationToken);
        // Who completed the class goes on counting among those who did.
        var valid = database.Set<CompletedCourse>().Where(completed => completed.RevokedAt == null);
        await rows.Where(member => valid.Any(completed => completed.ClassId == member.ClassId && completed.LearnerId == member.UserId))
            .ExecuteUpdateAsync(set => set.SetProperty(member => member.HadCompleted, true), cancellationToken);
        await rows.ExecuteUpdateAsync(
            set => set.SetProperty(member => member.UserId, (Guid?)null).SetProperty(member => member.Name, "").SetProperty(member => member.StudentNumber, "")
                .SetProperty(member => member.Department, "").SetProperty(member => member.Email, "").SetProperty(member => member.GroupName, "")
                .SetProperty(member => member.Team, "").SetProperty(member => member.IsUnverified, false)
                .SetProperty(member => member.CertificateName, "").SetProperty(member => member.RequestedCertificateName, "")
                .SetProperty(member => member.LeaveRequestedAt, (DateTimeOffset?)null)
                .SetProperty(member => member.MoreTime, 0).SetProperty(member => member.NewsReadAt, (DateTimeOffset?)null).SetProperty(member => member.ErasedAt, now),
            cancellationToken);
    }

    private static async Task DetachAttemptsAsync(
        KafkaQuizDbContext database, List<Guid> members, List<Guid> exceptAssignments, Context context, CancellationToken cancellationToken)
    {
        await FirstAttempts.KeepStartsAsync(database, members, cancellationToken);
        var statements = new ContextStatements(database);
        var waiting = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => members.Contains(standing.MemberId) && standing.AwaitsMarking
                && !exceptAssignments.Contains(standing.AssignmentId))
            .ToListAsync(cancellationToken);
        foreach (var standing in waiting)
            await context.Results.CountMarkedWorkAsync(statements, standing, context.DeletesAccount, context.Now);

        // The attempts are the learner's own again, also those whose results nobody released; without them a result is not counted anew and stays as it is.
        var attempts = database.Set<AssignedAttempt>()
            .Where(attempt => members.Contains(attempt.MemberId) && !exceptAssignments.Contains(attempt.AssignmentId));
        await UnmarkedWork.DeleteAmongAsync(database, attempts, cancellationToken);
        foreach (var held in await attempts.Where(attempt => attempt.HeldBack && attempt.HandedInAt != null).Select(attempt => attempt.AttemptId).ToListAsync(cancellationToken))
            await HeldResults.TellAsync(statements, held);
        await database.Set<RegradeRequest>().Where(request => attempts.Any(attempt => attempt.AttemptId == request.AttemptId)).ExecuteDeleteAsync(cancellationToken);
        await ReleaseLevels.KeepAsync(database, attempts, cancellationToken);
        await attempts.ExecuteDeleteAsync(cancellationToken);
    }

    /// <summary>The checks stay with their learners, and no longer name the class.</summary>
    private static Task<int> DetachLevelChecksAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken)
    {
        var assigned =
            from member in database.Set<ClassMember>()
            where members.Contains(member.Id)
            join round in database.Set<LevelRound>() on member.ClassId equals round.ClassId
            select new { member.UserId, RoundId = round.Id };
        return database.Set<LevelCheck>()
            .Where(check => assigned.Any(one => one.RoundId == check.RoundId && one.UserId == check.LearnerId))
            .ExecuteUpdateAsync(set => set.SetProperty(check => check.RoundId, (Guid?)null), cancellationToken);
    }

    /// <summary>Deletes the members' help requests, comments on steps, stored statuses and record of mails. No class keeps these.</summary>
    public static async Task DeleteCorrespondenceAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken)
    {
        await database.Set<HelpRequest>().Where(request => members.Contains(request.MemberId)).ExecuteDeleteAsync(cancellationToken);
        await WorkLogRows.DeleteCommentsAsync(database, members, cancellationToken);
        await database.Set<MemberStatus>().Where(status => members.Contains(status.MemberId)).ExecuteDeleteAsync(cancellationToken);

        // The text of a mail goes with its last recipient.
        var theirs = database.Set<ClassMailingRecipient>().Where(recipient => members.Contains(recipient.MemberId));
        var others = database.Set<ClassMailingRecipient>().Where(recipient => !members.Contains(recipient.MemberId));
        await database.Set<ClassMailing>()
            .Where(mailing => theirs.Any(to => to.MailingId == mailing.Id) && !others.Any(to => to.MailingId == mailing.Id))
            .ExecuteDeleteAsync(cancellationToken);
        await theirs.ExecuteDeleteAsync(cancellationToken);
    }

    private static Task<int> DeleteRosterChangesAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken) =>
        database.Set<RosterChange>()
            .Where(change => members.Contains(change.MemberId) || members.Contains(change.OtherId))
            .ExecuteDeleteAsync(cancellationToken);

    /// <summary>The figures of an archived class are final, so its learners go on counting.</summary>
    private static Task<int> MarkAsLeftAsync(
        KafkaQuizDbContext database, List<Guid> members, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var running = database.Set<Classroom>().Where(classroom => classroom.ArchivedAt == null).Select(classroom => classroom.Id);
        return database.Set<ClassMember>()
            .Where(member => members.Contains(member.Id) && member.LeftAt == null && running.Contains(member.ClassId))
            .ExecuteUpdateAsync(set => set.SetProperty(member => member.LeftAt, now), cancellationToken);
    }

    /// <summary>Detaches the account from its entries in classes that keep records (<see cref="RecordRetention"/>).</summary>
    /// <returns>The ids of those entries. They keep name, number and grades, and wait for the staff like a request to leave.</returns>
    private static async Task<List<Guid>> KeepRecordsAsync(
        KafkaQuizDbContext database, Guid user, Context context, CancellationToken cancellationToken)
    {
        var enrolments = await (
            from member in database.Set<ClassMember>().AsNoTracking()
            where member.UserId == user
            join classroom in database.Set<Classroom>().AsNoTracking() on member.ClassId equals classroom.Id
            select new { Member = member, Class = classroom }).ToListAsync(cancellationToken);
        List<Guid> kept = [.. enrolments.Where(row => RecordRetention.Years(row.Class, row.Member) > 0).Select(row => row.Member.Id)];
        if (kept.Count == 0) return kept;

        var unmarked = await UnmarkedWork.KeepAsync(database, kept, cancellationToken);
        await DetachAttemptsAsync(database, kept, unmarked, context, cancellationToken);
        await DeleteRosterChangesAsync(database, kept, cancellationToken);
        await DeleteCorrespondenceAsync(database, kept, cancellationToken);
        await database.Set<WaitingMail>().Where(mail => kept.Contains(mail.PersonId)).ExecuteDeleteAsync(cancellationToken);
        foreach (var member in kept) await ResultWriter.KeepEarnedAsync(new ContextStatements(database), member);

        string accountName = await database.Users.Where(row => row.Id == user).Select(row => row.DisplayName).SingleAsync(cancellationToken);
        var completions = database.Set<CompletedCourse>().Where(completed => completed.LearnerId == user && completed.RevokedAt == null);
        await database.Set<ClassMember>().Where(member => kept.Contains(member.Id)).ExecuteUpdateAsync(
            set => set
                .SetProperty(member => member.UserId, (Guid?)null)
                .SetProperty(member => member.Name, member => member.Name == "" ? accountName : member.Name)
                .SetProperty(member => member.HadCompleted, member => completions.Any(completed => completed.ClassId == member.ClassId))
                .SetProperty(member => member.RequestedCertificateName, "")
                .SetProperty(member => member.LeaveRequestedAt, context.Now),
            cancellationToken);
        return kept;
    }

    /// <summary>Gives the attempts that <see cref="AnswerReads"/> counts, the first finished one of each quiz and practice, to a user without a name, an address and a way in.</summary>
    /// <param name="database">In the transaction that deletes the account.</param>
    /// <param name="user">Whose they are.</param>
    /// <param name="assigned">By attempt: the assignment that it was begun for, and whether its result was told to a learner.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    private static async Task KeepCountedAsync(
        KafkaQuizDbContext database, Guid user, Dictionary<Guid, (Guid Assignment, bool IsTold)> assigned, CancellationToken cancellationToken)
    {
        var finished = await database.Set<Attempt>()
            .Where(attempt => attempt.LearnerId == user && attempt.SubmittedAt != null && attempt.RetryOf == null && (attempt.Kind != AttemptKind.ClassQuiz || attempt.Scope == ""))
            .Where(attempt => attempt.Kind != AttemptKind.Review && attempt.Kind != AttemptKind.Trial && attempt.Kind != AttemptKind.MockExam)
            .Select(attempt => new { attempt.Id, attempt.Kind, attempt.Scope, attempt.SubmittedAt }).ToListAsync(cancellationToken);
        // Of composed quizzes the first attempt at each assignment counts, if its result was told.
        finished.RemoveAll(attempt => attempt.Kind == AttemptKind.ClassQuiz && assigned.TryGetValue(attempt.Id, out var place) && !place.IsTold);
        var counted = finished
            .GroupBy(attempt => (attempt.Kind, attempt.Scope, Of: attempt.Kind != AttemptKind.ClassQuiz ? Guid.Empty : assigned.TryGetValue(attempt.Id, out var place) ? place.Assignment : attempt.Id))
            .Select(same => same.OrderBy(attempt => attempt.SubmittedAt).First().Id).ToList();
        if (counted.Count == 0) return;

        var nobody = new User { Id = Guid.NewGuid(), CreatedAt = DateTimeOffset.UnixEpoch };
        database.Add(nobody);
        await database.SaveChangesAsync(cancellationToken);
        await database.Set<Attempt>().Where(attempt => counted.Contains(attempt.Id)).ExecuteUpdateAsync(set => set.SetProperty(attempt => attempt.LearnerId, nobody.Id), cancellationToken);

        // Of the answers only those that were graded, and of these only what was chosen: whatever somebody typed may tell who they are.
        var answers = database.Set<ResponseEntry>().Where(answer => counted.Contains(answer.AttemptId));
        var grades = database.Set<Grade>().Where(grade => counted.Contains(grade.AttemptId));
        await answers.Where(answer => !grades.Any(grade => grade.AttemptId == answer.AttemptId && grade.Position == answer.Position && grade.Sequence == answer.Sequence))
            .ExecuteDeleteAsync(cancellationToken);
        var values = await answers.Select(answer => answer.Value).Distinct().ToListAsync(cancellationToken);
        var chosen = values.FindAll(value => !KindTraits.MayHoldTypedText(value));
        await answers.Where(answer => !chosen.Contains(answer.Value))
            .ExecuteUpdateAsync(set => set.SetProperty(answer => answer.Value, ErasedAnswer), cancellationToken);
        // A marker's comment may quote the essay or address its author.
        await database.Set<EssayMark>().Where(mark => counted.Contains(mark.AttemptId)).ExecuteDeleteAsync(cancellationToken);
        await grades.Where(grade => grade.GradedBy != null && !GradeReasons.Reserved.Contains(grade.Reason))
            .ExecuteUpdateAsync(set => set.SetProperty(grade => grade.Reason, ""), cancellationToken);
    }

    private sealed record Context(ResultWriter Results, DateTimeOffset Now, bool DeletesAccount);
}
