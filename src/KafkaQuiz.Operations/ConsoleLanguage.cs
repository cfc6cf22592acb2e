using System.Globalization;
using KafkaQuiz.Content;

namespace KafkaQuiz.Operations;

/// <summary>The language of the command line and of the server's help.</summary>
public static class ConsoleLanguage
{
    /// <summary>In POSIX's order of precedence.</summary>
    private static readonly string[] LocaleVariables = ["LC_ALL", "LC_MESSAGES", "LANG"];

    /// <summary>
    /// <c>--lang</c>, else <c>KAFKAQUIZ_LANG</c>, else the system's language. A system in a third language gets English, and one that
    /// names no language gets Korean.
    /// </summary>
    /// <param name="environment">Returns the value of an environment variable, or null.</param>
    public static Language Choose(IReadOnlyList<string> arguments, Func<string, string?> environment)
    {
        var requested = FindOption(arguments) ?? environment("KAFKAQUIZ_LANG");
        if (!string.IsNullOrEmpty(requested))
            return requested.StartsWith("en", StringComparison.OrdinalIgnoreCase) ? Language.En : Language.Ko;

        var locale = LocaleVariables.Select(environment).FirstOrDefault(value => !string.IsNullOrEmpty(value));
        locale ??= OperatingSystem.IsWindows() ? CultureInfo.CurrentUICulture.Name : "";
        var language = locale.Split('_', '-', '.', '@')[0];
        return language is "ko" or "C" or "POSIX" or "" ? Language.Ko : Language.En;
    }

    private static string? FindOption(IReadOnlyList<string> arguments)
    {
        var joined = arguments.FirstOrDefault(argument => argument.StartsWith("--lang=", StringComparison.Ordinal));
        return joined?["--lang=".Length..] ?? arguments.SkipWhile(argument => argument != "--lang").ElementAtOrDefault(1);
    }
}
