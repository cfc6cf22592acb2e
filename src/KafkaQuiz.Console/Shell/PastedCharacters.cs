using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Shell;

/// <summary>
/// What comes along when a command is copied from a web page or from notes about Windows, and what it was meant to be. Text in quotes, records and files
/// stay as they are.
/// </summary>
internal static partial class PastedCharacters
{
    /// <summary>A space that is none for a shell: no-break, full-width, thin.</summary>
    public static bool IsBlank(char c) => !char.IsAscii(c) && char.GetUnicodeCategory(c) == UnicodeCategory.SpaceSeparator;

    /// <summary>A character that nobody sees (zero-width space, byte order mark). What joins the signs of an emoji is none.</summary>
    public static bool IsInvisible(string text, int at) =>
        !char.IsAscii(text[at]) && char.GetUnicodeCategory(text[at]) == UnicodeCategory.Format
        && !(text[at] is '\u200C' or '\u200D' && at > 0 && !char.IsAscii(text[at - 1]));

    /// <summary>The Windows path of one of Kafka's tools that stands at a place: <c>bin\windows\kafka-topics.bat</c>; empty where none does.</summary>
    public static string WindowsTool(string text, int at) => WindowsPath().Match(text, at).Value;

    /// <summary>Word processors turn two hyphens into a dash. Kafka's tools would ignore that option, or blame another.</summary>
    /// <exception cref="ShellFault">An argument is an option that begins with a dash.</exception>
    public static void RequireHyphens(IEnumerable<string> arguments)
    {
        if (arguments.Select(argument => DashedOption().Match(argument)).FirstOrDefault(match => match.Success) is not { } typed)
            return;
        var option = "--" + typed.Groups["name"].Value;
        throw ShellFault.Syntax(
            $"{typed.Value}: 옵션이 하이픈이 아닌 줄표로 시작합니다. 하이픈 두 개로 고쳐 쓰세요: {option}",
            $"{typed.Value}: this option begins with a typographic dash, as inserted by word processors. Type two hyphens: {option}");
    }

    [GeneratedRegex(@"^-?[\u2010-\u2015\u2212]+-?(?<name>[a-z][a-z-]*)(?==|$)")]
    private static partial Regex DashedOption();

    [GeneratedRegex(@"\G(?:[A-Za-z]:)?(?:[\w.-]*\\)+kafka-[\w-]+(?:\.bat|\.sh)?(?=[\s;|&<>]|$)", RegexOptions.IgnoreCase)]
    private static partial Regex WindowsPath();
}
