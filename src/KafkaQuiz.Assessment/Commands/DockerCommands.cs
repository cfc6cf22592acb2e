using System.Text.RegularExpressions;
using KafkaQuiz.Basics;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>Compares Docker and Compose commands by what they do, also where they are the key of a short text or a blank.</summary>
internal static partial class DockerCommands
{
    // Options that leave a command's purpose as it is. They may be added, but are required if the key has them.
    private static readonly Dictionary<string, string[]> harmless = new()
    {
        ["docker start"] = ["--attach", "--interactive"],
        ["docker ps"] = ["--no-trunc", "--size"],
        ["docker compose ps"] = ["--no-trunc"],
        ["docker logs"] = ["--timestamps", "--details"],
        ["docker compose logs"] = ["--timestamps", "--no-color", "--no-log-prefix"],
        ["docker compose up"] = ["--wait", "--wait-timeout", "--build", "--pull", "--quiet-pull", "--remove-orphans", "--force-recreate"],
        ["docker compose down"] = ["--remove-orphans", "--timeout"],
        ["docker compose config"] = ["--format"],
        ["docker compose version"] = ["--short", "--format"],
    };

    public static bool IsCommand(string text) => CommandStart().IsMatch(text[ShellPrompt.Length(text)..].TrimStart());

    /// <summary>Whether the text does the same as one of the answers; null unless it and an answer are Docker commands.</summary>
    public static bool? Compare(IEnumerable<string> answers, string text)
    {
        if (Read(text) is not { } line) return null;
        var keys = answers.Select(Read).OfType<CommandLine>().ToList();
        if (keys.Count == 0) return null;

        // A key may use an option that is newer than the table.
        var given = CommandMeaning.Of(line);
        return keys.Exists(key => line.Faults.All(key.Faults.Contains)
            && CommandComparison.Compare(CommandMeaning.Of(key), given, [], []).All(part => part.Right));
    }

    /// <summary>Why Docker would refuse the text; null if it would not, or if this is no Docker command.</summary>
    public static LocalizedText? FindError(string text) => Read(text)?.Faults is [var first, ..] ? first.Why : null;

    public static bool IsHarmless(CommandMeaning line, string option)
    {
        if (line.Docker is not { Name: var command }) return false;
        if (option == "--file")
            return command.Contains("compose", StringComparison.Ordinal) && line.Options[option].All(DefaultFile().IsMatch);

        // Whoever follows a log is after its new lines.
        if (option is "--tail" or "--since") return line.Has("--follow");
        return harmless.TryGetValue(command, out string[]? options) && options.Contains(option);
    }

    private static CommandLine? Read(string text) =>
        IsCommand(text) && CommandLine.Read(text, out _) is { Docker: not null } line ? line : null;

    [GeneratedRegex(@"\A(\S*[$#%>] )?(sudo )?[Dd]ocker(-compose)? [a-z–—-]")]
    private static partial Regex CommandStart();

    [GeneratedRegex(@"\A(docker-)?compose\.ya?ml\z")]
    private static partial Regex DefaultFile();
}
