using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>One command of Docker or Compose. The table comes from the programs' own help (eng/docker-options.sh).</summary>
/// <param name="Name">The shortest of its names: <c>docker ps</c> for <c>docker container ls</c>.</param>
/// <param name="Operands">As in its usage line.</param>
/// <param name="Options">The long name of each spelling, and whether it takes a value.</param>
internal sealed partial record DockerSyntax(string Name, string Operands, Dictionary<string, (string Name, bool TakesValue)> Options)
{
    private static readonly FrozenDictionary<string, DockerSyntax> commands = Load();

    /// <summary>Whether the words after the first operand belong to a program in the container.</summary>
    public bool RunsProgram => Operands.Contains("[ARG", StringComparison.Ordinal);

    /// <summary>Whether its operands are containers or the like, in any order.</summary>
    public bool HasOperandSet => OperandSet().IsMatch(Operands);

    public static DockerSyntax? Find(string name) => commands.GetValueOrDefault(name);

    private static FrozenDictionary<string, DockerSyntax> Load()
    {
        using var stream = typeof(DockerSyntax).Assembly.GetManifestResourceStream("docker-commands.txt")
            ?? throw new InvalidOperationException("The table of Docker's commands is not in the assembly.");
        using var reader = new StreamReader(stream);
        var found = new Dictionary<string, DockerSyntax>(StringComparer.Ordinal);
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith('#')) continue;
            string[] columns = [.. line.Split('\t'), "", ""];
            string[] names = columns[0].Split('|');
            var command = new DockerSyntax(names.MinBy(name => name.Length)!, columns[1], []);
            foreach (string option in columns[2].Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                string[] spellings = option.TrimEnd('=').Split('|');
                foreach (string spelling in spellings)
                    command.Options[spelling] = (spellings[^1], option.EndsWith('='));
            }

            // Older names that still work, although the help no longer lists them.
            if (command.Options.TryGetValue("--network", out var network)) command.Options["--net"] = network;
            if (command.Name == "docker compose") command.Options["-v"] = command.Options["--version"] = ("--version", false);
            if (command.Name == "docker compose config") found["docker compose convert"] = command;
            foreach (string name in names)
                found[name] = command;
        }

        return found.ToFrozenDictionary(StringComparer.Ordinal);
    }

    [GeneratedRegex(@"\A((?<kind>[A-Z]+) \[\k<kind>|\[[A-Z]+)(\.\.\.|S)\]\z")]
    private static partial Regex OperandSet();
}
