namespace KafkaQuiz.Console.Shell;

/// <summary>Applies a script of sed to a stream of lines.</summary>
/// <param name="isSilent">The option -n.</param>
/// <param name="write">Takes the result, piece by piece.</param>
internal sealed class SedEditor(BuiltinContext context, List<SedCommand> commands, bool isSilent, Action<string> write)
{
    /// <summary>A last line without a line end is printed without one, unless more output follows.</summary>
    private bool _owesLineEnd;

    public async Task EditAsync(IReadOnlyList<string> files, CancellationToken cancel)
    {
        // One line is held back, because the address $ has to know whether another follows.
        string? previous = null;
        int number = 0;
        await foreach (string line in LineFilters.RawLinesAsync(context, files, cancel))
        {
            if (previous is not null)
                await EditLineAsync(previous, ++number, isLast: false, cancel);
            previous = line;
        }

        if (previous is not null)
            await EditLineAsync(previous, ++number, isLast: true, cancel);
    }

    private async ValueTask EditLineAsync(string rawLine, int number, bool isLast, CancellationToken cancel)
    {
        bool hasEnd = !isLast || rawLine.EndsWith('\n');
        string line = rawLine.TrimEnd('\n');
        bool isDeleted = false;
        var appended = new List<string>();
        foreach (var command in commands)
        {
            context.Memory.Resize(0);
            context.HoldPiece(line, cancel);
            await context.YieldAsync(cancel);
            if (isDeleted || !command.Applies(line, number, isLast))
                continue;
            switch (command.Insertion)
            {
                case (var text, IsBefore: true):
                    Print(text, hasEnd: true);
                    break;
                case (var text, IsBefore: false):
                    appended.Add(text);
                    break;
                default:
                    (line, bool prints, isDeleted) = command.Apply(line, piece => context.HoldPiece(piece, cancel));
                    if (prints)
                        Print(line, hasEnd);
                    break;
            }
        }

        if (!isDeleted && !isSilent)
            Print(line, hasEnd);
        foreach (string text in appended)
            Print(text, hasEnd: true);
    }

    private void Print(string line, bool hasEnd)
    {
        write((_owesLineEnd ? "\n" : "") + line + (hasEnd ? "\n" : ""));
        _owesLineEnd = !hasEnd;
    }
}
