using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs.Rules;

/// <summary>
/// A convention for topic names, written as conventions are published: <c>&lt;domain&gt;.&lt;event&gt;.v&lt;number&gt;</c>. Authors write
/// no regular expression, and names are matched without backtracking, so no pattern can hang the grader.
/// </summary>
public static partial class NamePattern
{
    public const int MaxLength = 200;

    /// <summary>Of a whole pattern. Each part begins with a character of its own, so matching it takes linear time.</summary>
    internal const string Grammar = $@"^(?=.{{1,200}}$)(?:{Part}|\[(?:{Part})+\])+$";

    /// <summary>The examples of a pattern differ for the indexes below this.</summary>
    internal const int ExampleCount = 6;

    private const int MaxTopicLength = 249;
    private const string Legal = "[A-Za-z0-9._-]";
    private const string Part = $@"{Legal}|<{Legal}+(?:\|{Legal}+)+>|<[A-Za-z0-9가-힣 _-]+(?::(?:snake_case|camelCase|PascalCase))?>";

    /// <summary>Accepts the braces that some conventions use for their placeholders.</summary>
    public static string Normalize(string pattern) => pattern.Trim().Replace('{', '<').Replace('}', '>');

    /// <returns>What is wrong and how to write it; null for a valid pattern.</returns>
    public static LocalizedText? FindError(string pattern)
    {
        if (pattern.Length > MaxLength) return new($"{MaxLength}자까지 쓸 수 있습니다.", $"Use at most {MaxLength} characters.");
        if (!WholePattern().IsMatch(pattern))
        {
            return new(
                "형식을 읽을 수 없습니다. 정규식이 아니라 <domain>.<event>.v<number>처럼 쓰고, 괄호 밖에는 영문자, 숫자와 . _ -만 쓰세요.",
                "This cannot be read. Write <domain>.<event>.v<number>, not a regular expression, with only letters, digits and . _ - "
                + "outside the brackets.");
        }

        if (CreateExample(pattern, 0) == CreateExample(pattern, 1))
        {
            return new(
                "자유롭게 정하는 부분이 없습니다. <event>처럼 꺾쇠로 감싸세요. 대괄호는 생략할 수 있는 부분을 뜻합니다.",
                "No part is free to choose. Put one in angle brackets, such as <event>. Square brackets mean that a part is optional.");
        }

        return Enumerable.Range(0, ExampleCount).Any(index => CreateExample(pattern, index).Length > MaxTopicLength)
            ? new("부분이 너무 많아 토픽 이름의 최대 길이를 넘습니다.", "It has too many parts for a topic name.")
            : null;
    }

    /// <param name="pattern">One that has the <see cref="Grammar"/>.</param>
    /// <param name="name">Of a topic.</param>
    public static bool Matches(string pattern, string name)
    {
        string expression = string.Concat(ListTokens(pattern).Select(ToExpression));
        return Regex.IsMatch(name, $@"\A{expression}\z", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);
    }

    /// <summary>A name that matches, without the optional parts.</summary>
    /// <param name="pattern">One that has the <see cref="Grammar"/>.</param>
    /// <param name="index">From 0 to 5: orders, payments and so on.</param>
    public static string CreateExample(string pattern, int index)
    {
        var tokens = ListTokens(OptionalPart().Replace(pattern, ""));
        var labels = tokens.Where(token => token.Kind == TokenKind.Word).Select(token => token.Text).ToList();
        string fixedText = string.Concat(tokens.Where(token => token.Kind != TokenKind.Word).Select(token => token.Text));
        var words = new Queue<string>(ExampleWords.Choose(labels, fixedText, index));
        int number = labels.Count == 0 ? index + 1 : 1;
        return string.Concat(tokens.Select(token => token.Kind switch
        {
            TokenKind.Word => Spell(words.Dequeue(), token.Text),
            TokenKind.Number => $"{number}",
            TokenKind.Version => $"v{number}",
            TokenKind.Choice => token.Text.Split('|')[0],
            _ => token.Text,
        }));
    }

    private static string Spell(string word, string label) =>
        label.EndsWith(":PascalCase", StringComparison.Ordinal) ? char.ToUpperInvariant(word[0]) + word[1..] : word;

    private static string ToExpression(Token token) => token switch
    {
        { Kind: TokenKind.Number } => "[0-9]+",
        { Kind: TokenKind.Version } => "v[0-9]+",
        { Kind: TokenKind.Choice } => $"(?:{string.Join('|', token.Text.Split('|').Select(Regex.Escape))})",
        { Kind: TokenKind.Word } => token.Text.Split(':').ElementAtOrDefault(1) switch
        {
            "snake_case" => "[a-z0-9]+(?:_[a-z0-9]+)*",
            "camelCase" => "[a-z][A-Za-z0-9]*",
            "PascalCase" => "[A-Z][A-Za-z0-9]*",
            _ => "[a-z0-9]+(?:-[a-z0-9]+)*",
        },
        { Text: "[" } => "(?:",
        { Text: "]" } => ")?",
        _ => Regex.Escape(token.Text),
    };

    private static List<Token> ListTokens(string pattern) => [.. OneToken().Matches(pattern).Select(match =>
    {
        if (match.Value is not ['<', .. var label, '>']) return new Token(TokenKind.Literal, match.Value);

        // Both v<version> and <version> are published, and both mean v1.
        bool followsV = match.Index > 0 && pattern[match.Index - 1] is 'v' or 'V';
        var kind = label.ToUpperInvariant() switch
        {
            "NUMBER" or "N" or "숫자" or "번호" => TokenKind.Number,
            "VERSION" or "버전" => followsV ? TokenKind.Number : TokenKind.Version,
            _ => label.Contains('|', StringComparison.Ordinal) ? TokenKind.Choice : TokenKind.Word,
        };
        return new Token(kind, label);
    })];

    [GeneratedRegex(Grammar)]
    private static partial Regex WholePattern();

    [GeneratedRegex("<[^>]+>|.")]
    private static partial Regex OneToken();

    [GeneratedRegex(@"\[[^\]]*\]")]
    private static partial Regex OptionalPart();

    private enum TokenKind
    {
        Literal,
        Word,
        Number,
        Version,
        Choice,
    }

    private sealed record Token(TokenKind Kind, string Text);
}
