using System.CommandLine;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Cli.Server;

/// <summary>
/// <c>--env-file FILE</c>: gives a command the settings that the service has, from the file that systemd reads (<c>EnvironmentFile=</c> in
/// systemd.exec(5)). A shell cannot read that file: it would end a connection string at its first semicolon.
/// </summary>
internal static partial class EnvironmentFile
{
    public static Option<string?> Option(Speech say) => new("--env-file")
    {
        Description = say.Of("서비스의 설정 파일(예: /etc/kafkaquiz.env)", "The service's settings file, such as /etc/kafkaquiz.env"),
        Recursive = true,
    };

    /// <summary>Sets the file's variables in this process, over those that it has.</summary>
    /// <returns>False where the file cannot be read, which was reported.</returns>
    public static bool TryApply(Speech say, string file)
    {
        string text;
        try
        {
            text = File.ReadAllText(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            Console.Error.WriteLine(say.Of(
                $"설정 파일을 읽지 못했습니다: {file}. 경로와 읽기 권한을 확인하세요. ({error.Message})",
                $"Cannot read the settings in {file}. Check its path and permissions. ({error.Message})"));
            return false;
        }

        foreach (Match assignment in Assignment().Matches(text.ReplaceLineEndings("\n")))
        {
            Environment.SetEnvironmentVariable(assignment.Groups["name"].Value, ValueOf(assignment));
        }

        return true;
    }

    private static string ValueOf(Match assignment)
    {
        if (assignment.Groups["single"] is { Success: true } literal) return literal.Value;
        if (assignment.Groups["double"] is { Success: true } quoted) return EscapeInQuotes().Replace(quoted.Value, "$1");
        return Escape().Replace(assignment.Groups["bare"].Value.TrimEnd(), "$1");
    }

    // Comments begin with # or ; and so have no name at the start of their line.
    [GeneratedRegex(
        """^[ \t]*(?<name>[A-Za-z_]\w*)[ \t]*=[ \t]*(?:'(?<single>[^']*)'|"(?<double>(?:[^"\\]|\\.)*)"|(?<bare>(?:[^\n\\]|\\.)*))""",
        RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Assignment();

    // A backslash before a line break continues the line.
    [GeneratedRegex(@"\\(?:\n|(.))")]
    private static partial Regex Escape();

    [GeneratedRegex("""\\(?:\n|(["\\`$]))""")]
    private static partial Regex EscapeInQuotes();
}
