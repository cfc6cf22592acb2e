using System.Text;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>Typed answers that did not earn their points and mean the same.</summary>
/// <param name="Entry">Accepting it reaches all of them.</param>
/// <param name="Blank">The number of the blank, from 1; null if the question has one field.</param>
/// <param name="Key">The right answer of that field.</param>
/// <param name="Spellings">What was typed, the most frequent first.</param>
/// <param name="Count">How many answers there are.</param>
/// <param name="Closeness">From 0 to 1, which means that today's rules accept it.</param>
public sealed record RejectedGroup(
    AcceptedEntry Entry, int? Blank, string Key, IReadOnlyList<string> Spellings, int Count, double Closeness)
{
    /// <summary>Whether it is likely a typo or another wording of the key.</summary>
    public bool IsNearMiss => Closeness >= 0.65;
}

/// <summary>Groups the rejected typed answers to a question, so that the staff can accept those that deserve it.</summary>
public static class RejectedAnswers
{
    /// <summary>The most groups that are returned for a question.</summary>
    public const int MaxGroups = 50;

    private const int MaxLength = 400;
    private const double ContainsKey = 0.8;

    /// <summary>Whether a question has answers that are typed and graded automatically.</summary>
    public static bool AppliesTo(QuestionKind kind) => KindTraits.For(kind).Control is AnswerControl.Text or AnswerControl.Blanks;

    /// <summary>Near misses first, the closest at the top, then the others by frequency.</summary>
    /// <param name="answers">Each with the variant whose key is in force, and the share of the points that it has.</param>
    /// <param name="accepted">What the staff have accepted already.</param>
    public static IReadOnlyList<RejectedGroup> Group(
        IEnumerable<(QuestionVariant Variant, Response Response, Fraction Share)> answers, IReadOnlyList<AcceptedEntry> accepted)
    {
        var fields = answers.Where(answer => answer.Share < Fraction.One && AppliesTo(answer.Variant.Kind))
            .SelectMany(answer => FindRejectedFields(answer.Variant, answer.Response, answer.Share));
        var remaining = fields.GroupBy(field => field.Entry, (_, same) => new RejectedField(same.First(), same.Count()))
            .Where(field => !accepted.Any(field.IsReachedBy))
            .OrderByDescending(field => field.Closeness).ThenByDescending(field => field.Count)
            .ThenBy(field => field.Entry.Text, StringComparer.Ordinal).ToList();

        var groups = new List<RejectedGroup>();
        var candidates = remaining.ToLookup(field => (field.Entry.Field, field.Entry.KeyHash));
        while (remaining.Count > 0 && groups.Count < MaxGroups)
        {
            // Frequent answers must not be crowded out by rare ones that are a little closer.
            var first = groups.Count < MaxGroups / 2 ? remaining[0] : remaining.MaxBy(field => field.Count)!;
            var entry = first.Entry with { Text = first.Core };
            var text = new ComparedText(entry.Text);
            var members = candidates[(entry.Field, entry.KeyHash)].Where(field => field == first || field.Means(text))
                .OrderByDescending(field => field.Count).ToList();
            remaining.RemoveAll(members.ToHashSet().Contains);
            string key = first.Variant.RightResponse().Single(entry.Field)!;
            var spellings = members.ConvertAll(field => field.Entry.Text);
            groups.Add(new(entry, first.Blank, key, spellings, members.Sum(field => field.Count), first.Closeness));
        }

        return [.. groups.OrderByDescending(group => group.IsNearMiss ? group.Closeness : 0).ThenByDescending(group => group.Count)];
    }

    private static IEnumerable<Rejection> FindRejectedFields(QuestionVariant variant, Response response, Fraction share)
    {
        var graded = Grader.Grade(variant, response);
        foreach (var (index, field) in variant.Fields.Index())
        {
            var blank = AcceptedEntry.FindBlank(variant, field);
            if (blank is MenuBlank || response.Typed(field)?.ReplaceLineEndings("\n").Trim() is not { Length: <= MaxLength } typed)
                continue;

            // Earlier rules may have rejected what is right today.
            bool isRight = blank is null ? graded.IsRight : graded.Parts[index].Right;
            if (isRight && (graded.Fraction <= share || typed == variant.RightResponse().Single(field))) continue;

            var entry = new AcceptedEntry(field, AcceptedEntry.HashKey(variant, field), typed);
            yield return new(entry, variant, blank is null ? null : index + 1, graded, isRight);
        }
    }

    private static double MeasureCloseness(QuestionVariant variant, string field, string typed, GradedResponse graded)
    {
        // The author has already decided about a listed mistake.
        if (graded.Mistake is not null) return 0;
        return (variant, AcceptedEntry.FindBlank(variant, field)) switch
        {
            (ShortTextVariant text, _) => text.Matches.Answers.Max(key => CompareTexts(key, typed)),
            (_, TextBlank text) => text.Matches.Answers.Max(key => CompareTexts(key, typed)),
            (NumericVariant number, _) => CompareNumbers(number.Answer),
            (_, NumberBlank number) => CompareNumbers(number.Answer),
            _ => (double)Verdicts.Share(graded.Parts).ToDecimal(),
        };

        double CompareNumbers(decimal key)
        {
            if (AcceptedEntry.GetNumberReader(variant, field)!.Read(typed).Value is not { } value)
                return QuestionUnits.FindQuantities(typed).Any(part => NumberReader.Read(part.Amount).Value == key) ? ContainsKey : 0;

            // A difference of a few percent, as from rounding or from 1024 for 1000, is a near miss.
            return key == 0 ? 0 : Math.Max(0, 0.9 - (5 * Math.Abs(((double)value / (double)key) - 1)));
        }
    }

    private static double CompareTexts(string key, string typed)
    {
        // Decomposed, a slip of one Hangul letter is not a whole wrong syllable.
        static string Letters(string text) => TextMatching.Tidy(text, NormalizationForm.FormD).ToUpperInvariant();
        double similarity = Rewording.Similarity(Letters(key), Letters(typed));
        return key.Length > 1 && typed.Contains(key, StringComparison.OrdinalIgnoreCase) ? Math.Max(ContainsKey, similarity) : similarity;
    }

    /// <summary>One field of one learner's answer.</summary>
    private sealed record Rejection(AcceptedEntry Entry, QuestionVariant Variant, int? Blank, GradedResponse Graded, bool IsRightToday);

    /// <summary>A spelling that was rejected. It is read and measured once, however many learners typed it.</summary>
    private sealed class RejectedField
    {
        private readonly TypedField _typed;

        public RejectedField(Rejection first, int count)
        {
            (Entry, Variant, Blank, Count) = (first.Entry, first.Variant, first.Blank, count);
            _typed = new(Variant, Entry.Field, Entry.Text);
            Closeness = first.IsRightToday ? 1 : Math.Min(0.99, MeasureCloseness(Variant, Entry.Field, Core, first.Graded));
        }

        public AcceptedEntry Entry { get; }

        public QuestionVariant Variant { get; }

        public int? Blank { get; }

        public int Count { get; }

        public double Closeness { get; }

        public string Core => _typed.Core;

        public bool Means(ComparedText text) => _typed.Means(text);

        public bool IsReachedBy(AcceptedEntry other) =>
            (other.Field, other.KeyHash) == (Entry.Field, Entry.KeyHash) && Means(new ComparedText(other.Text));
    }
}
