using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Events;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Grades answers and writes the grades, again from the start where an answer came in between. Shared by check and submit.</summary>
internal sealed class GradeAttempt(
    AttemptReader reader, IDurableWriter writer, ResultWriter results, LearnerEvents events, IAnswerDecisions decisions)
{
    /// <summary>How often an answer may come in between before the learner is asked to try again.</summary>
    private const int Tries = 5;

    /// <param name="attempt">As it was read for its learner. It is read again if it has changed since.</param>
    /// <param name="askedAt">When the request arrived. The grades get this time, or that of an answer that came in between.</param>
    /// <param name="which">The positions to grade; those that have a grade keep it.</param>
    /// <param name="reason">For the ledger.</param>
    /// <param name="submit">Whether the attempt ends with this.</param>
    /// <param name="ifOverdue">Only if its time is over: somebody may have given it more since that was looked up.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>What became of it, and the attempt as it stands then; null where it was not found.</returns>
    public async Task<(GradeOutcome Outcome, RunAttempt? Run)> HandleAsync(
        RunAttempt attempt,
        DateTimeOffset askedAt,
        Func<RunItem, bool> which,
        string reason,
        bool submit,
        bool ifOverdue,
        CancellationToken cancellationToken)
    {
        var (learner, id) = (attempt.Attempt.LearnerId, attempt.Attempt.Id);
        for (int tried = 0; ; tried++)
        {
            if (attempt.IsSubmitted) return (GradeOutcome.Submitted, attempt);
            if (!submit && attempt.Items.Any(item => attempt.MustWaitForGrading(item) && which(item)))
                return (GradeOutcome.HeldBack, attempt);
            // As it is stored, so that this answer and a later reading of the attempt say the same.
            var now = new DateTimeOffset(UtcInstantConverter.ToStored(askedAt));
            bool isOverdue = submit && attempt.IsOverdue(now);
            if (ifOverdue && !isOverdue) return (GradeOutcome.Changed, attempt);
            // Whoever hands in an overdue attempt, and whenever: it is as it was when its time was over.
            if (isOverdue) now = attempt.ClosesAt!.Value;
            var grading = ToGrade(attempt, which, reason, submit) with { IsOverdue = isOverdue };
            if (grading.Grades.Count == 0 && !submit) return (GradeOutcome.Done, attempt);
            var stored = grading;
            var outcome = await writer.WriteForLearnerAsync(
                learner,
                async database =>
                {
                    // The transaction may run again.
                    stored = grading;
                    var toWrite = grading with
                    {
                        ApplyDecisions = async state => stored = await decisions.ApplyAsync(state, attempt, grading),
                    };
                    var written = await AttemptWrites.GradeAsync(database, results, learner, id, toWrite, now);
                    if (written == GradeOutcome.Done && stored.SubmittedWithPoints is { } points)
                        await events.SubmittedAsync(database, attempt.Attempt, points, now);
                    return written;
                },
                cancellationToken);
            // The write has decided whether the attempt now waits for a marker, and which decisions apply.
            bool hasDecisions = stored.Grades.Count > grading.Grades.Count;
            // The last attempt at a make-up exam ends the hiding of that exam's own questions.
            bool mayRevealKeys = submit && attempt is { Assigned: not null, IsHeldBack: false } && attempt.Items.Any(attempt.IsWithheld);
            if (outcome == GradeOutcome.Done && (hasDecisions || mayRevealKeys || grading.Grades.Any(grade => grade.IsPending)))
                return (outcome, await reader.FindAsync(learner, id, cancellationToken));
            if (outcome == GradeOutcome.Done) return (outcome, After(attempt, grading, now));
            if (outcome == GradeOutcome.NotFound || (outcome == GradeOutcome.Changed && tried == Tries)) return (outcome, attempt);

            if (await reader.FindAsync(learner, id, cancellationToken) is not { } current) return (GradeOutcome.NotFound, null);
            // Another request submitted it and the staff reopened it, which this older request must not undo.
            if (current is { Assigned: not null, IsSubmitted: false } && current.GradesSeen != attempt.GradesSeen)
                return (GradeOutcome.Changed, current);
            attempt = current;
            askedAt = current.Items.SelectMany(item => item.Log).Select(entry => entry.GivenAt).Append(askedAt).Max();
        }
    }

    private static RunAttempt After(RunAttempt before, NewGrades grading, DateTimeOffset now)
    {
        var given = grading.Grades.ToDictionary(grade => grade.Position);
        if (grading.SubmittedWithPoints is { } points) (before.Attempt.SubmittedAt, before.Attempt.Points) = (now, points);
        before.Attempt.HasDeferredGrades = grading.HasDeferredGrades;
        return before with { Items = [.. before.Items.Select(item => given.TryGetValue(item.Position, out var grade) ? item with { Grade = grade } : item)] };
    }

    /// <summary>Grades the chosen answers that have no grade, except those that must wait. It writes nothing.</summary>
    public static NewGrades ToGrade(RunAttempt attempt, Func<RunItem, bool> which, string reason, bool submit)
    {
        var points = Fraction.Zero;
        var grades = new List<Grade>();
        foreach (var item in attempt.Items)
        {
            if (item.Grade is not null)
            {
                points += item.Points;
                continue;
            }

            if (!which(item) || attempt.MustWaitForGrading(item)) continue;
            var graded = item.Judge();
            // In a practice an answer that was not given says nothing of the learner: without a grade it changes no progress.
            // The same goes for a mock exam, or giving one up would erase what the learner knows all over the course.
            if (graded.Status == GradeStatus.Unanswered && (!attempt.Attempt.Kind.IsQuiz() || attempt.IsMockExam)) continue;
            points += graded.Points;
            grades.Add(new Grade
            {
                AttemptId = attempt.Attempt.Id,
                Position = item.Position,
                Revision = item.Revision + 1,
                Sequence = item.Sequence,
                Fraction = graded.Fraction.ToString(),
                MaxPoints = Fraction.Of(item.Variant.Points).ToString(),
                GraderVersion = Grader.Version,
                Reason = reason,
                IsPending = graded.Status == GradeStatus.Waiting,
            });
        }

        return new NewGrades(grades, attempt.AnswersSeen, attempt.GradesSeen, submit ? points.ToString() : null)
        {
            HasDeferredGrades = submit && attempt.Items.Any(attempt.MustWaitForGrading),
        };
    }
}
