using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Web.Host;
using KafkaQuiz.Web.Languages;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The line that a learner pastes, and the Python program that it downloads.</summary>
internal static class RelayScript
{
    public const string Path = "/relay";

    /// <summary>Where <c>relay.py</c> forwards to without <c>--bootstrap-server</c>.</summary>
    private const string DefaultServer = "localhost:9092";

    /// <summary>With an error status, <c>curl -f</c> would drop the explanation and Python would run nothing, successfully.</summary>
    public static string Expired { get; } =
        """
        import sys

        sys.exit(
            "이 명령은 만료되었습니다. 실습 화면을 새로 고치고 새 명령을 복사하세요.\n"
            "This command has expired. Reload the lab's page and copy the new one."
        )

        """;

    /// <summary>Options can be appended to it, and a second <c>--bootstrap-server</c> replaces the first.</summary>
    public static string CommandFor(LabRun run, RelayCode code, Settings settings, HttpRequest request)
    {
        string command = $"curl -fsSL {Quote(PublicAddress.Of(settings, request, $"{Path}/{code.Value}"))} | python3 -";
        // Once the brokers are known it names them all, so that it also works while one of them is stopped.
        bool namesServers = run.Lab.Servers.Count > 0 || (run.Baseline is not null && run.Servers != DefaultServer);
        return namesServers ? $"{command} --bootstrap-server {Quote(run.Servers)}" : command;
    }

    public static string Create(string url, RelayToken token, bool isEnglish) =>
        RelayProgram.Create(url, token.Format(), isEnglish ? Language.English : Language.Korean);

    /// <summary>A host name comes from the request or from the cluster, and must stay one word in the shell.</summary>
    private static string Quote(string word) => word.All(letter => char.IsAsciiLetterOrDigit(letter) || ":/.,_-".Contains(letter))
        ? word
        : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
