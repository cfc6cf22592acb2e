using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Shell;

/// <summary>The two uses of awk that the course needs: printing columns, and summing one. Any other program is refused with the usage.</summary>
internal static partial class Awk
{
    private const string Usage = "awk [-F C] '{ print $1, $2 }' [FILE], awk [-F C] '{ sum += $1 } END { print sum }' [FILE]";

    public static async Task<int> RunAsync(BuiltinContext context, CancellationToken cancel)
    {
        var (separator, program, files) = ReadArguments(context.Arguments);
        var lines = LineFilters.LinesAsync(context, files, cancel);
        if (PrintProgram().Match(program) is { Success: true } print)
        {
            var columns = print.Groups["column"].Captures.Select(column => column.Value).ToList();
            await foreach (string line in lines)
            {
                foreach (var (index, column) in columns.Index())
                {
                    await context.YieldAsync(cancel);
                    context.Out.Write(Field(line, separator, column) + (index == columns.Count - 1 ? "\n" : " "));
                }
            }

            return 0;
        }

        var sum = SumProgram().Match(program);
        if (!sum.Success || sum.Groups["name"].Captures.DistinctBy(name => name.Value).Count() != 1)
            throw BuiltinContext.Usage(Usage);
        double? total = null;
        await foreach (string line in lines)
            total = (total ?? 0) + Number(Field(line, separator, sum.Groups["column"].Value));
        context.Line(total?.ToString(double.IsInteger(total.Value) ? "F0" : "g6", CultureInfo.InvariantCulture) ?? "");
        return 0;
    }

    private static (string? Separator, string Program, string[] Files) ReadArguments(IReadOnlyList<string> arguments)
    {
        string[] words = [.. arguments];
        string? separator = null;
        if (words is ["-F", var given, .. var afterValue])
            (separator, words) = (given, afterValue);
        else if (words is [['-', 'F', _, ..] joined, .. var afterOption])
            (separator, words) = (joined[2..], afterOption);

        separator = separator switch
        {
            "\\t" => "\t",
            " " => null,
            { Length: 0 or > 1 } when !PlainSeparator().IsMatch(separator) => throw ShellFault.Unsupported($"awk -F '{separator}'"),
            _ => separator,
        };
        return words is [var program, .. var files] ? (separator, program, files) : throw BuiltinContext.Usage(Usage);
    }

    private static string Field(string line, string? separator, string column)
    {
        string[] fields = separator is null ? line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries) : line.Split(separator);
        int number = column == "NF" ? fields.Length : int.Parse(column, CultureInfo.InvariantCulture);
        return number == 0 ? line : fields.ElementAtOrDefault(number - 1) ?? "";
    }

    /// <summary>As in awk, a field is worth the number that it begins with, and 0 without one.</summary>
    public static double Number(string field) =>
        LeadingNumber().Match(field) is { Success: true } number ? double.Parse(number.Value, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(@"^\s*\{\s*print\s*\$(?<column>[0-9]{1,3}|NF)(\s*,\s*\$(?<column>[0-9]{1,3}|NF))*\s*(;\s*)?\}\s*$")]
    private static partial Regex PrintProgram();

    [GeneratedRegex(
        """
        ^\s*\{\s*(?<name>\w+)\s*(\+=|=\s*(?<name>\w+)\s*\+)\s*\$(?<column>[0-9]{1,3}|NF)\s*(;\s*)?\}
        \s*(;\s*)?END\s*\{\s*print\s+(?<name>\w+)\s*(;\s*)?\}\s*$
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SumProgram();

    /// <summary>awk reads a longer separator as a regular expression.</summary>
    [GeneratedRegex(@"^[\w :,;=-]+\z")]
    private static partial Regex PlainSeparator();

    [GeneratedRegex(@"^\s*[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)")]
    private static partial Regex LeadingNumber();
}
