using System.Globalization;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>A result that a class asks for.</summary>
/// <param name="Of">Number of a chapter, or id of an assignment.</param>
/// <param name="Least">Over 0, at most 100.</param>
public sealed record LeastResult(string Of, decimal Least);

/// <summary>What an instructor asks for so that a class is completed: all of it.</summary>
public sealed record ClassRule
{
    /// <summary>Chapters whose quiz must reach a result, in the class or outside it.</summary>
    public IReadOnlyList<LeastResult> Chapters { get; init; } = [];

    /// <summary>Ids of the labs that must be completed.</summary>
    public IReadOnlyList<string> Labs { get; init; } = [];

    /// <summary>The notes that must be marked as read: ids of sections, and of instructors' own notes.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Kinds of evidence that count for the labs.</summary>
    public IReadOnlyList<LabEvidence> Evidence { get; init; } = Enum.GetValues<LabEvidence>();

    /// <summary>Assignments of the class that must reach a result. One that a learner is excused from is not asked of them.</summary>
    public IReadOnlyList<LeastResult> Assignments { get; init; } = [];

    /// <summary>What the total of the class must reach, 0 to 100, with nothing for what was not handed in; null where it does not matter.</summary>
    public decimal? LeastTotal { get; init; }

    /// <summary>Nobody completes the class before; null: from the beginning.</summary>
    public DateTimeOffset? JudgedFrom { get; init; }

    /// <summary>
    /// The class has no completion: nothing is asked for, and nobody completes it. To a program that does not know of this it is a rule that asks for nothing, which completes nobody either.
    /// </summary>
    public bool NoCompletion { get; init; }

    /// <summary>What the course itself asks for, as far as a class can say it.</summary>
    public static ClassRule Of(CourseContent content)
    {
        var asked = content.Course.Completion;
        return new()
        {
            Chapters = [.. content.Course.Chapters.Select(chapter => new LeastResult(chapter.Number.ToString(CultureInfo.InvariantCulture), asked.ChapterPass * 100))],
            Labs = asked.RequiredLabs,
        };
    }
}

/// <summary>How a class was completed: kept as it is, so that neither another rule nor another grade takes it back.</summary>
/// <param name="At">When the last thing that was asked for was met.</param>
/// <param name="Rule">The rule that was in force; null where the class had none and was completed with the course.</param>
/// <param name="Met">All that the rule asked for, with the results that met it.</param>
/// <param name="Course">How the course was completed; null where the class had a rule of its own.</param>
public sealed record ClassRecord(DateTimeOffset At, ClassRule? Rule, IReadOnlyList<Requirement> Met, CompletionRecord? Course)
{
    /// <summary>For a completion with the course: its requirements, with how each was met. Older records have none.</summary>
    public IReadOnlyList<Requirement>? MetWithCourse { get; init; }

    /// <summary>Whether each requirement is dated by the work that first met it. Older records have the time of evaluation.</summary>
    public bool HasWorkDates { get; init; }

    /// <summary>The exams that the learner took under exam conditions. Older records have no list.</summary>
    public IReadOnlyList<TakenExam>? Exams { get; init; }
}

/// <summary>An exam as a certificate names it.</summary>
/// <param name="Title">The title that the instructor gave it; may be empty.</param>
/// <param name="Practical">True for a practical exam, false for a quiz exam.</param>
public sealed record TakenExam(string Title, bool Practical);
