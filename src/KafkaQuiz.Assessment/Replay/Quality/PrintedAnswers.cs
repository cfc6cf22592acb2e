using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>A question must not print what another one of its bank asks to be written.</summary>
internal static partial class PrintedAnswers
{
    /// <summary>Shorter texts and numbers stand everywhere by chance.</summary>
    private const int LeastLength = 3;

    public static IEnumerable<ReplayFault> Of(IReadOnlyList<Question> bank)
    {
        var shown = bank.Select(question => question.Vary(0)).Select(variant => (variant.QuestionId, Text: ShownText.In(variant, Language.Ko) + "\n" + ShownText.In(variant, Language.En))).ToList();
        foreach (var variant in bank.Where(question => !question.IsParameterised).Select(question => question.Vary(0)))
        {
            string own = shown.First(other => other.QuestionId == variant.QuestionId).Text;
            foreach (var (printing, text) in shown.Where(other => other.QuestionId != variant.QuestionId))
            {
                if (Printed(variant, own, text) is { } answer)
                {
                    yield return new(variant.QuestionId, "answer-printed", new(
                        $"같은 절의 {printing} 문제에 정답이 그대로 나옵니다: {answer}", $"{printing} in the same section gives away the answer: {answer}"));
                }
            }
        }
    }

    private static string? Printed(QuestionVariant variant, string own, string text) => variant switch
    {
        // What stands in the question itself, as one of several candidates, is given away by nobody else.
        ShortTextVariant question => question.Matches.Answers.FirstOrDefault(answer => answer.Length >= LeastLength && Holds(text, answer) && !Holds(own, answer)),
        NumericVariant question when new Value.Number(question.Answer).ToString() is { Length: >= LeastLength } answer && !Numbers(own).Contains(answer) && Numbers(text).Contains(answer) => answer,
        CommandVariant => CommandLines().Matches(text).Select(match => match.Value).FirstOrDefault(line => Grader.Grade(variant, Response.Of("text", line)).IsRight),
        _ => null,
    };

    private static bool Holds(string text, string word)
    {
        for (int at = text.IndexOf(word, StringComparison.OrdinalIgnoreCase); at >= 0; at = text.IndexOf(word, at + 1, StringComparison.OrdinalIgnoreCase))
        {
            int end = at + word.Length;
            // A Korean word goes on with its particle.
            if ((at == 0 || !IsPart(text[at - 1])) && (end == text.Length || !GoesOn(text, end) || text[end] >= '가'))
                return true;
        }

        return false;
    }

    // A full stop after a word ends the sentence, not the word.
    private static bool GoesOn(string text, int at) => IsPart(text[at]) && (char.IsLetterOrDigit(text[at]) || (at + 1 < text.Length && char.IsLetterOrDigit(text[at + 1])));

    private static bool IsPart(char letter) => char.IsLetterOrDigit(letter) || letter is '_' or '-' or '.';

    private static IEnumerable<string> Numbers(string text) => Number().Matches(text).Select(match => match.Value.Replace(",", "", StringComparison.Ordinal));

    [GeneratedRegex(@"(?<![\w.])\d[\d,]*(\.\d+)?(?![\d.]*\d)")]
    private static partial Regex Number();

    // A backslash at its end lets a command go on in the next line.
    [GeneratedRegex(@"kafka-[a-z-]+(\.sh)? (\\\r?\n|[^`\n])+")]
    private static partial Regex CommandLines();
}
