using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Basics;
using KafkaQuiz.Content;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>
/// Splits one command line into words as a POSIX shell does: single and double quotes, backslash, line continuation (also PowerShell's
/// backtick and cmd's caret at a line's end), a comment at the end. Nothing is expanded: <c>$VAR</c> and <c>*</c> stay as they are typed.
/// What needs more than one command (pipe, redirection, <c>;</c>, <c>&amp;&amp;</c>, substitution) is refused. Quotes and dashes that a word processor made
/// are read as those that were typed, and told. Where the tool is named by a Windows path, a backslash parts folders and escapes nothing but a quote.
/// </summary>
internal static partial class ShellWords
{
    private static readonly SearchValues<char> typographicCharacters = SearchValues.Create("“”‘’–—―");

    public static ShellReading Split(string line)
    {
        string text = Joined(TypedText.Plain(line));
        bool isWindows = WindowsTool().IsMatch(text);
        var words = new List<string>();
        var word = new StringBuilder();
        bool inWord = false;
        for (int at = 0; at < text.Length; at++)
        {
            char c = text[at];
            switch (c)
            {
                case '\'' or '"':
                    at = ShellText.ReadQuoted(text, at, word);
                    if (at == text.Length) return Refused(unclosed);
                    inWord = true;
                    break;
                case '\\' when isWindows && !text.AsSpan(at + 1).StartsWith("\""):
                    word.Append(c);
                    inWord = true;
                    break;
                case '\\' when at + 1 < text.Length:
                    word.Append(text[++at]);
                    inWord = true;
                    break;
                case '\n' when text.AsSpan(at).IsWhiteSpace():
                    at = text.Length;
                    break;
                case '|' or ';' or '&' or '<' or '>' or '`' or '\n':
                case '$' when at + 1 < text.Length && text[at + 1] == '(':
                    return Refused(severalCommands);
                case '#' when !inWord:
                    at = text.IndexOf('\n', at) is > 0 and var end ? end - 1 : text.Length;
                    break;
                case '–' or '—' or '―' when !inWord:
                    while (at + 1 < text.Length && text[at + 1] is '-' or '–' or '—' or '―') at++;
                    word.Append(OptionName().Match(text, at + 1).Length > 1 ? "--" : "-");
                    inWord = true;
                    break;
                case '–' or '—' or '―':
                    word.Append('-');
                    break;
                default:
                    if (char.IsWhiteSpace(c)) EndWord();
                    else (inWord, _) = (true, word.Append(c));
                    break;
            }
        }

        EndWord();
        return new ShellReading(words, null) { Hint = line.AsSpan().IndexOfAny(typographicCharacters) >= 0 ? typographic : null };

        void EndWord()
        {
            if (inWord) words.Add(word.ToString());
            word.Clear();
            inWord = false;
        }
    }

    /// <summary>One line from continued ones, without a prompt (<c>$ </c>, <c>me@host:~$ </c>, <c>C:\kafka&gt;</c>) in front.</summary>
    private static string Joined(string line)
    {
        string text = Prompt().Replace(line.ReplaceLineEndings("\n").Trim(), "");
        var joined = new StringBuilder(text.Length);
        foreach (string part in text.Split('\n'))
        {
            string trimmed = part.TrimEnd();
            bool continues = trimmed.EndsWith('\\') || trimmed.EndsWith('`') || trimmed.EndsWith(" ^", StringComparison.Ordinal);
            joined.Append(continues ? trimmed[..^1] : part).Append(continues ? ' ' : '\n');
        }

        return joined.ToString().TrimEnd();
    }

    private static ShellReading Refused(LocalizedText problem) => new([], problem);

    private static readonly LocalizedText unclosed = new(
        "따옴표가 닫히지 않았습니다. 따옴표의 짝을 맞춰 주세요.",
        "A quote is not closed. Close it and try again.");

    private static readonly LocalizedText typographic = new(
        "문서 편집기가 바꾼 따옴표(“ ”)나 긴 줄표(–)를 ' \" -- 로 읽었습니다. 터미널은 이 문자를 그대로 읽지 못하므로 실행할 때는 바꿔 입력하세요.",
        "Typographic quotes (“ ”) or dashes (–) were read as ' \" and --. A terminal does not convert them: type the plain ones there.");

    private static readonly LocalizedText severalCommands = new(
        "명령 하나만 입력해 주세요. 파이프(|), 리다이렉션(<, >), ;, &, 명령 치환은 채점하지 않습니다. 값에 이런 문자가 있으면 따옴표로 감싸 주세요.",
        "Enter one command only: pipes, redirections, ;, & and command substitution are not graded. Quote any value that contains these characters.");

    // What a terminal prints before the line, or PowerShell's & that starts a path.
    [GeneratedRegex(@"^(?:(?:PS )?[A-Za-z]:\\[^>\n""]*>\s*|\[?[\w.-]+@[\w.-]+[^\n$#%]*[$#%]\s+|[$#%>]\s+)?(?:&\s+(?=[.""'\w]))?", RegexOptions.CultureInvariant)]
    private static partial Regex Prompt();

    [GeneratedRegex(@"\\(?:kafka|connect)-[\w-]+(?=[\s.""']|$)|\.bat(?=[\s""']|$)", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase)]
    private static partial Regex WindowsTool();

    [GeneratedRegex(@"\G[^\s=]*", RegexOptions.CultureInvariant)]
    private static partial Regex OptionName();
}

/// <summary>The words of a line, or what to change so that it can be read.</summary>
internal readonly record struct ShellReading(IReadOnlyList<string> Words, LocalizedText? Problem)
{
    /// <summary>What was read although a shell would not.</summary>
    public LocalizedText? Hint { get; init; }
}
