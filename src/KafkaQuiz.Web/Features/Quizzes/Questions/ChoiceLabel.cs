using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Web.Features.Quizzes.Questions;

/// <summary>The label before a choice, the same on screen, on paper and in an answer key.</summary>
internal static class ChoiceLabel
{
    public static string For(QuestionVariant variant, int index)
    {
        if (variant.Head.ChoiceLabels == ChoiceLabels.Letters) return $"{(char)('A' + index)}.";
        return index < 20 ? ((char)('①' + index)).ToString() : $"({index + 1})";
    }
}
