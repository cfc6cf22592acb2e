using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>What a learner reads before answering.</summary>
internal static class ShownText
{
    /// <summary>The question, and every choice, item and option of it.</summary>
    public static IEnumerable<LocalizedText> Of(QuestionVariant variant) => variant switch
    {
        SingleChoiceVariant question => [variant.Ask, .. question.Choices.Select(choice => choice.Text)],
        MultipleChoiceVariant question => [variant.Ask, .. question.Choices.Select(choice => choice.Text)],
        OrderingVariant question => [variant.Ask, .. question.Items.Select(item => item.Text)],
        MatchingVariant question => [variant.Ask, .. question.Lefts.Select(left => left.Text), .. question.Rights.Select(right => right.Text)],
        ClozeVariant question => [variant.Ask, question.Text, .. question.Blanks.OfType<MenuBlank>().SelectMany(menu => menu.Options).Select(option => option.Text)],
        TrueFalseVariant or AssignmentVariant or NumericVariant or ShortTextVariant
            or CommandVariant or ConfigVariant or EssayVariant => [variant.Ask],
    };

    /// <summary>The same as one text.</summary>
    public static string In(QuestionVariant variant, Language language) => string.Join('\n', Of(variant).Select(text => text.In(language)));
}
