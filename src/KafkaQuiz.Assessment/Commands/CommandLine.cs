using System.Buffers;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>A command line taken apart, before its meaning is looked at: the tool, its options in the order typed, other words.</summary>
/// <param name="Tool">Name without path and <c>.sh</c>; empty where the line is.</param>
/// <param name="Options">Names with their dashes, by the tool's first spelling; null for no value.</param>
/// <param name="Arguments">Words that are neither options nor their values, in order.</param>
/// <param name="Faults">Why the real tool would refuse the line, by option or word.</param>
internal sealed record CommandLine(
    string Tool,
    IReadOnlyList<(string Name, string? Value)> Options,
    IReadOnlyList<string> Arguments,
    IReadOnlyList<(string Word, LocalizedText Why)> Faults)
{
    private static readonly SearchValues<char> variableName = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789");

    /// <summary>What was read although a shell would not read it.</summary>
    public LocalizedText? Hint { get; init; }

    /// <summary>The command of Docker or Compose that it runs; null for any other tool.</summary>
    public DockerSyntax? Docker { get; init; }

    private static readonly string[] wrappers =
        ["cmd", "cmd.exe", "sudo", "docker", "podman", "kubectl", "oc", "bash", "sh", "env", "exec", "nohup", "time"];

    private static readonly string[] shells = ["bash", "sh", "zsh", "ash", "dash"];

    /// <summary>Reads a line; <paramref name="problem"/> says what to change where no shell would read it as one command.</summary>
    public static CommandLine? Read(string line, out LocalizedText? problem)
    {
        var reading = ShellWords.Split(line);
        problem = reading.Problem;
        if (problem is not null) return null;
        if (ReadShellArgument(reading.Words) is { } inner) return inner with { Hint = reading.Hint };

        var (tool, rest) = FindTool(reading.Words);
        var docker = DockerParser.IsTool(tool) ? DockerParser.Parse(tool, rest) : null;
        return (docker ?? Parse(tool, rest)) with { Hint = reading.Hint };
    }

    /// <summary>The Kafka command in <c>bash -c '…'</c>, also behind <c>docker exec</c> or the like; null if there is none.</summary>
    private static CommandLine? ReadShellArgument(IReadOnlyList<string> words)
    {
        var command = words.SkipWhile(IsVariable).ToList();
        int shell = command.FindIndex(word => shells.Contains(ToolName(word)));
        if (shell < 0 || (shell > 0 && !wrappers.Contains(command[0]) && !DockerParser.IsTool(command[0]))) return null;

        // A shell runs only the first word after its options, so the command has to be quoted.
        var options = command.Skip(shell + 1).TakeWhile(IsOption).ToList();
        bool runsArgument = options.Exists(option => option[1] != '-' && option.Contains('c', StringComparison.Ordinal));
        if (!runsArgument || command.ElementAtOrDefault(shell + 1 + options.Count) is not { } script) return null;
        return Read(script, out _) is { } line && KafkaTool.Find(line.Tool) is not null ? line : null;
    }

    // A path before the tool and what only starts it (VAR=value, sudo, docker exec -it NAME) do not change what the tool does.
    private static (string Tool, IReadOnlyList<string> Words) FindTool(IReadOnlyList<string> words)
    {
        int at = 0;
        while (at < words.Count && IsVariable(words[at])) at++;
        if (at == words.Count) return ("", []);
        if (words[at] == "sudo" && at + 1 < words.Count && DockerParser.IsTool(words[at + 1])) at++;

        // In `docker logs kafka-cluster`, the name of a Kafka tool is that of a container.
        string program = words[at].ToLowerInvariant();
        if (DockerParser.IsTool(program) && !words.Any(word => word is "exec" or "run")) return (program, [.. words.Skip(at + 1)]);
        if (wrappers.Contains(words[at]) || DockerParser.IsTool(program))
        {
            // A pod or a namespace may be named like a tool, too.
            int dashes = words.Any(word => word is "kubectl" or "oc") ? words.ToList().IndexOf("--") : -1;
            int inside = Math.Max(at, dashes) + 1;
            while (inside < words.Count && KafkaTool.Find(ToolName(words[inside])) is null) inside++;
            if (inside < words.Count) at = inside;
        }

        return (ToolName(words[at]), [.. words.Skip(at + 1)]);
    }

    /// <summary>The name without path and <c>.sh</c> or <c>.bat</c>.</summary>
    public static string ToolName(string word)
    {
        string name = word[(word.LastIndexOfAny(['/', '\\']) + 1)..];
        return name.EndsWith(".sh", StringComparison.Ordinal) ? name[..^3] : name.EndsWith(".bat", StringComparison.OrdinalIgnoreCase) ? name[..^4] : name;
    }

    private static bool IsVariable(string word) =>
        word.IndexOf('=', StringComparison.Ordinal) is > 0 and var equals && word.AsSpan(0, equals).IndexOfAnyExcept(variableName) < 0;

    private static CommandLine Parse(string tool, IReadOnlyList<string> words)
    {
        var known = KafkaTool.Find(tool);
        var options = new List<(string Name, string? Value)>();
        var arguments = new List<string>();
        var faults = new List<(string, LocalizedText)>();
        for (int at = 0; at < words.Count; at++)
        {
            string word = words[at];
            if (!IsOption(word))
            {
                arguments.Add(word);
                continue;
            }

            int equals = word.IndexOf('=', StringComparison.Ordinal);
            string typed = equals < 0 ? word : word[..equals];
            var (name, takes) = Known(tool, known, typed, faults);
            if (known?.Option(typed) is not null && OptionPlaces.Fault(known, name, arguments.Count > 0) is { } misplaced) faults.Add((name, misplaced));
            // Written again, such an option starts anew: of `--producer-props a=1 --producer-props b=2` the tool reads b=2 alone.
            if (takes == OptionValue.Several) options.RemoveAll(option => option.Name == name);
            if (equals >= 0) options.Add((name, word[(equals + 1)..]));
            else if (takes == OptionValue.None) options.Add((name, null));
            else if (takes == OptionValue.Several)
            {
                int first = at + 1;
                while (at + 1 < words.Count && !IsOption(words[at + 1])) options.Add((name, words[++at]));
                if (at < first) faults.Add((name, CommandFaults.NoValue(name)));
            }
            else if (at + 1 < words.Count && (takes == OptionValue.Required ? !LooksLikeOption(known, words[at + 1]) : !IsOption(words[at + 1])))
            {
                options.Add((name, words[++at]));
            }
            else
            {
                options.Add((name, null));
                if (takes == OptionValue.Required) faults.Add((name, CommandFaults.NoValue(name)));
            }
        }

        if (known is not null) faults.AddRange(OptionConflicts.Of(known, options));
        return new CommandLine(tool, options, arguments, faults);
    }

    private static (string Name, OptionValue Takes) Known(string tool, KafkaTool? known, string typed, List<(string, LocalizedText)> faults)
    {
        // A tool that is not in the table: an option takes the next word unless that is an option too.
        if (known is null) return (typed, OptionValue.Optional);
        if (known.Option(typed) is { } option) return option;
        faults.Add((typed, CommandFaults.Unknown(tool, typed, known)));
        return (typed, OptionValue.Optional);
    }

    private static bool IsOption(string word) => word.Length > 1 && word[0] == '-' && !char.IsAsciiDigit(word[1]) && word != "--";

    private static bool LooksLikeOption(KafkaTool? known, string word) => IsOption(word) && (known is null || known.Option(word.Split('=')[0]) is not null);
}
