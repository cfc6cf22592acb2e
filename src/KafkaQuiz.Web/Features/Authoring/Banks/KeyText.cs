using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Questions;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>The key of a variant in a few words of Markdown, for the review of an import and for the key of a printed exam.</summary>
internal static class KeyText
{
    public static string Letter(int index) => index < 26 ? ((char)('A' + index)).ToString() : $"A{index - 25}";

    /// <param name="variant">The question as it is shown.</param>
    /// <param name="withNumbers">Whether choices are named by their label on paper; otherwise by their text.</param>
    public static string Write(QuestionVariant variant, bool withNumbers)
    {
        string Name(int index, LocalizedText text) => withNumbers ? ChoiceLabel.For(variant, index).TrimEnd('.') : text.Shown();
        string Right(IReadOnlyList<VariantChoice> choices) =>
            string.Join(", ", choices.Index().Where(choice => choice.Item.Correct).Select(choice => Name(choice.Index, choice.Item.Text)));

        return variant switch
        {
            SingleChoiceVariant single => Right(single.Choices),
            MultipleChoiceVariant multiple => Right(multiple.Choices),
            TrueFalseVariant truth => truth.Answer ? "O" : "X",
            NumericVariant numeric => $"{Number(numeric.Answer, numeric.Tolerance)} {numeric.Unit}",
            EssayVariant essay => RubricTexts.Guide(essay),
            ShortTextVariant text => Texts(text.Matches),
            OrderingVariant ordering => string.Join(
                " → ", ordering.Items.Index().OrderBy(item => item.Item.Position).Select(item => Name(item.Index, item.Item.Text))),
            MatchingVariant matching => string.Join(", ", matching.Lefts.Select((left, index) =>
            {
                var right = matching.Rights.Index().First(side => side.Item.Key == left.RightKey);
                return $"{Name(index, left.Text)} – {(withNumbers ? Letter(right.Index) : Code(right.Item.Text.Shown()))}";
            })),
            ClozeVariant cloze => string.Join(", ", cloze.Blanks.Select((blank, index) => $"({index + 1}) {Blank(blank)}")),
            AssignmentVariant assignment => string.Join(
                ", ", assignment.Items.Select(item => Code($"{item}: {string.Join(' ', assignment.RightResponse()["owner." + item])}"))),
            CommandVariant or ConfigVariant => $"````\n{variant.RightResponse().Single("text")?.Trim()}\n````",
        };
    }

    private static string Blank(VariantBlank blank) => blank switch
    {
        MenuBlank menu => Code(menu.Options.First(option => option.Correct).Text.Shown()),
        NumberBlank number => Number(number.Answer, number.Tolerance),
        TextBlank text => Texts(text.Matches),
    };

    private static string Texts(TextMatch match) => string.Join(" / ", match.Answers.Select(Code));

    private static string Code(string text) => $"`` {text} ``";

    private static string Number(decimal value, Tolerance tolerance)
    {
        static string Format(decimal number) => number.ToString("0.##########", CultureInfo.InvariantCulture);
        if (tolerance.Amount == 0) return Format(value);
        return $"{Format(value)} ± " + (tolerance.Relative ? Format(tolerance.Amount * 100) + "%" : Format(tolerance.Amount));
    }
}
