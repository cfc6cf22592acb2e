using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>
/// Lets <see cref="CorrectedKey"/> work when typos were fixed together with the key. One letter can reverse a question's meaning, so
/// this is used only after the instructor has confirmed that the question still asks the same.
/// </summary>
public static partial class Rewording
{
    /// <summary>
    /// The corrected variant in the words that the learner saw. A text stays as it is, and is then refused by
    /// <see cref="CorrectedKey"/>, if its numbers differ or it has no clear counterpart.
    /// </summary>
    public static QuestionVariant Revert(QuestionVariant shown, QuestionVariant today)
    {
        if (HasSameNumbers(shown.Ask, today.Ask)) today = today with { Head = today.Head with { Ask = shown.Ask } };
        return (shown, today) switch
        {
            (SingleChoiceVariant then, SingleChoiceVariant now) => now with { Choices = RevertChoices(then.Choices, now.Choices) },
            (MultipleChoiceVariant then, MultipleChoiceVariant now) => now with { Choices = RevertChoices(then.Choices, now.Choices) },
            (OrderingVariant then, OrderingVariant now) => now with
            {
                Items = RevertAll(then.Items, now.Items, item => item.Text, (item, text) => item with { Text = text }),
            },
            (MatchingVariant then, MatchingVariant now) => now with
            {
                Lefts = RevertAll(then.Lefts, now.Lefts, left => left.Text, (left, text) => left with { Text = text }),
                Rights = RevertAll(then.Rights, now.Rights, right => right.Text, (right, text) => right with { Text = text }),
            },
            (ClozeVariant then, ClozeVariant now) when HasSameBlanks(then, now) && HasSameNumbers(then.Text, now.Text) => now with
            {
                Text = then.Text,
                Blanks = [.. then.Blanks.Zip(now.Blanks, RevertBlank)],
            },
            _ => today,
        };
    }

    /// <summary>
    /// Like <see cref="Revert"/>, but it takes the choices and items without a counterpart for rewrites of each other. They may as well
    /// have been replaced, so the result is good for a warning and never for a grade.
    /// </summary>
    public static QuestionVariant Guess(QuestionVariant shown, QuestionVariant today)
    {
        today = Revert(shown, today);
        return (shown, today) switch
        {
            (SingleChoiceVariant then, SingleChoiceVariant now) => now with { Choices = GuessChoices(then.Choices, now.Choices) },
            (MultipleChoiceVariant then, MultipleChoiceVariant now) =>
                GuessChoices(then.Choices, now.Choices) is var choices && choices.Exists(choice => choice.Correct)
                    ? now with { Choices = choices }
                    : now,
            (OrderingVariant then, OrderingVariant now) => now with
            {
                Items = PairRest(then.Items, now.Items, item => (item.Key, item.Text), (item, text) => item with { Text = text }),
            },
            (MatchingVariant then, MatchingVariant now) => now with
            {
                Lefts = PairRest(then.Lefts, now.Lefts, left => (left.Key, left.Text), (left, text) => left with { Text = text }),
                Rights = PairRest(then.Rights, now.Rights, right => (right.Key, right.Text), (right, text) => right with { Text = text }),
            },
            _ => today,
        };
    }

    private static List<VariantChoice> RevertChoices(IReadOnlyList<VariantChoice> then, IReadOnlyList<VariantChoice> now)
    {
        var reverted = RevertAll(then, now, choice => choice.Text, (choice, text) => choice with { Text = text });
        var removed = then.ExceptBy(reverted.Select(choice => choice.Text), choice => choice.Text).ToList();
        var added = reverted.ExceptBy(then.Select(choice => choice.Text), choice => choice.Text).ToList();

        // A distractor earns nothing in either wording, so it does not matter whether it was rewritten or replaced.
        bool areDistractors = removed.Count == added.Count && !removed.Concat(added).Any(choice => choice.Correct);
        return areDistractors ? [.. reverted.Except(added), .. removed] : reverted;
    }

