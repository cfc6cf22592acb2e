using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Shell;

/// <summary>
/// What comes along when a command is copied from a web page or from notes about Windows, and what it was meant to be. Text in quotes, records and files
/// stay as they are.
/// </summary>
internal static partial class PastedCharacters
{
    /// <summary>The hyphen and its look-alikes, as members of a character class.</summary>
    private const string Dashes = @"\-\u2010-\u2015\u2212\u3161\uFE58\uFE63\uFF0D";

    /// <summary>A space that is none for a shell: no-break, full-width, thin.</summary>
    public static bool IsBlank(char c) => !char.IsAscii(c) && char.GetUnicodeCategory(c) == UnicodeCategory.SpaceSeparator;

    /// <summary>A character that nobody sees (zero-width space, byte order mark). What joins the signs of an emoji is none.</summary>
    public static bool IsInvisible(string text, int at) =>
        !char.IsAscii(text[at]) && char.GetUnicodeCategory(text[at]) == UnicodeCategory.Format
        && !(text[at] is '\u200C' or '\u200D' && at > 0 && !char.IsAscii(text[at - 1]));

    /// <summary>The Windows path of one of Kafka's tools that stands at a place: <c>bin\windows\kafka-topics.bat</c>; empty where none does.</summary>
    public static string WindowsTool(string text, int at) => WindowsPath().Match(text, at).Value;

    /// <summary>The length of the prompt of bash, PowerShell or cmd on a continued line, if an option follows it.</summary>
    public static int SecondPromptLength(string text, int at) => SecondPrompt().Match(text, at).Length;

    /// <summary>The ^ of cmd or the ` of PowerShell that ends a line at this place, with the line end; empty where none does.</summary>
    public static string WindowsContinuation(string text, int at) => Continuation().Match(text, at).Value;

    /// <summary>Whether a word names what tutorials for Windows run over several lines.</summary>
    public static bool IsTool(string word) => word is "docker" or "docker-compose" or "kubectl" || ToolTable.FindEntry(word) is not null;

    /// <summary>Whether the line is a Kafka command behind <c>#</c>, which is root's prompt as well as the sign of a comment.</summary>
    public static bool IsBehindRootPrompt(string line) => RootPrompt().IsMatch(line);

    /// <summary>A hint leaves a blank where the value is the task's answer. Some tools would take it for a value.</summary>
    /// <exception cref="ShellFault">An argument still has the blank.</exception>
    public static void RequireNoBlank(IEnumerable<string> arguments)
    {
        if (arguments.FirstOrDefault(argument => argument == "…" || argument.EndsWith("=…", StringComparison.Ordinal)) is { } blank)
            throw ShellFault.Syntax($"{blank}: … 자리에 값을 적은 뒤 실행하세요.", $"{blank}: put your value in place of …, then run the command.");
    }

    /// <summary>Word processors turn two hyphens into a dash. Kafka's tools would ignore that option, or blame another.</summary>
    /// <exception cref="ShellFault">An argument is an option or a negative number with a dash.</exception>
    public static void RequireHyphens(IEnumerable<string> arguments)
    {
        var options = arguments.Select(argument => OptionWithAnyDashes().Match(argument));
        if (options.FirstOrDefault(match => !Ascii.IsValid(match.Value)) is not { } typed)
            return;
        string name = string.Concat(typed.Groups["name"].Value.Select(letter => char.IsAscii(letter) ? letter : '-'));
        bool isShort = name.Length <= 2 || name == "daemon" || char.IsAsciiDigit(name[0]);
        string option = (isShort ? "-" : "--") + name;
        string remedy = isShort || typed.Value.StartsWith("--", StringComparison.Ordinal) ? "Type it with hyphens" : "Type two hyphens";
        throw ShellFault.Syntax(
            $"{typed.Value}: 하이픈(-) 자리에 줄표가 들어 있습니다. 이렇게 고쳐 쓰세요: {option}",
            $"{typed.Value}: this has a typographic dash, as inserted by word processors. {remedy}: {option}");
    }

    /// <summary>
    /// Blogs turn straight quotation marks into curly ones, which a shell takes for ordinary characters. So does this one, but it says so.
    /// </summary>
    /// <returns>A line; null if there are none where straight ones were probably meant.</returns>
    public static string? DescribeCurlyQuotes(ConsoleSession session, string text)
    {
        if (!text.AsSpan().ContainsAnyInRange('\u2018', '\u201F'))
            return null;
        bool hasUnquoted = QuotedOrCurly().Matches(text).Any(match => match.Groups["curly"].Success);
        if (!hasUnquoted && !CurlyJsonName().IsMatch(text))
            return null;
        return session.Text(
            "둥근 따옴표(“ ” ‘ ’)는 따옴표가 아닌 일반 문자로 전달됩니다. 웹 페이지에서 복사했다면 곧은 따옴표(\" 또는 ')로 고쳐 다시 실행하세요.\n",
            "Curly quotation marks (“ ” ‘ ’) do not quote: they are passed on as ordinary characters. "
            + "If you copied them from a web page, replace them with straight ones (\" or ') and run the command again.\n");
    }

    [GeneratedRegex(
        """
        '[^']*' | "(?>\\.|[^"\\])*" | \\. | (?<!\S)\#[^\n]*
        | <<< | <<.*                                            # a here-document
        | (?<=\w)\u2019(?=\w)                                   # an apostrophe
        | (?<curly>[\u2018-\u201F])
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex QuotedOrCurly();

    [GeneratedRegex(@"\{\s*[\u201C\u201D][\w.-]+[\u201C\u201D]\s*:")]
    private static partial Regex CurlyJsonName();

    [GeneratedRegex(@"\G(?:>>?|More\?)(?=[^\S\n]+--[a-z])")]
    private static partial Regex SecondPrompt();

    [GeneratedRegex(@"\G[`^][^\S\n]*(?:\n|\z)")]
    private static partial Regex Continuation();

    [GeneratedRegex(@"^\s*#>?\s+\S*kafka-[a-z-]+(?:\.sh)?\s+-[^\n]*\z")]
    private static partial Regex RootPrompt();

    [GeneratedRegex($@"^[{Dashes}]{{1,3}}(?<name>[A-Za-z][A-Za-z0-9.{Dashes}]*|[0-9]+)(?==|$)")]
    private static partial Regex OptionWithAnyDashes();

    [GeneratedRegex(@"\G(?:[A-Za-z]:)?(?:[\w.-]*\\)+kafka-[\w-]+(?:\.bat|\.sh)?(?=[\s;|&<>]|$)", RegexOptions.IgnoreCase)]
    private static partial Regex WindowsPath();
}
