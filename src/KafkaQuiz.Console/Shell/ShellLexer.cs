using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Shell;

/// <summary>A word or an operator such as <c>|</c>, <c>&amp;&amp;</c>, <c>&gt;</c>, a line end.</summary>
internal readonly record struct Token(string? Operator, Word? Word);

/// <summary>Splits a line into words and operators as a POSIX shell does; refuses what would need a real shell.</summary>
/// <param name="text">The line.</param>
/// <param name="depth">How many <c>$(</c> are open. The next <c>)</c> then ends a word.</param>
internal sealed partial class ShellLexer(string text, int depth = 0)
{
    private const int MaxDepth = 16;

    private static readonly HashSet<string> Operators =
        ["2>&1", "1>&2", ">&2", "&>>", "&>", "2>>", "2>", "<<<", "<<-", "<<", ">>", "1>>", "1>", "&&", "||", ";", "|", ">", "<", "&", "\n"];

    private bool _isLineStart = depth == 0;
    private int _at;

    /// <summary>Brace expansion has put the text together. A $ that now stands before a quote does not belong to it.</summary>
    private bool _isExpanded;

    /// <summary>A tool was named by a Windows path: backslashes part folders.</summary>
    private bool _isWindows;

    /// <summary>The command so far names a Kafka tool or Docker. Elsewhere a final ^ or ` means what it does in bash.</summary>
    private bool _isToolCommand;

    /// <summary>Where the next token begins, blanks aside.</summary>
    public int Position
    {
        get
        {
            SkipBlanks();
            return _at;
        }
    }

    /// <summary>Reads the next token; false at the end.</summary>
    public bool TryRead(out Token token)
    {
        SkipBlanks();
        token = default;
        if (_at >= text.Length)
            return false;
        if (Operator().Match(text, _at) is { Success: true, Value: var op })
        {
            if (!Operators.Contains(op))
                throw ShellFault.Unsupported(op);
            _at += op.Length;
            _isLineStart = op == "\n";
            _isToolCommand &= op.AsSpan().ContainsAny('<', '>');
            token = new Token(op, null);
            return true;
        }
        if (text[_at] is '(' or ')' or '{' or '}' && (_at + 1 == text.Length || char.IsWhiteSpace(text[_at + 1])))
            throw ShellFault.Refused("괄호로 묶은 명령은 지원하지 않습니다. 명령을 한 줄씩 입력하세요.", "Grouped commands are not supported. Enter the commands one by one.");
        if (Rest(0) is ['(', '(', ..])
            throw ShellFault.Unsupported("((…))", "i=$((i + 1)), for i in $(seq 1 10)");
        var word = ReadWord();
        _isToolCommand |= word.Parts is [.., var last] && PastedCharacters.IsTool(last.Text);
        token = new Token(null, word);
        return true;
    }

    /// <summary>One word that brace expansion has put together.</summary>
    public static Word ParseWord(string text) => new ShellLexer(text) { _isExpanded = true }.ReadWord();

    /// <summary>A here-document whose mark is not quoted: $NAME and $(…) in it are filled in.</summary>
    public static Word Document(string text)
    {
        var parts = new List<WordPart>();
        new ShellLexer(text).ReadInside(parts, null);
        return new Word(parts);
    }

    /// <summary>What stands in $((…)). It is expanded like a here-document, and loses its double quotes.</summary>
    public static Word Expression(string text) => new([.. Document(text).Parts.Select(part =>
        part.Kind == WordPartKind.Literal ? Quoted(part.Text.Replace("\"", "", StringComparison.Ordinal)) : part)]);

