using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Shell;

/// <summary>echo, printf, seq.</summary>
internal static partial class Print
{
    private const string SeqUsage = "seq [-w | -f FORMAT] [-s SEPARATOR] [FIRST [STEP]] LAST";

    public static Task<int> Echo(BuiltinContext context, CancellationToken cancel)
    {
        var options = context.Arguments.TakeWhile(word => EchoOption().IsMatch(word)).ToList();
        string flags = string.Concat(options);
        string text = string.Join(' ', context.Arguments.Skip(options.Count));
        if (flags.LastIndexOf('e') > flags.LastIndexOf('E'))
            text = Escapes.Decode(text, EscapeStyle.Echo);
        context.Out.Write(flags.Contains('n', StringComparison.Ordinal) ? text : text + "\n");
        return Task.FromResult(0);
    }

    /// <summary>The format is used again until the arguments are spent.</summary>
    public static async Task<int> Printf(BuiltinContext context, CancellationToken cancel)
    {
        bool endsOptions = context.Arguments is ["--", ..];
        var arguments = new Queue<string>(context.Arguments.Skip(endsOptions ? 1 : 0));
        if (!arguments.TryDequeue(out string? format) || (!endsOptions && FileCommands.IsFlag(format)))
            throw BuiltinContext.Usage("printf [--] FORMAT [ARGUMENT]...");
        int before;
        do
        {
            before = arguments.Count;
            context.Out.Write(PrintFormat.Element().Replace(format, element => context.HoldPiece(FormatElement(element, arguments), cancel)));
            context.Memory.Resize(0);
            await context.YieldAsync(cancel);
        }
        while (arguments.Count > 0 && arguments.Count < before);
        return 0;
    }

    public static async Task<int> Seq(BuiltinContext context, CancellationToken cancel)
    {
        var (format, separator, isPadded) = ((string?)null, "\n", false);
        var words = new Queue<string>(context.Arguments);
        while (words.TryPeek(out string? option) && option is "-w" or ['-', 'f' or 's', ..])
        {
            words.Dequeue();
            if (option == "-w")
                isPadded = true;
            else if (option[1] == 'f')
                format = ReadValue(option, words);
            else
                separator = ReadValue(option, words);
        }

        string[] operands = [.. words];
        if (operands.Length is 0 or > 3 || !operands.All(WholeNumber().IsMatch)
            || (format is not null && (isPadded || !IsSeqFormat(format))))
            throw BuiltinContext.Usage(SeqUsage);
        long[] numbers = [.. operands.Select(operand => long.Parse(operand, CultureInfo.InvariantCulture))];
        long first = numbers.Length > 1 ? numbers[0] : 1;
        long step = numbers.Length > 2 ? numbers[1] : 1;
        long last = numbers[^1];
        int limit = (int)Math.Min(int.MaxValue, context.Session.Limits.Records);
        if (step == 0)
            throw BuiltinContext.Usage(SeqUsage);
        if ((last - first) / step > limit)
            throw ShellFault.Refused($"seq는 {limit:N0}개까지 셀 수 있습니다.", $"seq can print at most {limit:N0} numbers.");

        int width = isPadded ? Math.Max(operands[0].Length, operands[^1].Length) : 0;
        for (long number = first; step > 0 ? number <= last : number >= last; number += step)
        {
            await context.YieldAsync(cancel);
            string digits = number.ToString(CultureInfo.InvariantCulture);
            bool isLast = step > 0 ? number + step > last : number + step < last;
            context.Out.Write((format is null ? PrintFormat.PadWithZeros(digits, width) : Fill(format, digits)) + (isLast ? "\n" : separator));
        }

        return 0;
    }

    private static string FormatElement(Match element, Queue<string> arguments) => element.Value switch
    {
        "%%" => "%",
        ['%', ..] => PrintFormat.Apply(element, arguments.TryDequeue(out string? next) ? next : ""),
        var text => Escapes.Decode(text, EscapeStyle.Format),
    };

    private static string ReadValue(string option, Queue<string> words) =>
        option.Length > 2 ? option[2..] : words.TryDequeue(out string? value) ? value : throw BuiltinContext.Usage(SeqUsage);

    private static bool IsSeqFormat(string format) =>
        PrintFormat.Element().Matches(format).Where(element => element.Value is ['%', ..] and not "%%").ToList() is [var only]
        && only.Groups["kind"].Value is "f" or "g";

    private static string Fill(string format, string number) => PrintFormat.Element().Replace(format, element => element.Value switch
    {
        "%%" => "%",
        ['%', ..] => PrintFormat.Apply(element, number),
        var text => text,
    });

    [GeneratedRegex(@"^-[neE]+\z")]
    private static partial Regex EchoOption();

    [GeneratedRegex(@"^(?!-0+\z)-?[0-9]{1,18}\z")]
    private static partial Regex WholeNumber();
}
