using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>Finds fenced code blocks, in which nothing is a question number, a choice or an answer.</summary>
internal static partial class CodeFences
{
    /// <summary>The indexes of the opening and the closing line of each block. A fence that is never closed is text.</summary>
    public static IEnumerable<(int Open, int Close)> Find(IReadOnlyList<string> lines)
    {
        int open = 0;
        string? fence = null;
        for (int index = 0; index < lines.Count; index++)
        {
            if (Fence().Match(lines[index]) is not { Success: true } found)
                continue;
            if (fence is null)
            {
                (open, fence) = (index, found.Groups["fence"].Value);
            }
            else if (found.Groups["language"].Length == 0 && found.Groups["fence"].Value.StartsWith(fence, StringComparison.Ordinal))
            {
                yield return (open, index);
                fence = null;
            }
        }
    }

    /// <summary>For each line, whether it belongs to a block.</summary>
    public static bool[] Mark(IReadOnlyList<string> lines)
    {
        bool[] isCode = new bool[lines.Count];
        foreach (var (open, close) in Find(lines))
            Array.Fill(isCode, true, open, close - open + 1);
        return isCode;
    }

    /// <summary>The text with each character of its blocks replaced by a filler, so that positions stay the same.</summary>
    public static string Mask(string text)
    {
        string[] lines = text.Split('\n');
        return string.Join('\n', lines.Zip(Mark(lines), (line, isCode) => isCode ? new string('_', line.Length) : line));
    }

    // The language may be followed by more: ```ecmascript 6, ```java title="Main.java" and ```{r}.
    [GeneratedRegex(@"\A\s*(?<fence>```+|~~~+) ?(?<language>[{.]?[A-Za-z][^`~\n]{0,100})?\s*\z")]
    private static partial Regex Fence();
}
