using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>Moves attempts, lab results, read notes and the completion in a merge, and back in its undo. The caller recounts the results.</summary>
internal sealed class MoveWork(KafkaQuizDbContext database, MoveLabWork labs, TimeProvider time)
{
    /// <summary>Whether a member is taking a practical exam that the merge would move, and so cut off from its cluster.</summary>
    public async Task<bool> InterruptsExamAsync(RosterEdit merge, CancellationToken cancellationToken)
    {
        foreach (var exam in await FindPracticalExamsAsync(merge, cancellationToken))
        {
            var atWork = await AssignedLabs.MembersAtWorkAsync(new ContextStatements(database), exam, time.GetUtcNow());
            if (atWork.Overlaps(merge.Before.Select(member => member.Id))) return true;
        }

        return false;
    }

    public async Task<MovedWork> MoveAsync(Guid classId, RosterEdit merge, CancellationToken cancellationToken)
    {
        var (kept, other) = (merge.Before[0], merge.Before[1]);
        var incoming = await FindAttemptsAsync(other.Id, [.. merge.TakenOver, .. merge.Combined], cancellationToken);
        var replaced = await FindAttemptsAsync(kept.Id, merge.TakenOver, cancellationToken);
        await AssignAsync(incoming, kept.Id, kept.UserId, cancellationToken);
        await AssignAsync(replaced, other.Id, other.UserId, cancellationToken);
        await RenumberAsync(merge, cancellationToken);
        if (kept.UserId is not { } account || other.UserId is not { } otherAccount) return new(incoming, [], [], null);

        var exams = (await FindPracticalExamsAsync(merge, cancellationToken)).ConvertAll(exam => exam.Id);
        foreach (var exam in exams) await labs.ExchangeExamAsync(exam, kept, other, cancellationToken);
        await ExchangeRetakesAsync(merge, cancellationToken);
        var copies = await labs.CopyAsync(classId, otherAccount, account, cancellationToken);
        await CopyReadingsAsync(classId, otherAccount, account, cancellationToken);

        var completion = await ValidCompletions(classId, otherAccount).Select(row => (Guid?)row.Id).SingleOrDefaultAsync(cancellationToken);
        bool isMoved = await MoveCompletionAsync(classId, completion, account, cancellationToken);
        return new([.. incoming, .. replaced], exams, copies, isMoved ? completion : null);
    }

    /// <summary>Work that was done since the merge stays with the account that did it.</summary>
    public async Task UndoAsync(Guid classId, RosterEdit merge, MovedWork moved, CancellationToken cancellationToken)
    {
        var (kept, other) = (merge.Before[0], merge.Before[1]);
        foreach (var attempts in moved.Attempts.GroupBy(attempt => (attempt.Member, attempt.Account)))
            await AssignAsync([.. attempts], attempts.Key.Member, attempts.Key.Account, cancellationToken);
        await RenumberAsync(merge, cancellationToken);
        if (kept.UserId is not { } account || other.UserId is not { } otherAccount) return;

        foreach (var exam in moved.PracticalExams) await labs.ExchangeExamAsync(exam, kept, other, cancellationToken);
        await ExchangeRetakesAsync(merge, cancellationToken);
        await labs.DeleteCopiesAsync(moved.CopiedSessions, cancellationToken);
        await DeleteCopiedReadingsAsync(classId, otherAccount, account, cancellationToken);
        await MoveCompletionAsync(classId, moved.Completion, otherAccount, cancellationToken);
    }

    /// <summary>A retake follows the earlier attempt, so that it can still be withdrawn. Doing this again undoes it.</summary>
    private async Task ExchangeRetakesAsync(RosterEdit merge, CancellationToken cancellationToken)
    {
        var exams = database.Set<Assignment>().Where(exam => merge.TakenOver.Contains(exam.Id) && exam.Sittings != "");
        foreach (var exam in await exams.AsNoTracking().ToListAsync(cancellationToken))
        {
            List<ExamSitting> sittings = [];
            foreach (var sitting in exam.GetSittings())
            {
                List<ExamRetake> retakes = [];
                foreach (var retake in sitting.Retakes) retakes.Add(await ExchangeAsync(retake));
                sittings.Add(sitting with { Retakes = retakes });
            }

            exam.SetSittings(sittings);
            await exams.Where(row => row.Id == exam.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Sittings, exam.Sittings), cancellationToken);
        }

