using System.Text.Json;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Events;

namespace KafkaQuiz.Web.Features.Completion;

/// <summary>The worker's step that records a completion of the course, once, with the rule of that moment.</summary>
internal sealed class RecordCompletion(
    KafkaQuizDbContext database,
    IDatabaseReader reader,
    CurrentCourse course,
    LearnerEvents events,
    TimeProvider time,
    ILogger<RecordCompletion> log)
{
    private static readonly JsonSerializerOptions json = CompletionJson.Options;

    public async Task HandleAsync(Guid learner, CancellationToken cancellationToken)
    {
        var completions = database.Set<CompletedCourse>();
        if (await completions.AnyAsync(completed => completed.LearnerId == learner && completed.ClassId == null, cancellationToken)) return;

        var content = course.Content;
        var labs = (await reader.ReadLatestAsync(state => CompletedWork.FirstLabsAsync(state, [learner]), cancellationToken))[learner].ToList();
        if (!content.Course.Completion.RequiredLabs.All(lab => labs.Exists(done => done.Id == lab))) return;
        if (CompletionRecord.Of(content, await QuizzesAsync(learner, cancellationToken), labs) is not { } record) return;

        var now = time.GetUtcNow();
        var completion = new CompletedCourse
        {
            Id = Guid.CreateVersion7(now),
            LearnerId = learner,
            CompletedAt = record.At,
            RecordedAt = now,
            CourseVersion = content.Version,
            TitleKo = content.Course.Title.Ko,
            TitleEn = content.Course.Title.En,
            Record = CompletionJson.Write(record),
            // The course asks for no exam: only a class can.
            InExam = false,
        };
        var added = await database.InOneTransactionAsync(
            async () =>
            {
                if (!await database.InsertIfAbsentAsync(completion, cancellationToken)) return false;
                await events.CourseCompletedAsync(new ContextStatements(database), completion);

                // A class may be completed with the course.
                await DueMarks.MarkLearnerAsync(new ContextStatements(database), learner);
                return true;
            },
            cancellationToken);
        if (added) log.LogInformation("{Learner} completed the course", learner);
    }

    /// <summary>The rule and what met it, as it was written; not for the completion of a class.</summary>
    public static CompletionRecord Read(CompletedCourse completed) => JsonSerializer.Deserialize<CompletionRecord>(completed.Record, json)!;

    private async Task<List<QuizResult>> QuizzesAsync(Guid learner, CancellationToken cancellationToken)
    {
        var quizzes = await database.Set<Attempt>().AsNoTracking()
            .Where(attempt => attempt.LearnerId == learner && attempt.Kind == AttemptKind.ChapterQuiz && attempt.SubmittedAt != null)
            .Select(attempt => new { attempt.Scope, attempt.Points, attempt.MaxPoints, attempt.SubmittedAt }).ToListAsync(cancellationToken);
        return quizzes.ConvertAll(quiz => new QuizResult(
            int.Parse(quiz.Scope, provider: null), Fraction.Parse(quiz.Points!) / Fraction.Parse(quiz.MaxPoints), quiz.SubmittedAt!.Value));
    }
}