    /// <summary>The lines of a here-document that begins after the current line, up to its end mark.</summary>
    public string ReadHereDocument(string mark, bool stripTabs)
    {
        // The document begins on the next line; what stands between (more redirections) is read later from the same line, which the
        // caller has consumed up to its end.
        var body = new StringBuilder();
        while (_at < text.Length)
        {
            var end = text.IndexOf('\n', _at);
            var line = end < 0 ? text[_at..] : text[_at..end];
            _at = end < 0 ? text.Length : end + 1;
            line = line.TrimEnd('\r');
            if (stripTabs)
                line = line.TrimStart('\t');
            if (line == mark)
                return body.ToString();
            body.Append(line).Append('\n');
        }
        throw ShellFault.Unfinished($"here-document의 끝 표시 {mark} 줄이 없습니다.", $"The here-document is missing its closing {mark} line.");
    }

    private void SkipBlanks()
    {
        while (_at < text.Length)
        {
            if (text[_at] is ' ' or '\t' or '\r' || PastedCharacters.IsBlank(text[_at]) || PastedCharacters.IsInvisible(text, _at))
                _at++;
            else if (text[_at] == '\\' && Rest(1) is ['\n', ..])
                ContinueLine(2);
            else if (text[_at] == '\\' && Rest(1) is ['\r', '\n', ..])
                ContinueLine(3);
            else if (_isToolCommand && PastedCharacters.WindowsContinuation(text, _at) is { Length: > 0 } mark)
                ContinueLine(mark[^1] == '\n' ? mark.Length : throw MissingNextLine(mark[0]));
            else if (text[_at] == '#')
                _at = text.IndexOf('\n', _at) is >= 0 and var end ? end : text.Length;
            else if (_isLineStart)
                (_at, _isLineStart) = (_at + ShellPrompt.Length(text, _at), false);
            else
                return;
        }
    }

    private void ContinueLine(int markLength) => _at += markLength + PastedCharacters.SecondPromptLength(text, _at + markLength);

    private static ShellFault MissingNextLine(char mark) =>
        ShellFault.Unfinished($"{mark} 다음에 이어질 줄이 없습니다.", $"The line ends with {mark}, but no line follows.");

    private ReadOnlySpan<char> Rest(int skip) => text.AsSpan(Math.Min(_at + skip, text.Length));

    private Word ReadWord()
    {
        var parts = new List<WordPart>();
        var pieces = new List<string>();
        var plain = new StringBuilder();
        if (PastedCharacters.WindowsTool(text, _at) is { Length: > 0 } tool)
        {
            plain.Append(tool.Replace('\\', '/'));
            pieces.Add(plain.ToString());
            _at += tool.Length;
            _isWindows = true;
        }
        while (_at < text.Length && text[_at] is not (' ' or '\t' or '\r' or '\n' or ';' or '|' or '&' or '<' or '>') && !PastedCharacters.IsBlank(text[_at]))
        {
            var (c, start) = (text[_at], _at);
            if (c == ')' && depth > 0)
                break;
            if (PastedCharacters.IsInvisible(text, _at))
                _at++;
            else if (c == '\'')
                Add(parts, plain, Quoted(ReadSingleQuoted()));
            else if (c == '"')
                ReadDoubleQuoted(parts, plain);
            else if (c == '$' && !_isExpanded && Rest(1) is ['"', ..])
                _at++;
            else if (c == '$' && ReadVariable(false) is { } variable)
                Add(parts, plain, variable);
            else if (c == '`')
                Add(parts, plain, ReadBackquoted(false, isInDoubleQuotes: false));
            else if (c == '\\' && _isWindows && Rest(1) is [var next, ..] && (char.IsAsciiLetterOrDigit(next) || next is '.' or '_'))
            {
                plain.Append('/');
                _at++;
            }
            else if (c == '\\' && _at + 1 < text.Length)
                ReadEscape(parts, plain);
            else if (c is '(' or ')')
                throw ShellFault.Syntax($"따옴표 밖에서는 {c} 문자를 쓸 수 없습니다. 값을 '...'로 감싸세요.", $"Unquoted {c}. Put the value in '...'.");
            else
            {
                plain.Append(c);
                _at++;
            }
            pieces.Add(text[start.._at] switch
            {
                "$" when Rest(0) is ['"', ..] => "",
                ['$', '\'', ..] => $"'{parts[^1].Text.Replace("'", @"'\''", StringComparison.Ordinal)}'",
                var typed => typed,
            });
        }
        Flush(parts, plain);
        return new Word(parts) { Pieces = [.. pieces] };
    }

