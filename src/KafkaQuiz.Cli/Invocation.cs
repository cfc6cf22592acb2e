using System.CommandLine;

namespace KafkaQuiz.Cli;

/// <summary>How a parsed command is run.</summary>
internal static class Invocation
{
    /// <summary>
    /// After SIGINT or SIGTERM a command has two seconds to end. A cluster must delete its file of passwords, also on a busy machine.
    /// </summary>
    public static InvocationConfiguration For(ParseResult parsed) =>
        parsed.CommandResult.Command is { Name: "start" } command && command.Parents.Any(parent => parent.Name == "cluster")
            ? new() { ProcessTerminationTimeout = TimeSpan.FromSeconds(30) }
            : new();
}
