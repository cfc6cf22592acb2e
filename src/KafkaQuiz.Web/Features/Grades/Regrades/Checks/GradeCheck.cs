using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Why an answer's stored points differ from what it would earn today.</summary>
public enum GradeDifferenceKind
{
    /// <summary>A regrade, mark or override in force has not reached it.</summary>
    Decision,

    /// <summary>The question's points were changed after the attempt began.</summary>
    Points,

    /// <summary>The question's key was changed after the attempt began, and it has not been regraded.</summary>
    Key,

    /// <summary>The key seems to have changed together with a choice or item, so a regrade cannot match them.</summary>
    Rewritten,
}

/// <summary>Points out of a maximum.</summary>
/// <param name="Points">Null while an essay waits for a marker.</param>
/// <param name="Max">What the question is worth.</param>
public readonly record struct AnswerScore(Fraction? Points, Fraction Max);

/// <summary>One answer whose points are out of date.</summary>
/// <param name="Position">1 for the first question.</param>
/// <param name="Stored">What it has.</param>
/// <param name="Expected">What it would get.</param>
public sealed record AnswerDifference(Guid Attempt, int Position, AnswerScore Stored, AnswerScore Expected);

/// <summary>The answers to one question of an assignment that differ for the same reason.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="QuestionId">The question's full id.</param>
/// <param name="QuestionName">What headings call it.</param>
/// <param name="Answers">At least one, oldest first.</param>
public sealed record GradeDifference(
    GradeDifferenceKind Kind, Assignment Assignment, string QuestionId, string QuestionName, IReadOnlyList<AnswerDifference> Answers)
{
    /// <summary>A changed key is not applied: it takes a regrade, which can be undone.</summary>
    public bool CanBeApplied => Kind is GradeDifferenceKind.Decision or GradeDifferenceKind.Points;

    /// <summary>Changes whenever the list does, so that an instructor applies exactly what they saw.</summary>
    public string Id => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Kind} {string.Join(' ', Answers)}")))[..32];
}

/// <summary>A merge of two accounts that left the work with the removed one.</summary>
/// <param name="Id">The removed member.</param>
/// <param name="Member">The member that stayed.</param>
/// <param name="Assignments">The assignments whose work would move.</param>
public sealed record IncompleteMerge(Guid Id, Guid Member, IReadOnlyList<Assignment> Assignments);

/// <summary>Where the stored grades of a class differ from what its work and the decisions in force give.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Differences">By assignment and question.</param>
/// <param name="Merges">Merges by an earlier version.</param>
public sealed record GradeCheck(ClassSeat Seat, IReadOnlyList<GradeDifference> Differences, IReadOnlyList<IncompleteMerge> Merges)
{
    /// <summary>Name and student number, by the id of a member or of one of their attempts.</summary>
    public IReadOnlyDictionary<Guid, string> Learners { get; init; } = new Dictionary<Guid, string>();

    /// <summary>Lab results that differ from what the work earns now.</summary>
    public IReadOnlyList<KeptLabResult> Labs { get; init; } = [];

    /// <summary>Quiz results that were counted by earlier rules of lateness or of untouched attempts, and would now be higher.</summary>
    internal IReadOnlyList<KeptLabResult> Quizzes { get; init; } = [];

    /// <summary>All results that a recount would change.</summary>
    internal IEnumerable<KeptLabResult> Recounts => Quizzes.Concat(Labs);

    /// <summary>Work that was done but is not counted, including what the staff have declined.</summary>
    public IReadOnlyList<UncountedWork> Uncounted { get; init; } = [];

    /// <summary>How much of <see cref="Uncounted"/> waits for a decision.</summary>
    public int UndecidedCount => Uncounted.Count(work => !work.IsDeclined);

    /// <summary>How many grades are out of date.</summary>
    public int Count => Differences.Sum(difference => difference.Answers.Count) + Merges.Count + Labs.Count + Quizzes.Count;
}
