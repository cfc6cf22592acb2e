using System.Text.Json;
using KafkaQuiz.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The line that a learner pastes, and the Python program that it downloads.</summary>
internal static class RelayScript
{
    public const string Path = "/relay";

    /// <summary>Ends a relay in the background, in PowerShell too. <c>background.py</c> watches this file.</summary>
    public const string StopCommand = "rm ~/.kafkaquiz-relay.run";

    /// <summary>Where <c>relay.py</c> forwards to without <c>--bootstrap-server</c>.</summary>
    public const string DefaultServer = "localhost:9092";

    private const string ExpiredMessage = "이 명령은 만료되었습니다. 실습 화면을 새로 고치고 새 명령을 복사하세요.\n"
        + "This command has expired. Reload the lab's page and copy the new one.";

    /// <summary>With an error status, <c>curl -f</c> would drop the explanation and Python would run nothing, successfully.</summary>
    public static string Expired { get; } = $"import sys\n\nsys.exit({JsonSerializer.Serialize(ExpiredMessage)})\n";

    /// <summary>Options can be appended to it, and a second <c>--bootstrap-server</c> replaces the first.</summary>
    public static string CommandFor(LabRun run, RelayCode code, Settings settings, HttpRequest request) =>
        Command(DownloadAddress(code.Value, settings, request)) + FormatOptions(run, Quote);

    public static string PowerShellCommandFor(LabRun run, RelayCode code, Settings settings, HttpRequest request) =>
        PowerShellCommand(DownloadAddress(code.Value, settings, request)) + FormatOptions(run, QuoteForPowerShell);

    public static string Command(string downloadAddress) => $"curl -fsSL {Quote(downloadAddress)} | python3 -";

    /// <summary>In Windows PowerShell, <c>curl</c> is another command, and <c>python3</c> usually opens the Microsoft Store.</summary>
    public static string PowerShellCommand(string downloadAddress) => $"irm {QuoteForPowerShell(downloadAddress)} | python -";

    public static string DownloadAddress(string code, Settings settings, HttpRequest request) =>
        PublicAddress.Of(settings, request, $"{Path}/{code}");

    private static string FormatOptions(LabRun run, Func<string, string> quote)
    {
        // The relay learns these ports when it connects. As an option they would bind it to this lab.
        if (LabPorts.FindTarget(run.Lab) is not null) return "";

        // Once the brokers are known it names them all, so that it also works while one of them is stopped.
        // The relay finds containers again by itself, and their addresses may mean nothing outside them.
        bool hasOtherServers = run.Baseline is not null && run.Containers is null && run.Servers != DefaultServer;
        return run.Lab.Servers.Count > 0 || hasOtherServers ? $" --bootstrap-server {quote(run.Servers)}" : "";
    }

    /// <summary>PowerShell also ends a string at a typographic quote. Doubling escapes each kind.</summary>
    private static string QuoteForPowerShell(string word) =>
        $"'{string.Concat(word.Select(letter => new string(letter, "'‘’‚‛".Contains(letter) ? 2 : 1)))}'";

    /// <summary>A host name comes from the request or from the cluster, and must stay one word in the shell.</summary>
    private static string Quote(string word) => word.All(letter => char.IsAsciiLetterOrDigit(letter) || ":/.,_-".Contains(letter))
        ? word
        : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