    /// <summary>A choice that was added is left out, and one that was removed stays as it was shown.</summary>
    private static List<VariantChoice> GuessChoices(IReadOnlyList<VariantChoice> then, IReadOnlyList<VariantChoice> now)
    {
        var paired = PairRest(then, now, choice => (choice.Key, choice.Text), (choice, text) => choice with { Text = text });
        return [.. then.Select(shown => paired.Find(choice => choice.Text == shown.Text) ?? shown)];
    }

    /// <summary>Gives the new texts the wording of the removed ones. They are paired by key, which follows the file's order.</summary>
    private static List<T> PairRest<T>(
        IReadOnlyList<T> then, IReadOnlyList<T> now, Func<T, (string Key, LocalizedText Text)> read, Func<T, LocalizedText, T> withText)
    {
        var originals = OnlyIn(now, then).Zip(OnlyIn(then, now)).ToDictionary(pair => pair.First, pair => pair.Second);
        return [.. now.Select(item => originals.TryGetValue(read(item).Text, out var original) ? withText(item, original) : item)];

        IEnumerable<LocalizedText> OnlyIn(IReadOnlyList<T> items, IReadOnlyList<T> others) => items.Select(read)
            .OrderBy(item => item.Key, StringComparer.Ordinal).Select(item => item.Text).Except(others.Select(item => read(item).Text));
    }

    private static bool HasSameBlanks(ClozeVariant then, ClozeVariant now) =>
        then.Blanks.Select(blank => blank.Name).SequenceEqual(now.Blanks.Select(blank => blank.Name));

    private static VariantBlank RevertBlank(VariantBlank shown, VariantBlank today) => shown is MenuBlank then && today is MenuBlank now
        ? now with { Options = RevertAll(then.Options, now.Options, option => option.Text, (option, text) => option with { Text = text }) }
        : today;

    private static List<T> RevertAll<T>(
        IReadOnlyList<T> then, IReadOnlyList<T> now, Func<T, LocalizedText> getText, Func<T, LocalizedText, T> withText)
    {
        var shownTexts = then.Select(getText).ToHashSet();
        var removed = shownTexts.Except(now.Select(getText)).ToList();
        return [.. now.Select(item => shownTexts.Contains(getText(item)) ? item : withText(item, FindOriginal(getText(item), removed)))];
    }

    /// <summary>The one candidate that is most like the text, and at least half alike; otherwise the text itself.</summary>
    private static LocalizedText FindOriginal(LocalizedText text, List<LocalizedText> candidates)
    {
        var ranked = candidates.Where(candidate => HasSameNumbers(candidate, text))
            .Select(candidate => (Text: candidate, Similarity: Similarity(candidate.Ko + candidate.En, text.Ko + text.En)))
            .Where(candidate => candidate.Similarity >= 0.5)
            .OrderByDescending(candidate => candidate.Similarity).ToList();
        bool isClear = ranked.Count == 1 || (ranked.Count > 1 && ranked[0].Similarity > ranked[1].Similarity);
        return isClear ? ranked[0].Text : text;
    }

    /// <summary>The length of the longest common subsequence, as a share of the longer text.</summary>
    internal static double Similarity(string first, string second)
    {
        int[] previous = new int[second.Length + 1];
        int[] current = new int[second.Length + 1];
        foreach (char letter in first)
        {
            for (int i = 0; i < second.Length; i++)
                current[i + 1] = letter == second[i] ? previous[i] + 1 : Math.Max(previous[i + 1], current[i]);
            (previous, current) = (current, previous);
        }

        return (double)previous[^1] / Math.Max(first.Length, second.Length);
    }

    private static bool HasSameNumbers(LocalizedText first, LocalizedText second) =>
        Numbers(first.Ko).SequenceEqual(Numbers(second.Ko)) && Numbers(first.En).SequenceEqual(Numbers(second.En));

    private static IEnumerable<string> Numbers(string text) => Number().Matches(text).Select(match => match.Value);

    [GeneratedRegex("-?[0-9]+")]
    private static partial Regex Number();
}