    private void ReadEscape(List<WordPart> parts, StringBuilder plain)
    {
        if (Rest(1) is ['\r', '\n', ..])
        {
            _at += 3;
            return;
        }
        if (text[_at + 1] != '\n')
            Add(parts, plain, Quoted(text[_at + 1].ToString()));
        _at += 2;
    }

    private string ReadSingleQuoted()
    {
        var end = text.IndexOf('\'', _at + 1);
        if (end < 0)
            throw ShellFault.Unfinished("작은따옴표(')가 닫히지 않았습니다.", "A single quote (') is not closed.");
        var value = text[(_at + 1)..end];
        _at = end + 1;
        return value;
    }

    private void ReadDoubleQuoted(List<WordPart> parts, StringBuilder plain)
    {
        _at++;
        Flush(parts, plain);
        ReadInside(parts, '"');
        if (_at >= text.Length)
            throw ShellFault.Unfinished("큰따옴표(\")가 닫히지 않았습니다.", "A double quote (\") is not closed.");
        _at++;
    }

    /// <summary>Text in which $ and backslashes count: a double quote's, up to its end, or a here-document's.</summary>
    private void ReadInside(List<WordPart> parts, char? end)
    {
        var inside = new StringBuilder();
        while (_at < text.Length && text[_at] != end)
        {
            if (text[_at] == '\\' && _at + 1 < text.Length && (text[_at + 1] is '\\' or '$' or '`' or '\n' || text[_at + 1] == end))
            {
                if (text[_at + 1] != '\n')
                    inside.Append(text[_at + 1]);
                _at += 2;
            }
            else if ((text[_at] == '`' ? ReadBackquoted(true, isInDoubleQuotes: end is not null)
                : text[_at] == '$' ? ReadVariable(true) : null) is { } part)
            {
                parts.Add(Quoted(inside.ToString()));
                inside.Clear();
                parts.Add(part);
            }
            else
                inside.Append(text[_at++]);
        }
        parts.Add(Quoted(inside.ToString()));
    }

    /// <summary>$NAME, ${NAME}, $(…) or $((…)); null when the dollar is only a dollar. $'…' is read as its text.</summary>
    private WordPart? ReadVariable(bool quoted)
    {
        var rest = Rest(1);
        if (rest is ['(', '(', ..])
            return ReadArithmetic(quoted);
        if (rest is ['(', ..])
            return ReadSubstitution(quoted);
        if (!quoted && !_isExpanded && rest is ['\'', ..])
            return ReadEscapedText();
        if (UnsupportedParameter().Match(text, _at) is { Success: true } unsupported)
            throw ShellFault.Unsupported(unsupported.Value);
        if (Variable().Match(text, _at) is { Success: true } variable)
        {
            _at += variable.Length;
            return new WordPart(variable.Groups["name"].Value, WordPartKind.Variable, quoted);
        }
        return rest is ['{', ..] ? throw ShellFault.Unsupported(BracedParameter().Match(text, _at).Value, "${NAME}") : null;
    }

    /// <summary>$'…'. As in C, the text ends at a NUL.</summary>
    private WordPart ReadEscapedText()
    {
        if (EscapedText().Match(text, _at) is not { Success: true } found)
            throw ShellFault.Unfinished("작은따옴표(')가 닫히지 않았습니다.", "A single quote (') is not closed.");
        _at += found.Length;
        return Quoted(Escapes.Decode(found.Value[2..^1], EscapeStyle.Format).Split('\0')[0]);
    }

