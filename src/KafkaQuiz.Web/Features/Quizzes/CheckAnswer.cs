using KafkaQuiz.Data.Attempts;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// Tells, in a practice with feedback after each question, whether the answer in force is right. It is then graded and takes no other
/// answer that counts. Where it is not right the learner may go on trying (<see cref="TryAgain"/>), and is asked again later (<see cref="RetryWrong"/>).
/// </summary>
internal sealed class CheckAnswer(GradeAttempt grading, AttemptReader reader, TimeProvider time)
{
    internal enum Outcome
    {
        Done,
        NotFound,
        Submitted,

        /// <summary>The attempt tells at its end.</summary>
        AtTheEnd,

        /// <summary>There is no answer, or none that can be read; nothing was graded.</summary>
        NothingToCheck,

        /// <summary>Answers kept coming; nothing was graded.</summary>
        Busy,

        /// <summary>The question is asked in an exam of the learner's; nothing was graded.</summary>
        HeldBack,
    }

    public async Task<Outcome> HandleAsync(Guid learner, Guid id, int position, CancellationToken cancellationToken)
    {
        if (await reader.FindAsync(learner, id, cancellationToken) is not { } attempt) return Outcome.NotFound;
        if (attempt.Items.FirstOrDefault(item => item.Position == position) is not { } item) return Outcome.NotFound;
        if (attempt.IsSubmitted) return Outcome.Submitted;
        if (attempt.Attempt.Feedback != FeedbackTiming.Each) return Outcome.AtTheEnd;
        // An answer that cannot be read (a word where a number is asked) costs nothing: the learner is told and may change it.
        if (item.Grade is null && item.Judge().Status != Assessment.Grading.GradeStatus.Graded) return Outcome.NothingToCheck;
        var (graded, _) = await grading.HandleAsync(
            attempt, time.GetUtcNow(), one => one.Position == position, GradeReasons.Check, submit: false, ifOverdue: false,
            cancellationToken);
        return graded switch
        {
            GradeOutcome.Done => Outcome.Done,
            GradeOutcome.NotFound => Outcome.NotFound,
            GradeOutcome.Submitted => Outcome.Submitted,
            GradeOutcome.HeldBack => Outcome.HeldBack,
            _ => Outcome.Busy,
        };
    }
}
