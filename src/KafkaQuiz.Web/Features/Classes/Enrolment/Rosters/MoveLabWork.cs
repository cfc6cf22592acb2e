using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>The part of <see cref="MoveWork"/> that concerns labs. Evidence, sources, logs and regrades come along; clusters do not.</summary>
internal sealed class MoveLabWork(KafkaQuizDbContext database, LabExams exams, ResultWriter results, TimeProvider time)
{
    /// <summary>
    /// Copies an account's graded sessions of the labs that a class is assigned. They are not moved, because the same work may count in
    /// another class of that account. What an exam withholds is left out: the copy would count at once.
    /// </summary>
    /// <returns>The ids of the copies.</returns>
    public async Task<List<Guid>> CopyAsync(Guid classId, Guid from, Guid to, CancellationToken cancellationToken)
    {
        var labs = database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind == AssignmentKind.Lab && assignment.Minutes == 0)
            .Select(assignment => assignment.Scope);
        var sessions = await database.Set<LabSession>().AsNoTracking()
            .Where(session => session.LearnerId == from && labs.Contains(session.LabId))
            .ToListAsync(cancellationToken);
        var copies = new List<Guid>();
        foreach (var session in sessions)
        {
            if (await exams.IsRestrictedAsync(session, cancellationToken)) continue;
            var graded = EvaluationsOf(session.Id).Where(evaluation => evaluation.Graded);
            var evaluations = await graded.AsNoTracking().ToListAsync(cancellationToken);
            if (evaluations.Count == 0) continue;
            var regradings = await database.Set<LabRegrading>().AsNoTracking()
                .Where(regrading => graded.Any(evaluation => evaluation.Id == regrading.EvaluationId))
                .ToListAsync(cancellationToken);
            var sources = await SourcesOf(session.Id).AsNoTracking().ToListAsync(cancellationToken);

            var original = session.Id;
            session.CountsUntil = null;
            AddEnded(session, NewId(), to);
            foreach (var source in sources)
            {
                (source.Id, source.SessionId) = (NewId(), session.Id);
                database.Add(source);
            }

            foreach (var evaluation in evaluations)
                AddCopy(evaluation, session.Id, regradings.FindAll(regrading => regrading.EvaluationId == evaluation.Id));
            await SaveAsync(cancellationToken);
            await WorkLogRows.CopyAsync(database, original, session.Id);
            await RecordCompletionAsync(to, session.LabId, cancellationToken);
            copies.Add(session.Id);
        }