    /// <summary>$(…), up to the parenthesis that closes it.</summary>
    private WordPart ReadSubstitution(bool quoted)
    {
        if (depth >= MaxDepth)
            throw Subshell.NestedTooDeeply();
        var start = _at + 2;
        var inner = new ShellLexer(text, depth + 1) { _at = start };
        while (inner.Position < text.Length && text[inner._at] != ')')
            inner.TryRead(out _);
        if (inner._at >= text.Length)
            throw ShellFault.Unfinished("$( 가 닫히지 않았습니다.", "$( is not closed.");
        _at = inner._at + 1;
        return new WordPart(text[start..inner._at], WordPartKind.Command, quoted);
    }

    /// <summary>$((…)), up to the parentheses that close it.</summary>
    private WordPart ReadArithmetic(bool quoted)
    {
        if (depth >= MaxDepth)
            throw Subshell.NestedTooDeeply();
        int start = _at + 3;
        var inner = new ShellLexer(text, depth + 1) { _at = start };
        for (int open = 0; inner._at < text.Length && (open > 0 || text[inner._at] != ')');)
        {
            if (text[inner._at] != '$' || inner.ReadVariable(true) is null)
                open += text[inner._at++] switch { '(' => 1, ')' => -1, _ => 0 };
        }

        if (inner._at + 1 >= text.Length)
            throw ShellFault.Unfinished("$(( 가 닫히지 않았습니다.", "$(( is not closed.");
        if (text[inner._at + 1] != ')')
            throw ShellFault.Unsupported("$((…) …)", "$((…)), $(…)");
        _at = inner._at + 2;
        return new WordPart(text[start..inner._at], WordPartKind.Arithmetic, quoted);
    }

    private WordPart ReadBackquoted(bool quoted, bool isInDoubleQuotes)
    {
        var inner = new StringBuilder();
        for (_at++; _at < text.Length && text[_at] != '`'; _at++)
        {
            if (text[_at] == '\\' && (Rest(1) is ['\\' or '$' or '`', ..] || (isInDoubleQuotes && Rest(1) is ['"', ..])))
                _at++;
            inner.Append(text[_at]);
        }
        if (_at >= text.Length)
            throw ShellFault.Unfinished("역따옴표(`)가 닫히지 않았습니다.", "A backquote (`) is not closed.");
        _at++;
        return new WordPart(inner.ToString(), WordPartKind.Command, quoted);
    }

    /// <summary>Any operator of bash, so that one which is not supported is not taken for two that are.</summary>
    [GeneratedRegex(@"\G(?:(?:[0-9]+|\{\w+\})?(?:[<>]&[^\s;&|<>)]*|<<<|<<-|<<|<>|>>|>\||[<>]\(?)|&>>?|&&|\|[|&]?|;[;&]?|&|\n)")]
    private static partial Regex Operator();

    [GeneratedRegex(@"\G\$(?:(?<name>[?!0-9]|[A-Za-z_][A-Za-z0-9_]*)|\{(?<name>[?!]|[0-9]+|[A-Za-z_][A-Za-z0-9_]*)\})")]
    private static partial Regex Variable();

    [GeneratedRegex(@"\G\$[$#@*\[-]")]
    private static partial Regex UnsupportedParameter();

    [GeneratedRegex(@"\G\$\{[^}\n]{0,40}\}?")]
    private static partial Regex BracedParameter();

    [GeneratedRegex(@"\G\$'(?>\\.|[^'\\])*'", RegexOptions.Singleline)]
    private static partial Regex EscapedText();

    private static WordPart Quoted(string value) => new(value, WordPartKind.Literal, true);

    private static void Add(List<WordPart> parts, StringBuilder plain, WordPart part)
    {
        Flush(parts, plain);
        parts.Add(part);
    }

    private static void Flush(List<WordPart> parts, StringBuilder plain)
    {
        if (plain.Length > 0)
            parts.Add(new WordPart(plain.ToString(), WordPartKind.Literal, false));
        plain.Clear();
    }
}
