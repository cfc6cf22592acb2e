using System.Globalization;
using System.Runtime.CompilerServices;

namespace KafkaQuiz.Console.Shell;

/// <summary>head, wc, sort, uniq over piped lines or the session's files.</summary>
internal static class LineFilters
{
    public static async Task<int> Head(BuiltinContext context, CancellationToken cancel)
    {
        var (count, files) = CountAndFiles(context, "head [-n N] [FILE]...");
        await ForEachFileAsync(context, files, async file =>
        {
            if (count == 0)
                return;
            var left = count;
            await foreach (var line in LinesAsync(context, [file], cancel))
            {
                context.Line(line);
                if (--left == 0)
                    break;
            }
        });
        return 0;
    }

    /// <summary>wc -l or wc -c (bytes), one of them.</summary>
    public static async Task<int> Count(BuiltinContext context, CancellationToken cancel)
    {
        var flags = context.Arguments.Where(FileCommands.IsFlag).ToList();
        if (flags is not ["-l" or "-c"])
            throw BuiltinContext.Usage("wc -l | -c [FILE]...");
        var files = Files(context);
        var total = 0L;
        foreach (var file in files.DefaultIfEmpty("-"))
        {
            var count = 0L;
            await foreach (var line in LinesAsync(context, [file], cancel))
                count += flags[0] == "-l" ? 1 : System.Text.Encoding.UTF8.GetByteCount(line) + 1;
            context.Line(files.Count > 1 ? $"{count} {file}" : $"{count}");
            total += count;
        }
        if (files.Count > 1)
            context.Line($"{total} total");
        return 0;
    }

    public static async Task<int> Sort(BuiltinContext context, CancellationToken cancel)
    {
        var flags = string.Concat(context.Arguments.Where(a => a.StartsWith('-')).Select(a => a[1..]));
        if (flags.Any(f => !"hnru".Contains(f, StringComparison.Ordinal)))
            throw BuiltinContext.Usage("sort [-hnru] [FILE]...");
        var lines = await AllAsync(context, cancel);
        IEnumerable<string> sorted = flags.Contains('n', StringComparison.Ordinal)
            ? lines.OrderBy(l => double.TryParse(l.Trim().Split(' ', '\t')[0], CultureInfo.InvariantCulture, out var n) ? n : 0)
                .ThenBy(l => l, StringComparer.Ordinal)
            : lines.Order(StringComparer.Ordinal);
        if (flags.Contains('h', StringComparison.Ordinal))
            sorted = sorted.OrderBy(ByteSize.Parse);
        if (flags.Contains('r', StringComparison.Ordinal))
            sorted = sorted.Reverse();
        foreach (var line in flags.Contains('u', StringComparison.Ordinal) ? sorted.Distinct() : sorted)
            context.Line(line);
        return 0;
    }

    public static async Task<int> Uniq(BuiltinContext context, CancellationToken cancel)
    {
        if (context.Arguments.Any(a => FileCommands.IsFlag(a) && a != "-c") || Files(context).Count > 1)
            throw BuiltinContext.Usage("uniq [-c] [FILE]");
        var counts = context.Arguments.Contains("-c");
        var groups = new List<(string Line, int Count)>();
        foreach (var line in await AllAsync(context, cancel))
        {
            if (groups.Count > 0 && groups[^1].Line == line)
                groups[^1] = (line, groups[^1].Count + 1);
            else
                groups.Add((line, 1));
        }
        foreach (var (line, count) in groups)
            context.Line(counts ? $"{count,7} {line}" : line);
        return 0;
    }

    private static async Task<List<string>> AllAsync(BuiltinContext context, CancellationToken cancel)
    {
        var lines = new List<string>();
        await foreach (var line in LinesAsync(context, Files(context), cancel))
            lines.Add(line);
        return lines;
    }

    /// <summary>The lines of the files in turn; without a file, or for -, the piped lines.</summary>
    public static async IAsyncEnumerable<string> LinesAsync(
        BuiltinContext context, IReadOnlyList<string> files, [EnumeratorCancellation] CancellationToken cancel)
    {
        foreach (var file in files.DefaultIfEmpty("-"))
        {
            var lines = file == "-" ? context.Input : LineChannel.Of(await context.Session.ReadFileAsync(file, cancel)
                ?? throw new ShellFault(1, $"{file}: 그런 파일이 없습니다.", $"{file}: No such file or directory"));
            await foreach (var line in lines.ReadAllAsync(cancel))
                yield return line;
        }
    }

    /// <summary>As head and tail do, puts each file's name above its lines if there are several.</summary>
    public static async Task ForEachFileAsync(BuiltinContext context, IReadOnlyList<string> files, Func<string, Task> print)
    {
        foreach (var (index, file) in files.DefaultIfEmpty("-").Index())
        {
            if (files.Count > 1)
                context.Line($"{(index == 0 ? "" : "\n")}==> {file} <==");
            await print(file);
        }
    }

    private static List<string> Files(BuiltinContext context) => [.. context.Arguments.Where(a => !FileCommands.IsFlag(a))];

    private static (int Count, List<string> Files) CountAndFiles(BuiltinContext context, string usage)
    {
        var (count, files) = (10, new List<string>());
        for (var i = 0; i < context.Arguments.Count; i++)
        {
            var word = context.Arguments[i];
            var number = word == "-n" && i + 1 < context.Arguments.Count ? context.Arguments[++i] : word.StartsWith("-n", StringComparison.Ordinal) ? word[2..] : word.StartsWith('-') ? word[1..] : null;
            if (number is null)
                files.Add(word);
            else if (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out count))
                throw BuiltinContext.Usage(usage);
        }
        return (count, files);
    }
}
