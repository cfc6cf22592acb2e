using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Closes an assignment now, for everybody, extensions included. Attempts that run are handed in with what was saved; those of some learners also by themselves.</summary>
internal sealed class CloseAssignment(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, OverdueAttempts overdue, SubmitAttempt submit, TimeProvider time)
{
    /// <summary>Hands in the attempts of some learners that run, with what was saved. The assignment stays open, for them too if they have attempts left.</summary>
    /// <returns>How many were handed in.</returns>
    public async Task<ClassAnswer<int>> HandInAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, IReadOnlyCollection<Guid> members, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        var stored = database.Set<Assignment>().AsNoTracking().Where(row => row.Id == assignmentId && row.ClassId == classId);
        if (!await stored.AnyAsync(cancellationToken)) return new Missing();
        var submitted = await SubmitQuizzesAsync(assignmentId, [.. members.Distinct()], cancellationToken);
        return await database.InOneTransactionAsync(
            async () =>
            {
                var exam = await stored.SingleAsync(cancellationToken);
                var statements = new ContextStatements(database);
                var now = time.GetUtcNow();
                var edit = new ResultEdit(GradeChangeKind.HandedInByStaff, user.UserId(), StandardReasons.HandedInByStaff, now);
                if (!exam.IsPracticalExam()) return (await results.ApplyAsync(statements, exam, submitted, _ => { }, edit)).Count;

                // Its work is graded already, so the attempt only has to end.
                var roll = await ExamRoll.ReadAsync(statements, exam);
                var running = roll.GetRunning(now).Select(attempt => attempt.MemberId).Intersect(members).ToList();
                return (await results.ApplyAsync(statements, exam, running, standing => standing.ExamHandedInAt = now, edit)).Count;
            },
            cancellationToken);
    }

    /// <returns>How many attempts were running.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        var closed = await database.InOneTransactionAsync<ClassAnswer<int>>(
            async () =>
            {
                var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == assignmentId && one.ClassId == classId, cancellationToken);
                if (assignment is null) return new Missing();
                // Of offline work nothing is missing because it closed: whoever has no grade yet would get 0.
                if (assignment.Kind == AssignmentKind.Offline) return 0;
                var statements = new ContextStatements(database);
                var standings = await ResultRows.StandingsAsync(statements, assignmentId);
                var running = await ExamAttempts.ReadUnfinishedAsync(statements, assignment, standings, time.GetUtcNow());
                // A sitting that has not opened still takes place.
                var before = standings.Values
                    .Where(standing => !(standing.SittingOpensAt > time.GetUtcNow()))
                    .ToDictionary(standing => standing.MemberId, standing => AssignmentTimes.Of(assignment, standing));

                // As it is stored: what ends now is over for whoever asks next.
                var now = new DateTimeOffset(UtcInstantConverter.ToStored(time.GetUtcNow()));
                await ResultWriter.HandInExtendedAttemptsAsync(statements, assignment, user.UserId(), StandardReasons.Closed, now);
                await CloseAsync(assignment, now, cancellationToken);
                await CloseOpenSittingsAsync(statements, assignment, now);
                await results.ApplyAsync(
                    statements,
                    assignment,
                    before.Keys,
                    standing => standing.Grant(grants => grants.EndAt(before[standing.MemberId], assignment, now)),
                    new ResultEdit(GradeChangeKind.Closed, user.UserId(), StandardReasons.Closed, now));
                await AssignmentSchedule.UpdateAsync(statements, assignment, now);
                return running.Count;
            },
            cancellationToken);
        if (closed is int and > 0) await overdue.SubmitAsync(cancellationToken);
        return closed;
    }

    private static async Task CloseOpenSittingsAsync(ContextStatements statements, Assignment assignment, DateTimeOffset now)
    {
        var sittings = assignment.GetSittings().ConvertAll(sitting => sitting.IsOpen(now) ? sitting with { ClosedEarlyAt = now } : sitting);
        if (sittings.Count > 0) await SittingPlacement.SaveAsync(statements, assignment, sittings, now);
    }

    /// <summary>Moves the times of all to now, and keeps the planned ones for a copy of the class.</summary>
    private async Task CloseAsync(Assignment assignment, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (AssignmentTimes.Of(assignment, null).IsOver(now)) return;
        var (plannedDueAt, plannedClosesAt) = (assignment.DueAt, assignment.ClosesAt);
        assignment.DueAt = assignment.DueAt > now ? now : assignment.DueAt;
        assignment.ClosesAt = now;
        assignment.ClosedEarlyAt = now;
        await database.Set<Assignment>().Where(row => row.Id == assignment.Id).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.DueAt, assignment.DueAt)
                .SetProperty(row => row.ClosesAt, assignment.ClosesAt)
                .SetProperty(row => row.ClosedEarlyAt, now)
                .SetProperty(row => row.PlannedDueAt, plannedDueAt)
                .SetProperty(row => row.PlannedClosesAt, plannedClosesAt),
            cancellationToken);
    }

    /// <summary>Each attempt is graded in a transaction of its own.</summary>
    /// <returns>The members whose attempt was submitted.</returns>
    private async Task<List<Guid>> SubmitQuizzesAsync(Guid assignmentId, List<Guid> members, CancellationToken cancellationToken)
    {
        var running = await (
            from assigned in database.Set<AssignedAttempt>()
            where assigned.AssignmentId == assignmentId && assigned.HandedInAt == null && members.Contains(assigned.MemberId)
            join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
            select new { attempt.Id, attempt.LearnerId, assigned.MemberId }).ToListAsync(cancellationToken);
        var submitted = new List<Guid>();
        foreach (var attempt in running)
        {
            var (outcome, _) = await submit.HandleForStaffAsync(attempt.LearnerId, attempt.Id, cancellationToken);
            if (outcome == GradeOutcome.Done) submitted.Add(attempt.MemberId);
        }

        return submitted;
    }
}
