using System.Globalization;
using System.Text;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Decides which responses to a variant say the same thing, as the grader reads them.</summary>
public static class AnswerMeaning
{
    /// <summary>
    /// An opaque key that equivalent responses share: all correct ones, equal numbers, texts that show the same known mistake or differ
    /// only in case and spacing, and commands or settings that are wrong in the same way. It may change between versions.
    /// </summary>
    public static string GetKey(QuestionVariant variant, Response response)
    {
        var graded = Grader.Grade(variant, response);
        if (graded.IsRight) return "right";

        string typed = response.Single("text") ?? "";
        return "wrong:" + variant switch
        {
            NumericVariant numeric when NumberAnswer.For(numeric).Read(typed) is ({ } value, _, _) =>
                value.ToString("G29", CultureInfo.InvariantCulture),
            ShortTextVariant when graded.Mistake is { Why.Ko.Length: > 0 } mistake => mistake.Why.Ko,
            ShortTextVariant => Normalize(new TextReading(typed, new(() => QuestionContext.For(variant.Ask))).Core),
            CommandVariant or ConfigVariant or ClozeVariant when graded.Status == GradeStatus.Graded => DescribeErrors(graded),
            _ => response.Json,
        };
    }

    private static string DescribeErrors(GradedResponse graded)
    {
        var errors = graded.Parts.Where(part => !part.Right).Select(part => $"{part.Key}={Normalize(part.Given?.Ko ?? "")}");
        return string.Join('\n', errors.Order(StringComparer.Ordinal));
    }

    private static string Normalize(string text) =>
        string.Concat(text.EnumerateRunes().Where(rune => !Rune.IsWhiteSpace(rune)).Select(Rune.ToUpperInvariant));
}
