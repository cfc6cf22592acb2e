using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Drawing;

/// <summary>What a question asks for. A quiz's mix is its number of questions in each category.</summary>
internal enum AnswerCategory
{
    Concept,

    /// <summary>A command line or a configuration.</summary>
    Command,

    Number,
}

internal static class AnswerCategories
{
    public static AnswerCategory GetCategory(this Question question) => question switch
    {
        NumericQuestion => AnswerCategory.Number,
        ClozeQuestion cloze when cloze.Blanks.Any(blank => blank is NumberBlankTemplate) => AnswerCategory.Number,
        { Kind: QuestionKind.Command or QuestionKind.Config } => AnswerCategory.Command,
        _ => AnswerCategory.Concept,
    };
}
