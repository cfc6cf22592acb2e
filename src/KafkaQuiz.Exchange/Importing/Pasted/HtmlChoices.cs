using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Markdown has no lists with letters, so quizzes write their choices as <c>&lt;ol type="a"&gt;</c>.</summary>
internal static partial class HtmlChoices
{
    /// <summary>The text with the labels that such a list shows, if each item has a line of its own. Every line keeps its number.</summary>
    public static string WriteLabels(string text)
    {
        string masked = CodeFences.Mask(text);
        return LetteredList().Replace(text, list =>
        {
            if (masked[list.Index] == '_')
                return list.Value;
            char first = list.Groups["first"].Value[0];
            var items = list.Groups["item"].Captures.Select((item, index) => $"{(char)(first + index)}. {item.Value}\n");
            return "\n" + string.Concat(items);
        });
    }

    [GeneratedRegex("""
        ^[ ]*<ol[ ]type=["']?(?<first>[aA])["']?>[ ]*\n ([ \t]*<li>(?<item>[^\n]{1,1000}?)</li>[ ]*\n){2,10} [ ]*</ol>
        """, RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LetteredList();
}
