namespace KafkaQuiz.Cli.Server;

/// <summary>
/// A command line of <c>serve</c> or <c>start</c>. Every option is the server's, <c>--help</c> too. It bypasses the parser of the other
/// commands, which takes time to load and would give a stopping server only two seconds.
/// </summary>
/// <param name="Arguments">What the server gets.</param>
/// <param name="EnvironmentFile">The value of <c>--env-file</c>, if any.</param>
internal sealed record ServerCommandLine(IReadOnlyList<string> Arguments, string? EnvironmentFile)
{
    public const string Serve = "serve";
    public const string Start = "start";

    /// <returns>Null for any other command.</returns>
    public static ServerCommandLine? Parse(IEnumerable<string> line)
    {
        string? command = null;
        string? environmentFile = null;
        var arguments = new List<string>();
        var remaining = new Queue<string>(line);
        while (remaining.TryDequeue(out string? argument))
        {
            string[] parts = argument.Split(['=', ':'], 2);
            if (parts[0] is "--lang" or "--env-file")
            {
                // The parser reports a missing value.
                if (parts.Length == 1 && remaining.Count == 0) return null;
                string value = parts.Length == 2 ? parts[1] : remaining.Dequeue();
                if (parts[0] == "--lang") arguments.Add($"--lang={value}");
                else environmentFile = value;
            }
            else if (command is null)
            {
                if (argument is not (Serve or Start)) return null;
                command = argument;
            }
            else if (argument != "--")
            {
                arguments.Add(argument is "-h" or "-?" ? "--help" : argument);
            }
        }

        if (command == Start) arguments.Insert(0, Start);
        return command is null ? null : new ServerCommandLine(arguments, environmentFile);
    }
}
