using System.Globalization;
using System.Text;

namespace KafkaQuiz.Console.Shell;

/// <summary><c>cut -f LIST [-d C] [FILE]...</c> and <c>cut -c LIST [FILE]...</c>; a list is 1,3-5,7-. As in GNU cut, -c counts bytes.</summary>
internal static class Cut
{
    public static async Task<int> RunAsync(BuiltinContext context, CancellationToken cancel)
    {
        const string usage = "cut -f LIST [-d C] [FILE]..., cut -c LIST [FILE]...";
        var (list, byCharacter, delimiter, files) = ((string?)null, false, "\t", new List<string>());
        for (var i = 0; i < context.Arguments.Count; i++)
        {
            var word = context.Arguments[i];
            if (word.Length < 2 || word[0] != '-')
            {
                files.Add(word);
                continue;
            }
            var value = word.Length > 2 ? word[2..] : ++i < context.Arguments.Count ? context.Arguments[i] : throw BuiltinContext.Usage(usage);
            if (word[1] == 'd' && value.Length == 1)
                delimiter = value;
            else if (word[1] is 'f' or 'c' && list is null)
                (list, byCharacter) = (value, word[1] == 'c');
            else
                throw BuiltinContext.Usage(usage);
        }
        var ranges = Ranges(list ?? throw BuiltinContext.Usage(usage)) ?? throw BuiltinContext.Usage(usage);
        await foreach (var line in LineFilters.LinesAsync(context, files, cancel))
        {
            if (byCharacter)
                context.Line(Escapes.ToText([.. Encoding.UTF8.GetBytes(line).Where((_, i) => IsSelected(i + 1))]));
            else
                context.Line(line.Contains(delimiter, StringComparison.Ordinal) ? string.Join(delimiter, line.Split(delimiter).Where((_, i) => IsSelected(i + 1))) : line);
        }
        return 0;

        bool IsSelected(int place)
        {
            context.Scope.Process.ThrowIfStopped(cancel);
            return ranges.Exists(range => place >= range.From && place <= range.To);
        }
    }

    private static List<(int From, int To)>? Ranges(string list)
    {
        var ranges = new List<(int, int)>();
        foreach (var part in list.Split(','))
        {
            var ends = part.Split('-');
            if (ends.Length > 2 || Number(ends[0], 1) is not { } from || Number(ends[^1], int.MaxValue) is not { } to || part is "-" or "")
                return null;
            if (from == 0 || from > to)
                return null;
            ranges.Add((from, to));
        }
        return ranges;
    }

    private static int? Number(string text, int fallback) =>
        text.Length == 0 ? fallback : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
