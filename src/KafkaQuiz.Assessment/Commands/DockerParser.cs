namespace KafkaQuiz.Assessment.Commands;

/// <summary>Parses a Docker or Compose line as they do: each option belongs to the subcommand before it, and short ones combine.</summary>
internal sealed class DockerParser
{
    private readonly Queue<string> words;
    private readonly List<(string Name, string? Value)> options = [];
    private readonly List<string> operands = [];
    private readonly List<(string, LocalizedText)> errors = [];
    private DockerSyntax command;

    private DockerParser(string tool, IEnumerable<string> words)
    {
        this.words = new Queue<string>(words);
        command = DockerSyntax.Find(tool.Replace('-', ' '))!;
    }

    public static bool IsTool(string tool) => tool is "docker" or "docker-compose";

    /// <returns>Null for a subcommand that is not in the table, such as a plugin's.</returns>
    public static CommandLine? Parse(string tool, IEnumerable<string> words) => new DockerParser(tool, words).Parse(tool);

    private CommandLine? Parse(string tool)
    {
        bool takesOptions = true;
        while (words.TryDequeue(out string? word))
        {
            if (takesOptions && word == "--") takesOptions = false;
            else if (takesOptions && word is ['-', '-', ..]) ReadLongOption(word);
            else if (takesOptions && word is ['-', _, ..]) ReadShortOptions(word);
            else if (command.Operands == "COMMAND")
            {
                if (DockerSyntax.Find($"{command.Name} {word}") is not { } subcommand) return null;
                command = subcommand;
            }
            else
            {
                operands.Add(word);
                takesOptions &= !command.RunsProgram;
            }
        }

        if (command.HasOperandSet) operands.Sort(StringComparer.Ordinal);
        if (command.Name == "docker compose up" && options.Contains(("--wait", null))) options.Add(("--detach", null));
        var subcommands = command.Name.Split(' ').Skip(tool.Split('-').Length);
        return new CommandLine(tool, options, [.. subcommands, .. operands], errors) { Docker = command };
    }

    private void ReadLongOption(string word)
    {
        string[] parts = word.Split('=', 2);
        Add(parts[0], parts.ElementAtOrDefault(1));
    }

    private void ReadShortOptions(string word)
    {
        for (int index = 1; index < word.Length; index++)
        {
            string spelling = $"-{word[index]}";
            bool isKnown = command.Options.TryGetValue(spelling, out var option);
            bool hasValue = index + 1 < word.Length && (option.TakesValue || word[index + 1] == '=');
            Add(spelling, hasValue ? word[(index + 1)..].TrimStart('=') : null);
            if (hasValue || !isKnown) return;
        }
    }

    private void Add(string spelling, string? value)
    {
        if (!command.Options.TryGetValue(spelling, out var option))
        {
            if (spelling != "--help") errors.Add((spelling, CommandFaults.Unknown(command.Name, spelling)));
            options.Add((spelling, value));
        }
        else if (option.TakesValue)
        {
            if (value is null && !words.TryDequeue(out value)) errors.Add((option.Name, CommandFaults.NoValue(spelling)));
            options.Add((option.Name, value));
        }
        else
        {
            options.Add((option.Name, value == "true" ? null : value));
        }
    }
}
