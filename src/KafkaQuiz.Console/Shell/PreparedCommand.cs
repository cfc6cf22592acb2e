using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Shell;

/// <summary>A command of a pipeline whose words are expanded, and whose assignments are made.</summary>
/// <param name="Scope">Where it runs.</param>
/// <param name="Command">As it was parsed.</param>
/// <param name="Words">Its name and arguments; empty for a loop, and for assignments alone.</param>
internal sealed record PreparedCommand(ShellScope Scope, Command Command, List<string> Words)
{
    /// <summary>The exit code if there are no words.</summary>
    public int ExitCode { get; private init; }

    /// <inheritdoc cref="ShellScope.Environment"/>
    public ShellScope? Environment { get; private init; }

    /// <exception cref="ShellFault">A word is refused, or there is no such command.</exception>
    public static async Task<PreparedCommand> CreateAsync(ShellScope scope, Command command, TextWriter error, MemoryLease memory)
    {
        if (command is not SimpleCommand simple)
            return new(scope, command, []);
        var assignments = simple.Words.TakeWhile(word => word.IsAssignment).ToList();
        var expansion = new WordExpansion(scope, error, memory);
        var words = await expansion.ExpandAsync([.. simple.Words.Skip(assignments.Count)]);
        CommandRun.Require(scope, words);
        if (words.Count == 0)
        {
            foreach (var assignment in assignments)
                ShellVariables.Assign(scope, await expansion.TextAsync(assignment));
            return new(scope, command, words) { ExitCode = expansion.ExitCode };
        }

        if (assignments.Count == 0)
            return new(scope, command, words);
        var environment = scope.Copy();
        foreach (var assignment in assignments)
        {
            string name = ShellVariables.Assign(environment, await new WordExpansion(environment, error, memory).TextAsync(assignment));
            ShellVariables.MarkExported(environment, name);
        }

        return new(scope, command, words) { Environment = environment };
    }
}
