using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs;

/// <summary>
/// What the commands that a lab prints give as <c>--bootstrap-server</c>. They are written with Kafka's usual address, which stands for every broker of the cluster that the learner uses:
/// a command that names one broker alone fails while that one is down.
/// </summary>
public static partial class PrintedServers
{
    /// <summary>A text of a lab whose commands reach these servers.</summary>
    /// <param name="text">Markdown.</param>
    /// <param name="servers">host:port each, comma-separated.</param>
    public static string Fill(string text, string servers) => Usual().Replace(text, servers.Replace("$", "$$", StringComparison.Ordinal));

    /// <summary>
    /// Adds the address to every command that connects to a cluster and omits it, in inline code and in code blocks, so that it works as
    /// printed. A tool's name without arguments is a mere mention and stays as it is.
    /// </summary>
    /// <param name="text">Markdown.</param>
    public static string AddAddress(string text) => Code().Replace(text, code => Command().Replace(code.Value, WithAddress));

    private static string WithAddress(Match command)
    {
        string tool = command.Groups["tool"].Value;
        if (OfflineTool().IsMatch(tool) || NeedsNoAddress().IsMatch(command.Value))
            return command.Value;
        // kafka-cluster.sh takes the address only after its subcommand; the other tools with subcommands take it only before.
        int position = tool.StartsWith("kafka-cluster", StringComparison.Ordinal)
            ? tool.Length + command.Groups["subcommand"].Length
            : tool.Length;
        return command.Value.Insert(position, " --bootstrap-server localhost:9092");
    }

    [GeneratedRegex(@"```.*?```|`[^`\n]+`", RegexOptions.CultureInvariant | RegexOptions.Singleline)]
    private static partial Regex Code();

    /// <summary>
    /// A tool with at least one argument, up to the end of its command. A backslash continues the line, and quoted text ends nothing.
    /// </summary>
    [GeneratedRegex(
        @"(?<=(^|[`|;&(]) *(do +)?(timeout [0-9]+s? +)?(\./|bin/)?)(?<tool>kafka-[a-z-]+(\.sh|(?= --)))(?= +[-a-z\\])"
        + @"(?<subcommand> [a-z][a-z-]*)?(\\\n|'[^'`\n]*'|""[^""`\n]*""|[^`|;&\n])*",
        RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex("^kafka-(storage|server-|dump-log|jmx|run-class|metadata-shell)", RegexOptions.CultureInvariant)]
    private static partial Regex OfflineTool();

    [GeneratedRegex(@"--bootstrap-|bootstrap\.servers=|--help|--version", RegexOptions.CultureInvariant)]
    private static partial Regex NeedsNoAddress();

    /// <summary>Not where the text names several servers by itself.</summary>
    [GeneratedRegex(@"(?<=--bootstrap-server[ =])localhost:9092(?![\d,])", RegexOptions.CultureInvariant)]
    private static partial Regex Usual();
}
