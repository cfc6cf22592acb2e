using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Events;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Grades answers and writes the grades, again from the start where an answer came in between. Shared by check and submit.</summary>
internal sealed class GradeAttempt(
    AttemptReader reader,
    IDurableWriter writer,
    ResultWriter results,
    LearnerEvents events,
    [FromKeyedServices(GradeAttempt.SubmissionQueue)] RequestQueue submissions,
    TimeProvider time)
{
    /// <summary>The service key of the queue in which submissions of assignments wait.</summary>
    public const string SubmissionQueue = "submissions";

    /// <summary>How often an answer may come in between before the learner is asked to try again.</summary>
    private const int Tries = 5;

    /// <param name="learner">Whose attempt it must be.</param>
    /// <param name="id">The attempt.</param>
    /// <param name="which">The positions to grade; those that have a grade keep it.</param>
    /// <param name="reason">For the ledger.</param>
    /// <param name="submit">Whether the attempt ends with this.</param>
    /// <param name="ifOverdue">Only if its time is over: somebody may have given it more since that was looked up.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>What became of it, and the attempt as it stands then; null where it was not found.</returns>
    public async Task<(GradeOutcome Outcome, RunAttempt? Run)> HandleAsync(
        Guid learner, Guid id, Func<RunItem, bool> which, string reason, bool submit, bool ifOverdue, CancellationToken cancellationToken)
    {
        for (int tried = 0; ; tried++)
        {
            if (await reader.FindAsync(learner, id, cancellationToken) is not { } attempt) return (GradeOutcome.NotFound, null);
            if (attempt.IsSubmitted) return (GradeOutcome.Submitted, attempt);
            // Practising the questions of an exam would tell its answers. Work for a class is handed in all the same.
            if (attempt.Assigned is null && attempt.Items.Any(item => attempt.IsWithheld(item) && item.Grade is null && item.IsAnswered && which(item)))
                return (GradeOutcome.HeldBack, attempt);
            // As it is stored, so that this answer and a later reading of the attempt say the same.
            var now = new DateTimeOffset(UtcInstantConverter.ToStored(time.GetUtcNow()));
            bool isOverdue = submit && attempt.IsOverdue(now);
            if (ifOverdue && !isOverdue) return (GradeOutcome.Changed, attempt);
            // Whoever hands in an overdue attempt, and whenever: it is as it was when its time was over.
            if (isOverdue) now = attempt.Assigned!.ClosesAt!.Value;
            var grading = ToGrade(attempt, which, reason, submit) with { IsOverdue = isOverdue };
            if (grading.Grades.Count == 0 && !submit) return (GradeOutcome.Done, attempt);
            var outcome = submit && attempt.Assigned is not null
                ? await WriteInTurnAsync(attempt.Attempt, grading, now)
                : await WriteAsync(attempt.Attempt, grading, now, cancellationToken);
            // The write has decided whether the attempt now waits for a marker.
            if (outcome == GradeOutcome.Done && grading.Grades.Any(grade => grade.IsPending))
                return (outcome, await reader.FindAsync(learner, id, cancellationToken));
            if (outcome == GradeOutcome.Done) return (outcome, After(attempt, grading, now));
            if (outcome == GradeOutcome.NotFound || (outcome == GradeOutcome.Changed && tried == Tries)) return (outcome, attempt);
        }
    }

    /// <summary>
    /// A class submits together. Only the write waits, so a submission is dated when it arrived and the wait cannot make it late. It is not
    /// cancelled, because a learner who has pressed the button may well close the page.
    /// </summary>
    private Task<GradeOutcome> WriteInTurnAsync(Attempt attempt, NewGrades grading, DateTimeOffset now) =>
        submissions.RunAsync(() => WriteAsync(attempt, grading, now, CancellationToken.None), CancellationToken.None);

    private Task<GradeOutcome> WriteAsync(Attempt attempt, NewGrades grading, DateTimeOffset now, CancellationToken cancellationToken) =>
        writer.WriteForLearnerAsync(
            attempt.LearnerId,
            async database =>
            {
                var written = await AttemptWrites.GradeAsync(database, results, attempt.LearnerId, attempt.Id, grading, now);
                if (written == GradeOutcome.Done && grading.SubmittedWithPoints is { } points)
                    await events.SubmittedAsync(database, attempt, points, now);
                return written;
            },
            cancellationToken);

    private static RunAttempt After(RunAttempt before, NewGrades grading, DateTimeOffset now)
    {
        var given = grading.Grades.ToDictionary(grade => grade.Position);
        if (grading.SubmittedWithPoints is { } points) (before.Attempt.SubmittedAt, before.Attempt.Points) = (now, points);
        return before with { Items = [.. before.Items.Select(item => given.TryGetValue(item.Position, out var grade) ? item with { Grade = grade } : item)] };
    }

    private static NewGrades ToGrade(RunAttempt attempt, Func<RunItem, bool> which, string reason, bool submit)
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

            if (!which(item)) continue;
            var graded = item.Judge();
            // In a practice an answer that was not given says nothing of the learner: without a grade it changes no progress.
            if (graded.Status == GradeStatus.Unanswered && !attempt.Attempt.Kind.IsQuiz()) continue;
            points += graded.Points;
            grades.Add(new Grade
            {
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

        return new NewGrades(grades, attempt.AnswersSeen, attempt.GradesSeen, submit ? points.ToString() : null);
    }
}
