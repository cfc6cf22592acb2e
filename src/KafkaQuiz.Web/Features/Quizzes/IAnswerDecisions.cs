using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Applies the regrades, marks and overrides in force. A higher feature implements it.</summary>
internal interface IAnswerDecisions
{
    /// <summary>Adds a second grade to each newly graded answer whose points a decision changes.</summary>
    ValueTask<NewGrades> ApplyAsync(IWriteTransaction database, RunAttempt attempt, NewGrades automatic);

    /// <summary>Applies the regrades that skipped a member while they were removed. It leaves locked grades as they are.</summary>
    ValueTask CatchUpAsync(IWriteTransaction database, Guid classId, Guid memberId, Guid by, DateTimeOffset now);
}
