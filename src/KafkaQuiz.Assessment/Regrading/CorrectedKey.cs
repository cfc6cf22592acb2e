using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>
/// Puts the answer of a corrected question into a variant that was shown before, so that an old response is graded by it. A correction may move things in the
/// file, and with them the keys under which learners see them; so everything is found again by its text.
/// </summary>
public static class CorrectedKey
{
    /// <summary>Why nothing is graded again, for who compares the figures themselves: a variant knows only their names.</summary>
    public static LocalizedText OtherFigure { get; } = new("문제의 그림이 바뀌었습니다.", "Its figure has changed.");

    /// <summary>Like the other overload; with <paramref name="allowsRewording"/> it also accepts a <see cref="Rewording"/>.</summary>
    public static (QuestionVariant? Variant, LocalizedText? Unlike) Of(QuestionVariant shown, QuestionVariant today, bool allowsRewording)
    {
        var exact = Of(shown, today);
        return exact.Variant is null && allowsRewording ? Of(shown, Rewording.Revert(shown, today)) : exact;
    }

    /// <param name="shown">What a learner was asked.</param>
    /// <param name="today">The corrected question under the same seed.</param>
    /// <returns>What was shown, with the answer and the reasons of today; or why there is none: today's question asks something else.</returns>
    public static (QuestionVariant? Variant, LocalizedText? Unlike) Of(QuestionVariant shown, QuestionVariant today)
    {
        if (KindTraits.For(shown.Kind).IsMarkedByHand)
            return (null, new("서술형 문제는 과제의 채점 화면에서 채점합니다.", "An essay is marked on its assignment's marking page."));
        bool hasBetterGrader = shown is ShortTextVariant && today is CommandVariant or ConfigVariant;
        if (shown.Kind != today.Kind && !hasBetterGrader)
            return (null, new("지금은 다른 유형의 문제입니다.", "It is a different kind of question now."));
        if (!Same(shown.Ask, today.Ask)) return (null, new("문제의 문구나 숫자가 바뀌었습니다.", "Its wording or numbers have changed."));
        if (shown.Head.Figure is null != today.Head.Figure is null) return (null, OtherFigure);

        // The points and the figure are those of that time.
        var head = shown.Head with
        {
            Explain = today.Head.Explain,
            Solution = today.Head.Solution,
            Source = today.Head.Source,
            SourceText = today.Head.SourceText,
        };
        QuestionVariant? corrected = (shown, today) switch
        {
            (SingleChoiceVariant then, SingleChoiceVariant now) => Choices(then.Choices, now.Choices) is { } choices ? then with { Head = head, Choices = choices } : null,
            (MultipleChoiceVariant then, MultipleChoiceVariant now) =>
                Choices(then.Choices, now.Choices) is { } choices ? then with { Head = head, Choices = choices, Scoring = now.Scoring } : null,
            (TrueFalseVariant, TrueFalseVariant now) => now with { Head = head },
            (NumericVariant then, NumericVariant now) => then.Unit == now.Unit ? now with { Head = head } : null,
            (ShortTextVariant, ShortTextVariant now) => now with { Head = head },
            (CommandVariant or ShortTextVariant, CommandVariant now) => now with { Head = head },
            (ConfigVariant or ShortTextVariant, ConfigVariant now) => now with { Head = head },
            (ClozeVariant then, ClozeVariant now) => Blanks(then, now) is { } blanks ? then with { Head = head, Blanks = blanks, Scoring = now.Scoring } : null,
            (OrderingVariant then, OrderingVariant now) =>
                Match(then.Items, now.Items, item => item.Text, (item, same) => item with { Position = same.Position, Why = same.Why }) is { } items
                    ? then with { Head = head, Items = items, Scoring = now.Scoring }
                    : null,
            (MatchingVariant then, MatchingVariant now) => Lefts(then, now) is { } lefts ? then with { Head = head, Lefts = lefts, Scoring = now.Scoring } : null,
            (AssignmentVariant then, AssignmentVariant now) =>
                then.Of == now.Of && then.Each == now.Each && then.Items.ToHashSet().SetEquals(now.Items) && then.Owners.ToHashSet().SetEquals(now.Owners)
                    ? now with { Head = head, Items = then.Items, Owners = then.Owners }
                    : null,
            (SingleChoiceVariant or MultipleChoiceVariant or TrueFalseVariant or NumericVariant or ShortTextVariant or ClozeVariant
                or OrderingVariant or MatchingVariant or CommandVariant or ConfigVariant or AssignmentVariant or EssayVariant, _) => null,
        };
        return corrected is null ? (null, new("보기나 항목이 바뀌었습니다.", "Its choices or items have changed.")) : (corrected, null);
    }

    private static List<VariantChoice>? Choices(IReadOnlyList<VariantChoice> then, IReadOnlyList<VariantChoice> now) =>
        Match(then, now, choice => choice.Text, (choice, same) => choice with { Correct = same.Correct, Why = same.Why });

    private static List<VariantBlank>? Blanks(ClozeVariant then, ClozeVariant now)
    {
        if (!Same(then.Text, now.Text)) return null;
        var blanks = new List<VariantBlank>();
        foreach (var blank in then.Blanks)
        {
            VariantBlank? corrected = (blank, now.Blanks.FirstOrDefault(other => other.Name == blank.Name)) switch
            {
                (MenuBlank menu, MenuBlank same) => Match(menu.Options, same.Options, option => option.Text, (option, of) => option with { Correct = of.Correct }) is { } options
                    ? menu with { Options = options, Why = same.Why }
                    : null,
                (MenuBlank, _) or (_, MenuBlank) => null,
                // What is typed has no keys.
                var (_, same) => same,
            };
            if (corrected is null) return null;
            blanks.Add(corrected);
        }

        return blanks;
    }

    private static List<MatchingLeft>? Lefts(MatchingVariant then, MatchingVariant now)
    {
        if (Match(then.Rights, now.Rights, right => right.Text, (right, _) => right) is null) return null;
        return Match(then.Lefts, now.Lefts, left => left.Text, (left, same) => left with { RightKey = KeyOf(same), Why = same.Why });

        string KeyOf(MatchingLeft left)
        {
            var text = now.Rights.First(right => right.Key == left.RightKey).Text;
            return then.Rights.First(right => Same(right.Text, text)).Key;
        }
    }

    /// <summary>Each thing of then, corrected by the one of now that reads the same.</summary>
    /// <returns>Null where one of them has no counterpart.</returns>
    private static List<T>? Match<T>(IReadOnlyList<T> then, IReadOnlyList<T> now, Func<T, LocalizedText> text, Func<T, T, T> correct)
    {
        var left = now.ToList();
        var matched = new List<T>(then.Count);
        foreach (var one in then)
        {
            int at = left.FindIndex(other => Same(text(one), text(other)));
            if (at < 0) return null;
            matched.Add(correct(one, left[at]));
            left.RemoveAt(at);
        }

        return left.Count == 0 ? matched : null;
    }

    // Another line break asks nothing else.
    private static bool Same(LocalizedText one, LocalizedText other) => Plain(one.Ko) == Plain(other.Ko) && Plain(one.En) == Plain(other.En);

    /// <summary>A text without its line breaks and indents.</summary>
    internal static string Plain(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
