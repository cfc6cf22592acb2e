using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Basics;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>The slips that a learner can make in a command line.</summary>
internal static partial class CommandMutations
{
    public const string Producer = "kafka-console-producer";

    /// <summary>The tools refuse to run without these, so leaving one out is the same as skipping the step.</summary>
    private static readonly string[] requiredOptions =
    [
        "--create", "--alter", "--delete", "--topic", "--entity-type", "--entity-name", "--reset-offsets", "--num-records",
        "--reassignment-json-file", "--offset-json-file", "--election-type", "--record-size", "--payload-file",
    ];

    /// <summary>These change only what a tool prints, or how long it takes.</summary>
    private static readonly string[] ignoredOptions = ["--timeout-ms", "--timeout", "--throughput", "--formatter", "--formatter-property"];

    public static bool OnlyPrints(CommandLine line) => line.IsSimple && (line.Has("--describe") || line.Has("--list"));

    public static IEnumerable<Mutation<string>> For(CommandLine line) =>
        [.. SkipCommands(line), .. ChangeInput(line), .. Enumerable.Range(0, line.Tokens.Count).SelectMany(at => ChangeOption(line, at))];

    /// <summary>A step may be a script. Each of its commands that runs one of Kafka's tools is left out in turn.</summary>
    private static IEnumerable<Mutation<string>> SkipCommands(CommandLine line)
    {
        var separators = line.Tokens.Where(token => token.Value is ";" or "&&" or "\n").ToList();
        if (separators.Count == 0 || line.HereDocument.Success) yield break;

        var starts = separators.Select(separator => separator.End).Prepend(0);
        var ends = separators.Select(separator => separator.Index).Append(line.Text.Length);
        foreach (var (start, end) in starts.Zip(ends))
        {
            string command = line.Text[start..end];
            if (!command.Contains("kafka-", StringComparison.Ordinal)) continue;
            var skipped = Mutation.Without(Mutants.Abbreviate(command), line.Replace(start, end, " true "));
            yield return skipped with { Name = "skip-command", Subject = null };
        }
    }

    private static IEnumerable<Mutation<string>> ChangeInput(CommandLine line)
    {
        if (line.HereDocument is { Success: true } body)
        {
            var changes = line.Runs(Producer) ? TextMutations.ForRecords(body.Value) : TextMutations.ForFile(body.Value);
            return changes.Select(change => change.Select(text => line.Replace(body, text)));
        }

        var (pipe, _) = line.Tokens.Zip(line.Tokens.Skip(1))
            .FirstOrDefault(pair => pair.First.Value == "|" && CommandLine.IsTool(pair.Second, Producer));
        if (pipe is null) return [];
        return
        [
            Mutation.WithoutLastLine(line.Replace(pipe, "| sed '$d' |")),
            Mutation.OtherValue(line.Replace(pipe, $"| sed '$s/$/{Mutation.Typo}/' |")),
        ];
    }

    private static IEnumerable<Mutation<string>> ChangeOption(CommandLine line, int position)
    {
        var token = line.Tokens[position];
        string option = ToolOptions.WithTwoDashes(token.Value).TrimEnd('=');
        if (!IsOption(token) || ignoredOptions.Contains(option) || Mutation.IsAddress(option)) return [];

        var values = line.Tokens.Skip(position + 1).TakeWhile(next => !IsOption(next) && !next.IsOperator).ToList();
        var last = values.LastOrDefault() ?? token;
        int end = last.End;
        string withoutOption = line.Replace(token.Index, end, "");

        var settings = Setting().Matches(line.Text[..end], token.End);
        if (settings.Count > 0)
            return settings.SelectMany(setting => ChangeSetting(line, setting, settings.Count == 1 ? withoutOption : null));

        var changes = values is [var value] ? ChangeValue(line, option, value) : [];
        return requiredOptions.Contains(option) ? changes : changes.Prepend(Mutation.Without(option, withoutOption));
    }

    private static IEnumerable<Mutation<string>> ChangeValue(CommandLine line, string option, ShellToken token)
    {
        string value = token.Value.Trim('"', '\'');
        bool isNumber = int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int number);
        return option switch
        {
            "--topic" or "--group" or "--entity-name" when !isNumber =>
                [Mutation.Rename(option, value, _ => line.Replace(token, token.Value + Mutation.Typo))],
            "--max-messages" or "--num-records" or "--messages" => Mutation.FewerRecords(number, count => WithNumber(count)),
            "--partitions" or "--replication-factor" when isNumber => Mutation.OtherNumbers(option, number, 1, WithNumber),
            "--shift-by" when isNumber => Mutation.OtherNumbers(option, number, long.MinValue, WithNumber),
            _ => Mutation.OtherValues(option, value, other => line.Replace(token, other)),
        };

        string WithNumber(long other) => line.Replace(token, Mutation.Print(other));
    }

    private static IEnumerable<Mutation<string>> ChangeSetting(CommandLine line, Match setting, string? withoutOption)
    {
        string key = setting.Groups["key"].Value;
        if (key.StartsWith("print.", StringComparison.Ordinal) || Mutation.IsAddress(key)) return [];

        var dropped = Mutation.Without(key, withoutOption ?? RemoveFromList(line, setting));

        // Parsing is off by default, so turning it off would repeat the mistake above.
        if (key.StartsWith("parse.", StringComparison.Ordinal)) return [dropped];
        var value = setting.Groups["value"];
        return [dropped, .. Mutation.OtherValues(key, value.Value, other => line.Replace(value, other))];
    }

    private static string RemoveFromList(CommandLine line, Match setting)
    {
        var (start, end) = (setting.Index, setting.Index + setting.Length);
        if (line.Text[start - 1] == ',') start--;
        else if (end < line.Text.Length && line.Text[end] == ',') end++;
        return line.Replace(start, end, "");
    }

    private static bool IsOption(ShellToken token) => ToolOptions.WithTwoDashes(token.Value).StartsWith("--", StringComparison.Ordinal);

    [GeneratedRegex("""(?<![\w.])(?<key>[a-z][\w.]*)=(?<value>\[[^\]]*\]|[^,\s'"]*)""")]
    private static partial Regex Setting();
}
