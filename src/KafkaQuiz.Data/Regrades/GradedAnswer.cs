using KafkaQuiz.Data.Attempts;

namespace KafkaQuiz.Data.Regrades;

/// <summary>An answer with its grade in force, and what of its attempt matters for grading it again.</summary>
/// <param name="Grade">The grade in force.</param>
/// <param name="LearnerId">Whose answer it is.</param>
/// <param name="Scope">Of the attempt.</param>
/// <param name="StartedAt">Of the attempt.</param>
/// <param name="SubmittedAt">Null while the attempt runs: a practice may tell after each question.</param>
/// <param name="Points">Of the whole attempt, an exact fraction; null while it runs.</param>
/// <param name="MaxPoints">Of the whole attempt, an exact fraction.</param>
/// <param name="ContentHash">The version of the question that was shown.</param>
/// <param name="Seed">Of its variant.</param>
/// <param name="Value">Canonical JSON of the answer that was graded; null where none was given.</param>
public sealed record GradedAnswer(
    Grade Grade, Guid LearnerId, AttemptKind Kind, string Scope, DateTimeOffset StartedAt, DateTimeOffset? SubmittedAt, string? Points, string MaxPoints,
    string ContentHash, long Seed, string? Value)
{
    /// <summary>The question's full id.</summary>
    public string QuestionId { get; init; } = "";

    /// <summary>The assignment that the attempt was begun for; null for the learner's own.</summary>
    public Guid? AssignmentId { get; init; }
}
