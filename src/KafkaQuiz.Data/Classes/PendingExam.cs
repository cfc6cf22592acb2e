using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Data.Classes;

/// <summary>An exam whose questions are still secret.</summary>
/// <param name="Id">Its assignment.</param>
/// <param name="IsDraft">A draft keeps its questions out of draws, but hides no key: learners must not notice it.</param>
/// <param name="Plan">What it asks.</param>
public sealed record PendingExam(Guid Id, Guid ClassId, bool IsDraft, QuizPlan Plan)
{
    /// <summary>It has opened and shows results at once, so it hides keys only in other assignments.</summary>
    public bool ShowsOwnResults { get; init; }

    /// <summary>It is pending only because its keys are not released, so it hides nothing in results without keys.</summary>
    public bool HidesOnlyKeys { get; init; }

    /// <summary>Whether the result of an assignment must hide a question for the sake of this exam.</summary>
    public bool Hides(string question, Guid assignmentId) => !IsDraft && !(ShowsOwnResults && Id == assignmentId) && MayAsk(question);

    /// <summary>Whether it picks the question or draws it from a private bank or the exam pool. Public draws reserve nothing.</summary>
    public bool MayAsk(string question) =>
        Plan.Picked.Contains(question)
        || Plan.DrawsFromExamPool(question)
        || (OwnQuestion.IsOwn(question) && Plan.DrawsFrom(OwnQuestion.GetBankKey(question)));
}
