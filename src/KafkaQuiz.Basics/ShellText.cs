using System.Text;

namespace KafkaQuiz.Basics;

/// <summary>A word or an operator of a shell line.</summary>
/// <param name="Value">As it was typed, with its quotes.</param>
public sealed record ShellToken(int Index, string Value, bool IsOperator = false)
{
    public int End => Index + Value.Length;

    /// <summary>The stretches of a word without their quotes. An escaped character counts as quoted.</summary>
    public IReadOnlyList<(string Text, bool IsQuoted)> Parts { get; init; } = [];

    /// <summary>Whether the line ends within a quote of this word.</summary>
    public bool IsUnclosed { get; init; }
}

/// <summary>Splits a line as a POSIX shell does, for code that looks at a command without running it. Nothing is expanded.</summary>
public static class ShellText
{
    /// <summary>The words of one command, without their quotes.</summary>
    public static List<string> Words(string line) =>
        [.. Split(line, "").Select(word => string.Concat(word.Parts.Select(part => part.Text)))];

    /// <summary>The words and operators of a line.</summary>
    /// <param name="signs">The characters that begin an operator, and # if comments are to be skipped.</param>
    /// <param name="isWindows">Whether a backslash parts folders, and so escapes nothing but a double quote.</param>
    public static IEnumerable<ShellToken> Split(string line, string signs, bool isWindows = false)
    {
        for (int at = 0; at < line.Length;)
        {
            int length = line.AsSpan(at) switch
            {
                [>= '0' and <= '9', '>', ..] when !signs.Contains('>') => 0,
                [>= '0' and <= '9', '>', '&', ..] => 3,
                [>= '0' and <= '9', '>', ..] => 2,
                [var first, ..] when !signs.Contains(first) => 0,
                ['&', '&', ..] or ['|', '|', ..] or ['>', '&', ..] => 2,
                _ => 1,
            };
            if (length == 0 && char.IsWhiteSpace(line[at])) at++;
            else if (length > 0 && line[at] == '#') at = line.IndexOf('\n', at) is >= 0 and var end ? end : line.Length;
            else
            {
                var token = length > 0 ? new(at, line.Substring(at, length), IsOperator: true) : ReadWord(line, at, signs, isWindows);
                at = token.End;
                yield return token;
            }
        }
    }

    /// <summary>Appends what a quote holds. Within double quotes a backslash escapes only <c>"</c>, <c>\</c>, <c>$</c>, <c>`</c> and the end of a line.</summary>
    /// <param name="text">The line.</param>
    /// <param name="open">Where the quote opens.</param>
    /// <param name="word">What it is appended to.</param>
    /// <returns>Where it closes; the text's length where it does not.</returns>
    public static int ReadQuoted(string text, int open, StringBuilder word)
    {
        var quote = text[open];
        for (var at = open + 1; at < text.Length; at++)
        {
            if (text[at] == quote) return at;
            if (quote == '"' && text[at] == '\\' && at + 1 < text.Length && text[at + 1] is '"' or '\\' or '$' or '`' or '\n')
            {
                at++;
                if (text[at] == '\n') continue;
            }
            word.Append(text[at]);
        }
        return text.Length;
    }

    private static ShellToken ReadWord(string line, int start, string signs, bool isWindows)
    {
        var parts = new List<(string Text, bool IsQuoted)>();
        int at = start, plain = start;
        for (; at < line.Length && !char.IsWhiteSpace(line[at]) && (line[at] == '#' || !signs.Contains(line[at])); at++)
        {
            bool isEscape = line.AsSpan(at) is ['\\', var next, ..] && (!isWindows || next == '"');
            if (!isEscape && line[at] is not ('\'' or '"')) continue;
            parts.Add((line[plain..at], false));
            var quoted = new StringBuilder();
            if (isEscape) quoted.Append(line[++at]);
            else at = ReadQuoted(line, at, quoted);
            parts.Add((quoted.ToString(), true));
            plain = at + 1;
        }

        if (at > line.Length) return new(start, line[start..]) { Parts = parts, IsUnclosed = true };
        return new(start, line[start..at]) { Parts = [.. parts, (line[plain..at], false)] };
    }
}
