using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Study notes may consist of folds alone: each summary is a question, and the fold holds its answer.</summary>
internal static partial class QuestionFolds
{
    /// <summary>Separates a question from the answer keyword that is put after it, since no line may be added.</summary>
    public const char LineSplit = '\u001F';

    private const int MinWordsOfQuestion = 3;

    /// <summary>The text with a numbered question and an answer keyword in place of each summary, if it has this layout.</summary>
    public static string Rewrite(string text)
    {
        string masked = CodeFences.Mask(text);
        var summaries = Summary().Matches(masked).ToList();
        var questions = summaries.FindAll(summary => IsQuestion(GetTitle(text, summary)));
        int afterFold = questions.Count(summary => EndOfFold().IsMatch(masked.AsSpan(0, summary.Index)));
        if (afterFold == 0 || afterFold * 2 < summaries.Count - 1 || questions.Count * 2 <= summaries.Count)
            return text;

        var rewritten = new StringBuilder(text[..summaries[0].Index]);
        foreach (var (index, summary) in summaries.Index())
        {
            int next = index + 1 < summaries.Count ? summaries[index + 1].Index : text.Length;
            string content = text[(summary.Index + summary.Length)..next];
            string question = OwnNumber().Replace(GetTitle(text, summary), "");
            int lostLines = text.AsSpan(summary.Index, summary.Length).Count('\n') - question.AsSpan().Count('\n');
            rewritten.Append(CultureInfo.InvariantCulture, $"Q{index + 1}. {question}").Append('\n', lostLines).Append(LineSplit);
            rewritten.Append(StatesAnswer(content) ? "" : "Answer: ").Append(content);
        }

        return rewritten.ToString();
    }

    private static bool StatesAnswer(string content) =>
        PastedLine.ReadAll(content).Exists(line => line.Kind == LineKind.Answer || line.IsMarked);

    private static string GetTitle(string text, Match summary) =>
        BoldTag().Replace(text.Substring(summary.Groups["title"].Index, summary.Groups["title"].Length), "").Trim();

    private static bool IsQuestion(string title) => title.Split(' ').Length >= MinWordsOfQuestion && !Invitation().IsMatch(title);

    [GeneratedRegex(@"(?<!`)<summary( [^<>\n]{0,100})?>(?<title>.{0,1000}?)</summary>", RegexOptions.Singleline)]
    private static partial Regex Summary();

    [GeneratedRegex(@"</details>(\s|<br ?/?>|-{3,}){0,40}<details( [^<>]{0,100})?>\s{0,40}\z", RegexOptions.RightToLeft)]
    private static partial Regex EndOfFold();

    [GeneratedRegex(@"</?(b|strong|h[1-6])>")]
    private static partial Regex BoldTag();

    [GeneratedRegex(@"\A((Q|Question |문제 ?)?[0-9]{1,4}|Q)[.):] ")]
    private static partial Regex OwnNumber();

    [GeneratedRegex(@"\b(answers?|solutions?|hints?|explanation|click|show|reveal)\b|정답|답안|해답|해설|힌트|풀이", RegexOptions.IgnoreCase)]
    private static partial Regex Invitation();
}
