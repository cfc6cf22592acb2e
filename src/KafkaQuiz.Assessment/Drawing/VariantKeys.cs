using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Random;

namespace KafkaQuiz.Assessment.Drawing;

/// <summary>
/// Tells which variants of a question have the same right answer. Each variant is drawn for that at most once per loaded question, when it
/// is first needed. Safe for concurrent use.
/// </summary>
internal sealed partial class VariantKeys
{
    private const int SampledVariants = 12;

    private static readonly ConditionalWeakTable<Question, VariantKeys> ByQuestion = [];

    private readonly Question _question;

    /// <summary>By seed, 0 until it is computed; null if all variants have one key.</summary>
    private readonly ulong[]? _hashes;

    private readonly Lazy<decimal> _oldKeyScore;

    private VariantKeys(Question question)
    {
        _question = question;
        _hashes = CanVary(question) ? new ulong[ChapterQuizDraw.Variants] : null;
        _oldKeyScore = new(MeasureOldKeyScore);
    }

    /// <summary>The partial credit, 0 to 1, that typing another variant's key earns on average: some blanks may never change.</summary>
    public decimal OldKeyScore => _oldKeyScore.Value;

    /// <summary>Null if all variants of the question have the same key, whatever their wording.</summary>
    public static VariantKeys? Find(Question question) =>
        question.IsParameterised && ByQuestion.GetValue(question, one => new(one)) is { _hashes: not null } keys ? keys : null;

    /// <summary>A number that variants share if their right answers are the same.</summary>
    /// <param name="seed">Below <see cref="ChapterQuizDraw.Variants"/>.</param>
    public ulong GetHash(ulong seed)
    {
        ref ulong known = ref _hashes![seed];
        if (Volatile.Read(ref known) == 0)
            Volatile.Write(ref known, NameHash.Compute(string.Join('\n', Describe(_question.Vary(seed)))) | 1);
        return known;
    }

    private decimal MeasureOldKeyScore()
    {
        var variants = Enumerable.Range(0, SampledVariants).Select(seed => _question.Vary((ulong)seed)).ToList();
        var scores = variants.Zip(variants.Skip(1), (shown, asked) => Grader.Grade(asked, shown.RightResponse()))
            .Where(graded => !graded.IsRight)
            .Select(graded => graded.Fraction.ToDecimal());
        return decimal.Round(scores.DefaultIfEmpty(1).Average(), 2);
    }

    /// <summary>The right answer as a learner reads it: without the opaque keys and the order of the options.</summary>
    private IEnumerable<string> Describe(QuestionVariant variant) => variant switch
    {
        SingleChoiceVariant single => DescribeChoices(single.Choices),
        MultipleChoiceVariant multiple => DescribeChoices(multiple.Choices),
        OrderingVariant ordering => ordering.InOrder.Select(item => item.Text.En),
        MatchingVariant matching => matching.Lefts
            .Select(left => $"{left.Text.En}\t{matching.Rights.First(right => right.Key == left.RightKey).Text.En}")
            .Order(StringComparer.Ordinal),
        ClozeVariant cloze => cloze.Blanks.Select(DescribeBlank),
        TrueFalseVariant or AssignmentVariant or NumericVariant or ShortTextVariant
            or CommandVariant or ConfigVariant or EssayVariant => [variant.RightResponse().Json],
    };

    private string DescribeBlank(VariantBlank blank)
    {
        if (blank is not MenuBlank menu) return blank.RightValue;
        var template = ((ClozeQuestion)_question).Blanks.OfType<MenuBlankTemplate>().First(one => one.Name == menu.Name);
        return IsToldByWords(template.Options[template.Right], template.Options.Where((_, at) => at != template.Right))
            ? ""
            : menu.Options.First(option => option.Correct).Text.En;
    }

    private static IEnumerable<string> DescribeChoices(IEnumerable<VariantChoice> choices) =>
        choices.Where(choice => choice.Correct).Select(choice => choice.Text.En).Order(StringComparer.Ordinal);

    private static bool CanVary(Question question) => question switch
    {
        SingleChoiceQuestion single => !AreToldByWords(single.Choices),
        MultipleChoiceQuestion multiple => !AreToldByWords(multiple.Choices),
        OrderingQuestion ordering => !AreToldApart([.. ordering.Items.Select(item => item.Text)]),
        MatchingQuestion matching => !AreToldApart([.. matching.Pairs.Select(pair => pair.Left)])
            || !AreToldApart([.. matching.Pairs.Select(pair => pair.Right).Concat(matching.Extra).Distinct()]),
        _ => question is not (TrueFalseQuestion or EssayQuestion),
    };

    private static bool AreToldByWords(IReadOnlyList<ChoiceTemplate> choices) => choices.Where(choice => choice.Correct)
        .All(right => IsToldByWords(right.Text, choices.Where(choice => !choice.Correct).Select(choice => choice.Text)));

    private static bool AreToldApart(LocalizedText[] options) =>
        options.Index().All(option => IsToldByWords(option.Item, options.Where((_, at) => at != option.Index)));

    /// <summary>
    /// Whether an option can be recognised without its values. "Add partitions to {topic}" is the same answer for every topic, while
    /// "Broker {leader}" beside "Broker {follower}" is not.
    /// </summary>
    private static bool IsToldByWords(LocalizedText option, IEnumerable<LocalizedText> others)
    {
        string words = Placeholder().Replace(option.En, "");
        return words.Any(char.IsLetter) && others.All(other => Placeholder().Replace(other.En, "") != words);
    }

    [GeneratedRegex(@"\{[^{}]*\}")]
    private static partial Regex Placeholder();
}
