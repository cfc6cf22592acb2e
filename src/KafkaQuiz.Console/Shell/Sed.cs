using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Shell;

/// <summary>
/// <c>sed [-i] [-E] [-n] [-e] SCRIPT... [FILE]...</c> with <c>[ADDRESS]s/re/text/[gip]</c>, d, p, a TEXT and i TEXT, where an address is a line's number, $
/// or /re/: what editing server.properties needs.
/// </summary>
internal static class Sed
{
    /// <summary>Bytes of a command with its compiled expressions.</summary>
    private const int CommandCost = 4096;

    private const string Usage = "sed [-i] [-E] [-n] 's/RE/TEXT/[g]' [FILE]...";

    public static async Task<int> RunAsync(BuiltinContext context, CancellationToken cancel)
    {
        var (inPlace, extended, silent) = (false, false, false);
        var backupSuffix = "";
        var (scripts, rest) = (new List<string>(), new List<string>());
        for (var i = 0; i < context.Arguments.Count; i++)
        {
            var word = context.Arguments[i];
            if (word is "-e" or "--expression" && i + 1 < context.Arguments.Count)
                scripts.Add(context.Arguments[++i]);
            else if (word.StartsWith("-i", StringComparison.Ordinal) || word == "--in-place")
                (inPlace, backupSuffix) = (true, word == "--in-place" ? "" : word[2..]);
            else if (FileCommands.IsFlag(word) && word.Skip(1).All(c => "Erni".Contains(c, StringComparison.Ordinal)))
                (extended, silent, inPlace) = (extended || word.AsSpan().ContainsAny('E', 'r'), silent || word.Contains('n', StringComparison.Ordinal), inPlace || word.Contains('i', StringComparison.Ordinal));
            else
                rest.Add(word);
        }
        if (scripts.Count == 0 && rest.Count > 0)
        {
            scripts.Add(rest[0]);
            rest.RemoveAt(0);
        }
        if (scripts.Count == 0 || inPlace && rest.Count == 0)
            throw BuiltinContext.Usage(Usage);
        using var scriptMemory = new MemoryLease(context.Session.Budget);
        var commands = new List<SedCommand>();
        foreach (var command in scripts.SelectMany(script => SedCommand.Parse(script, extended)))
        {
            scriptMemory.Add(CommandCost);
            commands.Add(command);
        }
        if (!inPlace)
        {
            // Line numbers run on from one file to the next.
            await new SedEditor(context, commands, silent, context.Out.Write).EditAsync(rest, cancel);
            return 0;
        }
        var code = 0;
        foreach (var path in rest)
        {
            if (context.Session.Files.Read(path) is not { } text)
                code = context.Fault($"can't read {path}: No such file or directory");
            else
            {
                if (backupSuffix.Length > 0)
                    context.Session.Files.Write(path + backupSuffix, text);
                using var memory = new MemoryLease(context.Session.Budget);
                var edited = new List<string>();
                var editor = new SedEditor(context, commands, silent, piece => edited.Add(memory.Hold(piece)));
                await editor.EditAsync([context.Session.Files.FullPath(path)], cancel);
                memory.Add(edited.Sum(piece => 2L * piece.Length));
                context.Session.Files.Write(path, string.Concat(edited));
            }
        }
        return code;
    }
}
