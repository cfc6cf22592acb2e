using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Basics;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>
/// The words of a typed answer, as <see cref="ShellText"/> splits them once a prompt is removed and continued lines are joined (also by
/// PowerShell's backtick and cmd's caret). Nothing is expanded: <c>$VAR</c> and <c>*</c> stay as they are typed.
/// What needs more than one command (pipe, redirection, <c>;</c>, <c>&amp;&amp;</c>, substitution) is refused. Quotes and dashes that a word processor made
/// are read as those that were typed, and told. Where the tool is named by a Windows path, a backslash parts folders and escapes nothing but a quote.
/// </summary>
internal static partial class ShellWords
{
    private static readonly SearchValues<char> typographicCharacters = SearchValues.Create("“”‘’–—―");

    public static ShellReading Split(string line)
    {
        string text = Joined(TypedText.Plain(line));
        var words = new List<string>();
        foreach (var token in ShellText.Split(text, "|;&<>`\n#", isWindows: WindowsTool().IsMatch(text)))
        {
            if (token.IsOperator || token.Parts.Any(part => !part.IsQuoted && part.Text.Contains("$(", StringComparison.Ordinal)))
                return Refused(severalCommands);
            if (token.IsUnclosed) return Refused(unclosed);

            string word = string.Concat(token.Parts.Select(part => part.IsQuoted ? part.Text : Dash().Replace(part.Text, "-")));
            var dashes = LeadingDashes().Match(token.Value);
            words.Add(dashes.Success ? (dashes.Groups["long"].Success ? "--" : "-") + word[dashes.Length..] : word);
        }

        return new ShellReading(words, null) { Hint = line.AsSpan().IndexOfAny(typographicCharacters) >= 0 ? typographic : null };
    }

    /// <summary>One line from continued ones, without a prompt (<c>$ </c>, <c>me@host:~$ </c>, <c>C:\kafka&gt;</c>) in front.</summary>
    private static string Joined(string line)
    {
        string text = line.ReplaceLineEndings("\n").Trim();
        text = Prompt().Replace(text[ShellPrompt.Length(text)..].TrimStart(), "");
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

    // An answer has no comment or redirection at its start, so more is a prompt than in a terminal. PowerShell's & starts a path.
    [GeneratedRegex(@"^(?:\[?[\w.-]+@[\w.-]+[^\n$#%]*[$#%]\s+|#\s+|>\s*)?(?:&\s+(?=[.""'\w]))?", RegexOptions.CultureInvariant)]
    private static partial Regex Prompt();

    [GeneratedRegex(@"\\(?:kafka|connect)-[\w-]+(?=[\s.""']|$)|\.bat(?=[\s""']|$)", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase)]
    private static partial Regex WindowsTool();

    [GeneratedRegex("[–—―]")]
    private static partial Regex Dash();

    // A dash stands for two hyphens, except before an option of one letter.
    [GeneratedRegex(@"^[–—―](?>[-–—―]*)(?=(?<long>[^\s=]{2})?)")]
    private static partial Regex LeadingDashes();
}

/// <summary>The words of a line, or what to change so that it can be read.</summary>
internal readonly record struct ShellReading(IReadOnlyList<string> Words, LocalizedText? Problem)
{
    /// <summary>What was read although a shell would not.</summary>
    public LocalizedText? Hint { get; init; }
}
