namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>The options that apply under a class's own rule and under the course's alike. Null leaves one as it is.</summary>
internal sealed record RuleOptions
{
    /// <summary>Whether work from before the term is refused.</summary>
    public bool? NeedsNewWork { get; init; }

    /// <summary>Whether assigned quizzes decide their chapters.</summary>
    public bool? NeedsAssignedQuizzes { get; init; }

    /// <summary>Whether every weighted exam must be taken.</summary>
    public bool? NeedsExams { get; init; }

    /// <summary>The exams that are exempt from that.</summary>
    public IReadOnlyList<Guid>? OptionalExams { get; init; }
}
