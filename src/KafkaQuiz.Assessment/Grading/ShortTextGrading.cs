using KafkaQuiz.Assessment.Commands;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Grades a word or a short phrase.</summary>
internal static class ShortTextGrading
{
    public static GradedResponse Grade(ShortTextVariant question, Response response)
    {
        if (response.Typed("text") is not { } typed) return Verdicts.Unanswered(question, [Part(question, false, null)]);
        var reading = new TextReading(typed, new(() => QuestionContext.For(question.Ask)));
        bool right = reading.Means(question.Matches, question.Mistakes);
        var mistake = question.Mistakes.FirstOrDefault(mistake => mistake.When.Matches(typed))
            ?? question.Mistakes.FirstOrDefault(mistake => reading.Means(mistake.When));
        var part = Part(question, right, typed) with { Why = right ? null : DockerCommands.FindError(reading.Core) };
        var graded = Verdicts.Graded(question, right ? Fraction.One : Fraction.Zero, [part]);
        return graded.WithMistake(mistake?.Why, mistake?.Credit ?? 0) with { Reading = Verdicts.ReadAs(reading.ReadAs) };
    }

    private static PartVerdict Part(ShortTextVariant question, bool right, string? typed) => new("answer", right, null)
    {
        Given = typed is null ? null : LocalizedText.Same(typed.Trim()),
        Expected = LocalizedText.Same(question.Matches.Answers[0]),
    };
}
