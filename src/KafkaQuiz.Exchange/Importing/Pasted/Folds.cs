using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>
/// Markdown quizzes fold an answer or a hint away with <c>details</c>. Neither may become a part of the question, so the fold's summary is
/// rewritten as a keyword. Every line keeps its number.
/// </summary>
internal static partial class Folds
{
    /// <summary>The lines of a text without the tags of its folds, and whether each is within one.</summary>
    public static IEnumerable<(string Text, bool IsFolded)> Open(string text)
    {
        // Outside a Markdown quiz, <summary> is a part of a question's code.
        if (!Exist(text))
            return text.Split('\n').Select(line => (line, false));

        string[] lines = ReplaceSummaries(QuestionFolds.Rewrite(text)).Split('\n');
        bool[] isCode = CodeFences.Mark(lines);
        bool[] isFolded = new bool[lines.Length];
        int? start = null;
        for (int index = 0; index < lines.Length; index++)
        {
            foreach (Match tag in FoldTag().Matches(isCode[index] ? "" : lines[index]))
            {
                // A fold that is never closed would swallow the questions below it.
                bool closes = tag.Groups["close"].Success;
                if (closes && start is { } first)
                    Array.Fill(isFolded, true, first, index - first + 1);
                start = closes ? null : index;
            }
        }

        return lines.Select((line, index) => (isCode[index] ? line : RemoveTags(line, isFolded[index]), isFolded[index]));
    }

    public static bool Exist(string text) => FoldTag().IsMatch(text) && FoldTag().IsMatch(CodeFences.Mask(text));

    /// <summary>Whether a line has more than layout: a letter or a digit outside the tags of a fold.</summary>
    public static bool HasText(string line) => RemoveTags(line, isFolded: true).Any(char.IsLetterOrDigit);

    private static string RemoveTags(string line, bool isFolded)
    {
        string text = FoldTag().Replace(line, "");
        string withoutLayout = LayoutTag().Replace(text, "");
        return isFolded || string.IsNullOrWhiteSpace(withoutLayout) ? withoutLayout : text;
    }

    private static string ReplaceSummaries(string text)
    {
        string masked = CodeFences.Mask(text);
        return Summary().Replace(text, summary =>
        {
            if (masked[summary.Index] != '<')
                return summary.Value;
            string[] lines = LayoutTag().Replace(summary.Groups["title"].Value, "").Split('\n');
            string title = string.Join(' ', lines).Trim();
            int titleLine = Math.Max(0, Array.FindIndex(lines, line => line.Any(char.IsLetter)));
            return new string('\n', titleLine) + ToKeyword(title) + new string('\n', lines.Length - 1 - titleLine);
        });
    }

    private static string ToKeyword(string title)
    {
        if (TitleWithContent().IsMatch(title))
            return title + " ";
        return AnswerWord().IsMatch(title) ? "Answer: " : "Explanation: ";
    }

    [GeneratedRegex(@"(?<!`)<(?<close>/)?details?( [^<>]{0,100})?>")]
    private static partial Regex FoldTag();

    [GeneratedRegex(@"(?<!`)<summary( [^<>\n]{0,100})?>(?<title>.{0,300}?)</summary>", RegexOptions.Singleline)]
    private static partial Regex Summary();

    [GeneratedRegex(@"(?<!`)</?(summary|b|strong|i|em|p|br|div|span|font|h[1-6]|blockquote)( [^<>\n]{0,100}|/)?>")]
    private static partial Regex LayoutTag();

    // The summary may hold the key itself, or a numbered question.
    [GeneratedRegex(@"(정답|Answer) ?[:：] ?([①-⑩]|[A-J1-9]번?\b)|\A(Q|Question |문제 ?)?[0-9]+[.):] .*\?")]
    private static partial Regex TitleWithContent();

    [GeneratedRegex(@"answer|solution|\Aresponse:?\z|정답|답안|해답|(?<![가-힣])답", RegexOptions.IgnoreCase)]
    private static partial Regex AnswerWord();
}