        return copies;
    }

    public async Task DeleteCopiesAsync(List<Guid> copies, CancellationToken cancellationToken)
    {
        var sessions = await database.Set<LabSession>().AsNoTracking().Where(row => copies.Contains(row.Id)).ToListAsync(cancellationToken);
        foreach (var copy in sessions)
        {
            await DeleteCompletionAsync(copy, cancellationToken);
            await database.Set<LabSession>().Where(row => row.Id == copy.Id).ExecuteDeleteAsync(cancellationToken);
            await RecordCompletionAsync(copy.LearnerId, copy.LabId, cancellationToken);
        }
    }

    /// <summary>Gives each of two members the other's attempts at a practical exam, if there are any. Doing it again undoes it.</summary>
    public async Task ExchangeExamAsync(Guid examId, MemberRecord first, MemberRecord second, CancellationToken cancellationToken)
    {
        var exam = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(row => row.Id == examId, cancellationToken);
        if (exam is null) return;

        var (firstAccount, secondAccount) = (first.UserId!.Value, second.UserId!.Value);
        await ResultWriter.ExchangeHandInsAsync(new ContextStatements(database), examId, first.Id, second.Id);
        foreach (var (firstSession, secondSession) in exam.GetSessionIds(first.Id).Zip(exam.GetSessionIds(second.Id)))
        {
            var temporary = NewId();
            await MoveSessionAsync(firstSession, temporary, secondAccount, cancellationToken);
            await MoveSessionAsync(secondSession, firstSession, firstAccount, cancellationToken);
            await MoveSessionAsync(temporary, secondSession, secondAccount, cancellationToken);
        }

        // A session that a make-up's record names moves together with that record.
        var earlier = await database.Set<LabSession>()
            .Where(row => row.ExamId == examId && row.CountsUntil != null)
            .Where(row => row.LearnerId == firstAccount || row.LearnerId == secondAccount)
            .Select(row => new { row.Id, row.LearnerId })
            .ToListAsync(cancellationToken);
        foreach (var session in earlier.Where(row => !exam.GetRetakes().Any(retake => retake.SessionId == row.Id)))
            await MoveDetachedExamAsync(session.Id, session.LearnerId == firstAccount ? secondAccount : firstAccount, cancellationToken);

        // A withheld result keeps its work out of homework, so it must have arrived before any homework is counted again.
        if (!exam.HoldsResults(time.GetUtcNow())) return;
        foreach (var member in (Guid[])[first.Id, second.Id])
            await results.RecountAsync(new ContextStatements(database), examId, member, ResultCause.Enrolment, time.GetUtcNow());
    }

    /// <summary>
    /// Stores a member's attempt at a practical exam as ended sessions under new ids, so that they can start another. It goes on counting.
    /// </summary>
    /// <returns>The new id of its first part.</returns>
    public async Task<Guid> DetachExamAsync(Assignment exam, ClassMember member, ExamAttempt attempt, CancellationToken cancellationToken)
    {
        var detached = new List<Guid>();
        foreach (var session in exam.GetSessionIds(member.Id))
        {
            detached.Add(NewId());
            await MoveSessionAsync(session, detached[^1], member.UserId!.Value, cancellationToken);
        }

        await MarkAsync(detached, exam.Id, PracticalExams.LastCountedAt(attempt.HandedInAt, attempt.EndsAt!.Value), cancellationToken);
        return detached[0];
    }

    /// <summary>Undoes <see cref="DetachExamAsync"/> for a member who has not started again.</summary>
    /// <returns>False if the member's account has no such session.</returns>
    public async Task<bool> ReattachExamAsync(Assignment exam, ClassMember member, Guid firstPart, CancellationToken cancellationToken)
    {
        if (member.UserId is not { } owner) return false;
        var own = database.Set<LabSession>().AsNoTracking().Where(row => row.LearnerId == owner);
        if (await own.SingleOrDefaultAsync(row => row.Id == firstPart, cancellationToken) is not { } first) return false;

        var others = await own.Where(row => row.ExamId == exam.Id && row.CountsUntil != null)
            .Where(row => row.StartedAt == first.StartedAt && row.LabId != first.LabId)
            .ToListAsync(cancellationToken);
        foreach (var session in others.DistinctBy(row => row.LabId).Append(first))
            await MoveSessionAsync(session.Id, exam.GetSessionId(member.Id, session.LabId), owner, cancellationToken);
        await MarkAsync(exam.GetSessionIds(member.Id), exam.Id, countsUntil: null, cancellationToken);
        return true;
    }

    /// <summary>Gives the session that <see cref="DetachExamAsync"/> returned to another account.</summary>
    /// <returns>Its new id.</returns>
    public async Task<Guid> MoveDetachedExamAsync(Guid practice, Guid owner, CancellationToken cancellationToken)
    {
        var moved = NewId();
        await MoveSessionAsync(practice, moved, owner, cancellationToken);
        return moved;
    }

    private Task<int> MarkAsync(List<Guid> sessions, Guid exam, DateTimeOffset? countsUntil, CancellationToken cancellationToken) =>
        database.Set<LabSession>().Where(row => sessions.Contains(row.Id)).ExecuteUpdateAsync(
            set => set.SetProperty(row => row.ExamId, exam).SetProperty(row => row.CountsUntil, countsUntil),
            cancellationToken);

    /// <summary>The id of an exam's session is derived from its member, so moving it means storing it under another id.</summary>
    private async Task MoveSessionAsync(Guid id, Guid newId, Guid owner, CancellationToken cancellationToken)
    {
        var stored = database.Set<LabSession>().Where(row => row.Id == id);
        if (await stored.AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } session) return;
        var formerOwner = session.LearnerId;
        await DeleteCompletionAsync(session, cancellationToken);

        AddEnded(session, newId, owner);
        await SaveAsync(cancellationToken);
        await EvaluationsOf(id).ExecuteUpdateAsync(set => set.SetProperty(evaluation => evaluation.SessionId, newId), cancellationToken);
        await SourcesOf(id).ExecuteUpdateAsync(set => set.SetProperty(source => source.SessionId, newId), cancellationToken);
        await database.Set<ProgramDraft>().Where(draft => draft.SessionId == id)
            .ExecuteUpdateAsync(set => set.SetProperty(draft => draft.SessionId, newId), cancellationToken);
        await WorkLogRows.MoveAsync(database, id, newId, cancellationToken);
        await stored.ExecuteDeleteAsync(cancellationToken);
        await RecordCompletionAsync(formerOwner, session.LabId, cancellationToken);
        await RecordCompletionAsync(owner, session.LabId, cancellationToken);
    }

    private void AddEnded(LabSession session, Guid id, Guid owner)
    {
        session.Id = id;
        session.LearnerId = owner;
        session.EndedAt ??= time.GetUtcNow();
        session.IsSetAside = false;
        session.ProtectedPassword = null;
        session.Watcher = null;
        session.WatchedUntil = null;
        database.Add(session);
    }

    private void AddCopy(LabEvaluation evaluation, Guid session, List<LabRegrading> regradings)
    {
        evaluation.Id = NewId();
        evaluation.SessionId = session;
        database.Add(evaluation);
        foreach (var regrading in regradings)
        {
            regrading.Id = NewId();
            regrading.EvaluationId = evaluation.Id;
            database.Add(regrading);
        }
    }

    private Task<int> DeleteCompletionAsync(LabSession session, CancellationToken cancellationToken)
    {
        var evaluations = EvaluationsOf(session.Id).Select(evaluation => evaluation.Id);
        return database.Set<LabCompletion>()
            .Where(completion => completion.LearnerId == session.LearnerId && evaluations.Contains(completion.EvaluationId))
            .ExecuteDeleteAsync(cancellationToken);
    }

    private async Task RecordCompletionAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        var completedLater = database.Set<LabRegrading>().Where(regrading => regrading.Complete)
            .Select(regrading => regrading.EvaluationId);
        var first = await database.Set<LabEvaluation>()
            .Where(evaluation => evaluation.Session!.LearnerId == learner && evaluation.Session.LabId == lab)
            .Where(evaluation => evaluation.Complete || completedLater.Contains(evaluation.Id))
            .OrderBy(evaluation => evaluation.TakenAt)
            .Select(evaluation => new { evaluation.Id, evaluation.TakenAt })
            .FirstOrDefaultAsync(cancellationToken);
        if (first is null) return;
        var completion = new LabCompletion { LearnerId = learner, LabId = lab, EvaluationId = first.Id, CompletedAt = first.TakenAt };
        await LabWrites.Completions.InsertAsync(new ContextStatements(database), completion);
    }

    private IQueryable<LabEvaluation> EvaluationsOf(Guid session) =>
        database.Set<LabEvaluation>().Where(evaluation => evaluation.SessionId == session);

    private IQueryable<ProgramSource> SourcesOf(Guid session) => database.Set<ProgramSource>().Where(source => source.SessionId == session);

    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }

    private Guid NewId() => Guid.CreateVersion7(time.GetUtcNow());
}
