using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>One more answer that counts as right: what was typed, or the text of a choice.</summary>
public static class AcceptedAnswer
{
    /// <summary>Whether a response means the accepted answer. Commands, settings, numbers and texts are read as they always are.</summary>
    public static bool IsGiven(QuestionVariant variant, string accepted, Response response) =>
        Alone(variant, accepted) is { } alone && Grader.Grade(alone, response).IsRight;

    /// <summary>Whether the answer can be accepted: a choice that is there, or a text that can be read as an answer.</summary>
    public static bool CanBe(QuestionVariant variant, string accepted) =>
        Alone(variant, accepted) is { } alone && Grader.Grade(alone, alone is SingleChoiceVariant ? alone.RightResponse() : Response.Of("text", accepted)).IsRight;

    /// <summary>The variant with the accepted answer as its only right one; null where nothing can be accepted.</summary>
    private static QuestionVariant? Alone(QuestionVariant variant, string accepted) => variant switch
    {
        SingleChoiceVariant single when single.Choices.Count(choice => Reads(choice, accepted)) == 1 =>
            single with { Choices = [.. single.Choices.Select(choice => choice with { Correct = Reads(choice, accepted) })] },
        ShortTextVariant text => text with { Matches = new TextMatch([accepted], null, text.Matches.CaseMatters), Mistakes = [] },
        NumericVariant numeric when NumberAnswer.For(numeric).Read(accepted).Value is { } number =>
            numeric with { Answer = number, Mistakes = [] },
        CommandVariant command => command with { Answers = [accepted], Mistakes = [] },
        ConfigVariant config => config with { Answers = [accepted], Mistakes = [] },
        _ => null,
    };

    private static bool Reads(VariantChoice choice, string text) =>
        CorrectedKey.Plain(text) is var plain && (CorrectedKey.Plain(choice.Text.Ko) == plain || CorrectedKey.Plain(choice.Text.En) == plain);
}
