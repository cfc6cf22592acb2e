namespace KafkaQuiz.Data.Attempts;

/// <summary>
/// What an answer earned, in a ledger that only grows: who said so, when and why. The highest revision of a position is in force. A position
/// with a grade takes no other answer.
/// </summary>
public sealed class Grade
{
    public Guid AttemptId { get; set; }

    public int Position { get; set; }

    /// <summary>1 for the first grade; a regrade or an override adds the next.</summary>
    public int Revision { get; set; }

    /// <summary>Sequence of the answer that was graded; 0 where none was given.</summary>
    public int Sequence { get; set; }

    /// <summary>Share of the points, 0 to 1, exact: <c>2/3</c>.</summary>
    public string Fraction { get; set; } = "";

    /// <summary>Points of the question, an exact fraction.</summary>
    public string MaxPoints { get; set; } = "";

    /// <summary>Version of the rules that graded it; 0 where a person did.</summary>
    public int GraderVersion { get; set; }

    /// <summary>The person who gave it; null where the program did.</summary>
    public Guid? GradedBy { get; set; }

    /// <summary><see cref="GradeReasons"/>, or a person's own words.</summary>
    public string Reason { get; set; } = "";

    public DateTimeOffset GradedAt { get; set; }

    /// <summary>The regrade that gave it; null for all others.</summary>
    public Guid? RegradeId { get; set; }

    /// <summary>Content hash of the corrected version of the question by which it was graded; null for the version that was shown.</summary>
    public string? KeyHash { get; set; }

    /// <summary>The answer waits for a marker. <see cref="Fraction"/> is 0 then, and must not be shown or counted as a result.</summary>
    public bool IsPending { get; set; }
}

/// <summary>Why the program graded.</summary>
public static class GradeReasons
{
    /// <summary>The learner asked to see whether the answer is right.</summary>
    public const string Check = "check";

    /// <summary>The attempt was submitted.</summary>
    public const string Submit = "submit";

    /// <summary>A regrade was undone: the grade is the one from before it.</summary>
    public const string Undo = "undo";

    /// <summary>A person marked an essay.</summary>
    public const string Mark = "mark";

    /// <summary>A rubric item that the mark used was changed.</summary>
    public const string Rubric = "rubric";

    /// <summary>The grade was brought up to date with decisions that were made earlier.</summary>
    public const string Recount = "recount";

    /// <summary>The question's points in the assignment were changed.</summary>
    public const string Reweigh = "reweigh";

    /// <summary>The staff withdrew the points that they had set for the answer.</summary>
    public const string Withdraw = "withdraw";

    /// <summary>Whether a grade holds points that the staff set for this one answer, on appeal or by themselves.</summary>
    public static bool IsOverride(Grade grade) => grade is { RegradeId: null, GradedBy: not null } && !IsReserved(grade.Reason);

    /// <summary>Whether a grade is what the response earned by the key that was shown.</summary>
    public static bool IsAutomatic(Grade grade) => grade is { RegradeId: null, GradedBy: null, Reason: Check or Submit };

    /// <summary>A person's reason as it is stored: it must not be mistaken for one of the program's.</summary>
    public static string FromTyped(string reason) => IsReserved(reason) ? reason + "." : reason;

    internal static readonly string[] Reserved = [Check, Submit, Undo, Mark, Rubric, Recount, Reweigh, Withdraw];

    private static bool IsReserved(string reason) => Reserved.Contains(reason);
}
