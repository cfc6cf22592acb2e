using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades.Appeals;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>One learner's final grade.</summary>
/// <param name="Entry">The learner.</param>
/// <param name="CurrentTotal">In millionths; null if nothing is graded or closed.</param>
/// <param name="FinalTotal">In millionths; null if nothing counts for this learner.</param>
/// <param name="Blanks">Assignments without a result that the final total counts as 0.</param>
public sealed record FinalGradeRow(MemberEntry Entry, int? CurrentTotal, int? FinalTotal, int Blanks)
{
    /// <summary>Whether one of the learner's results waits for an essay to be marked.</summary>
    public bool IsWaiting { get; init; }

    /// <summary>Whether an account that awaits approval claims this roster entry. It has no final total until that is decided.</summary>
    public bool IsClaimed { get; init; }

    /// <summary>From 1; equal totals share a rank.</summary>
    public int? Rank { get; init; }

    /// <summary>What the scale gives; null without a scale or a total.</summary>
    public LetterAward? Award { get; init; }

    /// <summary>The override in force; null if there is none.</summary>
    public FinalGradeChange? Override { get; init; }

    /// <summary>The letter in force; null if there is none.</summary>
    public string? Letter { get; init; }

    /// <summary>The letter and total that were last published as provisional; null if none were.</summary>
    public FinalGradeChange? Provisional { get; init; }

    /// <summary>Whether the letter in force is not the provisional one.</summary>
    public bool HasChanged => Provisional is not null && Provisional.Letter != Letter;
}

/// <summary>The number of learners with a given letter grade.</summary>
/// <param name="Letter">The letter.</param>
/// <param name="Learners">How many have it.</param>
/// <param name="OverQuota">
/// The number of learners by which this letter and all higher ones together exceed their quota; 0 if within the quota.
/// </param>
public sealed record LetterCount(string Letter, int Learners, int OverQuota);

/// <summary>An entry of the history, with the name of who decided (empty if that account was deleted).</summary>
public sealed record FinalGradeHistoryEntry(FinalGradeChange Change, string By);

/// <summary>The final grades of a class: computed while they are open, as they were stored once they are finalised.</summary>
/// <param name="Gradebook">The gradebook behind them, with all learners.</param>
/// <param name="Scale">Null until one is chosen.</param>
/// <param name="Rows">By student number.</param>
/// <param name="History">Overrides, publications, finalisations and reopenings, newest first.</param>
public sealed record FinalGradeTable(
    GradeTable Gradebook, LetterScale? Scale, IReadOnlyList<FinalGradeRow> Rows, IReadOnlyList<FinalGradeHistoryEntry> History)
{
    /// <summary>The letter for a grade that is still outstanding. An override may use it with any scale.</summary>
    public const string Incomplete = "I";

    /// <summary>How many accounts await approval. They have no row, and the grades cannot be finalised meanwhile.</summary>
    public int Unapproved { get; init; }

    internal bool MayChange => Seat.Manages && !Seat.Class.GradesLocked;

    /// <summary>The appeals of the learners in <see cref="Rows"/>, oldest first.</summary>
    public IReadOnlyList<GradeAppeal> Appeals { get; init; } = [];

    internal int LastRevision { get; init; }

    /// <summary>Whether a class without a scale may be finalised with totals only.</summary>
    internal bool IsScaleOptional { get; init; }

    public ClassSeat Seat => Gradebook.Seat;

    public bool IsFinalised => Seat.Class.FinalisedAt is not null;

    public int Blanks => Rows.Sum(row => row.Blanks);

    /// <summary>The letters that an override may use.</summary>
    public IReadOnlyList<string> Letters => Scale is null ? [] : [.. Scale.GetLetters().Union([Incomplete], StringComparer.Ordinal)];

    /// <summary>The letters that keep a learner from completing the class.</summary>
    internal static string[] ListFailingLetters(LetterScale? scale) =>
        scale is null ? [] : [.. new[] { scale.FailLetter, Incomplete }.Where(letter => !scale.Passes(letter))];

    /// <summary>A hash of every total and letter, so that an instructor finalises exactly what they have seen.</summary>
    public string GetVersion()
    {
        var lines = Rows.OrderBy(row => row.Entry.Member.Id).Select(row => $"{row.Entry.Member.Id}:{row.FinalTotal}:{row.Letter}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))), 0, 16);
    }

    /// <summary>The letters of the scale, best first, and <see cref="Incomplete"/> if somebody has it.</summary>
    public IReadOnlyList<LetterCount> CountLetters()
    {
        if (Scale is null) return [];
        var counts = new List<LetterCount>();
        var cohorts = Scale.SplitIntoCohorts(Rows, row => row.Entry.Member.GroupName).ToList();
        foreach (var (index, letter) in Letters.Index())
        {
            int learners = Rows.Count(row => row.Letter == letter);
            if (learners == 0 && index > Scale.Bands.Count) continue;
            bool hasQuota = Scale.Method == LetterMethod.Quotas && index < Scale.Bands.Count - 1;
            counts.Add(new(letter, learners, hasQuota ? cohorts.Sum(cohort => CountOverQuota(Scale, index, cohort)) : 0));
        }

        return counts;
    }

    private static int CountOverQuota(LetterScale scale, int band, List<FinalGradeRow> cohort)
    {
        var letters = scale.Bands.Take(band + 1).Select(found => found.Letter).ToHashSet(StringComparer.Ordinal);
        int awarded = cohort.Count(row => row.Letter is not null && letters.Contains(row.Letter));
        int quota = LetterScale.GetQuota(scale.Bands[band], cohort.Count(row => row.Rank is not null));
        return Math.Max(0, awarded - quota);
    }
}
