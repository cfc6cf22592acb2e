namespace KafkaQuiz.Content.Plans;

/// <summary>A ready-made schedule for a class, from <c>questions/plans</c>. It has no dates until a start date is chosen.</summary>
/// <param name="Id">The <c>id</c> in its file.</param>
/// <param name="Title">Its name in the list of plans.</param>
/// <param name="Description">Who it is for, and what it contains.</param>
/// <param name="PeriodDays">The length of a period: 7 for a plan in weeks, 1 for one in days.</param>
/// <param name="Categories">Their weights add up to 100.</param>
/// <param name="Assignments">In the order of the file.</param>
public sealed record TermPlan(
    string Id,
    LocalizedText Title,
    LocalizedText Description,
    int PeriodDays,
    IReadOnlyList<PlanCategory> Categories,
    IReadOnlyList<PlanAssignment> Assignments)
{
    /// <summary>Whether it prepares for a job, and not for a period. Its work has no dates, so it needs no start date.</summary>
    public bool IsForRole { get; init; }

    /// <summary>The final total, out of 100, that completion requires; null if it requires none.</summary>
    public decimal? MinTotal { get; init; }

    /// <summary>The result, out of 100, that completion requires in every assignment but the optional ones; null for none.</summary>
    public decimal? MinResult { get; init; }

    /// <summary>The number of days until the last due date; 0 for a self-paced plan.</summary>
    public int Days => PeriodDays * (Assignments.Max(assignment => assignment.Period) ?? 0);
}

/// <summary>A weighted category of a plan's total.</summary>
/// <param name="Title">Its name in the gradebook.</param>
/// <param name="Weight">Percent of the total.</param>
/// <param name="DropLowest">How many of a learner's lowest results in it are dropped.</param>
public sealed record PlanCategory(LocalizedText Title, decimal Weight, int DropLowest);

/// <summary>An assignment of a plan. Exactly one of <see cref="Quiz"/>, <see cref="Lab"/> and <see cref="Exam"/> is set.</summary>
/// <param name="Period">The week or day, from 1, during which it is open; null for no due date.</param>
/// <param name="Category">One of the plan's.</param>
public sealed record PlanAssignment(int? Period, PlanCategory Category)
{
    /// <summary>The number of the chapter whose quiz it is.</summary>
    public string? Quiz { get; init; }

    /// <summary>The id of its lab.</summary>
    public string? Lab { get; init; }

    /// <summary>The exam that it is.</summary>
    public PlanExam? Exam { get; init; }

    /// <summary>Attempts at a quiz or an exam; 0 for no limit.</summary>
    public int Attempts { get; init; }

    /// <summary>The sections whose notes precede it in the list.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether it is exempt from <see cref="TermPlan.MinResult"/>.</summary>
    public bool IsOptional { get; init; }
}

/// <summary>A timed quiz that draws from several chapters.</summary>
/// <param name="Chapters">The numbers of the chapters.</param>
/// <param name="QuestionsPerChapter">How many questions it draws from each.</param>
/// <param name="Minutes">Its time limit.</param>
public sealed record PlanExam(LocalizedText Title, IReadOnlyList<string> Chapters, int QuestionsPerChapter, int Minutes);