        async Task<ExamRetake> ExchangeAsync(ExamRetake retake)
        {
            int side = Array.FindIndex(merge.Before, member => member.Id == retake.Member);
            if (side < 0) return retake;
            var receiver = merge.Before[1 - side];
            if (retake.SessionId is not { } session) return retake with { Member = receiver.Id };
            var moved = await labs.MoveDetachedExamAsync(session, receiver.UserId!.Value, cancellationToken);
            return retake with { Member = receiver.Id, SessionId = moved };
        }
    }

    private async Task<List<Assignment>> FindPracticalExamsAsync(RosterEdit merge, CancellationToken cancellationToken)
    {
        if (merge.TakenOver.Count == 0) return [];
        var assignments = database.Set<Assignment>().AsNoTracking().Where(assignment => merge.TakenOver.Contains(assignment.Id));
        return (await assignments.ToListAsync(cancellationToken)).FindAll(PracticalExams.IsPracticalExam);
    }

    private async Task<List<MovedAttempt>> FindAttemptsAsync(Guid member, List<Guid> assignments, CancellationToken cancellationToken)
    {
        if (assignments.Count == 0) return [];
        return await (
            from assigned in database.Set<AssignedAttempt>()
            where assignments.Contains(assigned.AssignmentId) && assigned.MemberId == member
            join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
            select new MovedAttempt(attempt.Id, assigned.MemberId, attempt.LearnerId)).ToListAsync(cancellationToken);
    }

    private async Task AssignAsync(List<MovedAttempt> attempts, Guid member, Guid? account, CancellationToken cancellationToken)
    {
        if (attempts.Count == 0) return;
        var ids = attempts.ConvertAll(attempt => attempt.Id);
        await database.Set<AssignedAttempt>().Where(assigned => ids.Contains(assigned.AttemptId))
            .ExecuteUpdateAsync(set => set.SetProperty(assigned => assigned.MemberId, member), cancellationToken);
        if (account is { } owner) await AttemptOwners.MoveAsync(database, ids, owner, cancellationToken);
    }

    /// <summary>The number decides which attempt is the last one, so the attempts of two accounts are numbered by their start.</summary>
    private async Task RenumberAsync(RosterEdit merge, CancellationToken cancellationToken)
    {
        List<Guid> assignments = [.. merge.TakenOver, .. merge.Combined];
        if (assignments.Count == 0) return;
        List<Guid> members = [.. merge.Before.Select(member => member.Id)];
        var attempts = await (
            from assigned in database.Set<AssignedAttempt>()
            where assignments.Contains(assigned.AssignmentId) && members.Contains(assigned.MemberId)
            join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
            orderby attempt.StartedAt, assigned.Number
            select assigned).AsTracking().ToListAsync(cancellationToken);
        foreach (var ofMember in attempts.GroupBy(assigned => (assigned.AssignmentId, assigned.MemberId)))
        {
            foreach (var (index, assigned) in ofMember.Index()) assigned.Number = index + 1;
        }

        await database.SaveChangesAsync(cancellationToken);
    }

    private IQueryable<NoteReading> Readings(Guid classId, Guid account) =>
        database.Set<NoteReading>().Where(reading => reading.ClassId == classId && reading.LearnerId == account);

    private async Task CopyReadingsAsync(Guid classId, Guid original, Guid receiver, CancellationToken cancellationToken)
    {
        foreach (var reading in await Readings(classId, original).AsNoTracking().ToListAsync(cancellationToken))
        {
            reading.LearnerId = receiver;
            await database.InsertIfAbsentAsync(reading, cancellationToken);
        }

        await DueMarks.MarkLearnerAsync(new ContextStatements(database), receiver);
    }

    /// <summary>A copy has the time of its original.</summary>
    private async Task DeleteCopiedReadingsAsync(Guid classId, Guid original, Guid receiver, CancellationToken cancellationToken)
    {
        var originals = Readings(classId, original);
        await Readings(classId, receiver).Where(copy => originals.Any(first => first.Note == copy.Note && first.ReadAt == copy.ReadAt))
            .ExecuteDeleteAsync(cancellationToken);
        await DueMarks.MarkLearnerAsync(new ContextStatements(database), receiver);
    }

    private IQueryable<CompletedCourse> ValidCompletions(Guid classId, Guid account) =>
        database.Set<CompletedCourse>().Where(row => row.ClassId == classId && row.LearnerId == account && row.RevokedAt == null);

    /// <returns>False if there is none, or the account has completed the class itself.</returns>
    private async Task<bool> MoveCompletionAsync(Guid classId, Guid? completion, Guid account, CancellationToken cancellationToken)
    {
        if (completion is null || await ValidCompletions(classId, account).AnyAsync(cancellationToken)) return false;
        await database.Set<CompletedCourse>().Where(row => row.Id == completion)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.LearnerId, account), cancellationToken);
        return true;
    }
}
