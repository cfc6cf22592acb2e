using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>
/// Generates inputs from an author's samples. Each line is a record, <c>@header=text key =&gt; value</c>, of which only the value is
/// required. The placeholders are <c>${n}</c>, <c>${1..500}</c>, <c>${a|b}</c>, <c>${key}</c> and <c>${null}</c>.
/// </summary>
public static partial class SampleInput
{
    public const int InputCount = 3;

    private const int MaxLines = 40;
    private const int MaxLength = 6_000;
    private const int MinRecords = 16;
    private const string Null = "${null}";

    /// <returns>Null if inputs can be generated from the samples.</returns>
    public static LocalizedText? FindError(string samples)
    {
        if (samples.AsSpan().TrimEnd().Length > MaxLength || Lines(samples).Length > MaxLines)
        {
            return new(
                $"예시 입력은 {MaxLines}줄, {MaxLength}자까지입니다.", $"The samples can have at most {MaxLines} lines and {MaxLength} characters.");
        }

        if (Lines(samples).Any(line => line is "{" or "["))
            return new("JSON 레코드 하나는 한 줄에 쓰세요.", "Write each JSON record on a single line.");

        var unknown = Lines(samples).Where(line => ParseLine(line).Value is not null)
            .SelectMany(line => Placeholder().Matches(line))
            .FirstOrDefault(match => Draw(match.Groups[1].Value, 1, "", new System.Random(0)) is null);
        const string Known = "`${n}`, `${1..500}`, `${a|b}`, `${key}`";
        return unknown is null ? null : new(
            $"쓸 수 없는 자리 표시자입니다: `{unknown.Value}`. 쓸 수 있는 형식: {Known}",
            $"`{unknown.Value}` is not a valid placeholder here. Use one of {Known}.");
    }

    /// <summary>Every line at least once, and some again, in a random order. The same arguments give the same records.</summary>
    /// <param name="samples">Without errors.</param>
    /// <param name="input">Which input, from 0.</param>
    public static IReadOnlyList<ExerciseRecord> Generate(string samples, int input)
    {
        var lines = Lines(samples).Select(ParseLine).ToArray();
        if (lines.Length == 0) return [];

        var random = new System.Random(input + 1);
        ExerciseRecord[] chosen = [.. lines, .. random.GetItems(lines, Math.Max(MinRecords - lines.Length, MinRecords / 4))];
        random.Shuffle(chosen);
        return [.. chosen.Select((line, index) => Fill(line, (input * 100) + index + 1, random))];
    }

    private static string[] Lines(string samples) =>
        samples.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static ExerciseRecord ParseLine(string line)
    {
        var headers = new Dictionary<string, string>(StringComparer.Ordinal);
        while (Header().Match(line) is { Success: true } header)
        {
            headers[header.Groups[1].Value] = header.Groups[2].Value;
            line = line[header.Length..];
        }

        string[] sides = line.Split("=>", 2, StringSplitOptions.TrimEntries);
        return new(sides is [{ Length: > 0 } key, _] ? key : null, sides[^1] == Null ? null : sides[^1]) { Headers = headers };
    }

    private static ExerciseRecord Fill(ExerciseRecord line, int number, System.Random random)
    {
        string? key = FillText(line.Key, "");
        return new(key, FillText(line.Value, key))
        {
            Headers = line.Headers.ToDictionary(header => header.Key, header => FillText(header.Value, key)!),
        };

        string? FillText(string? text, string? ownKey) => text is null
            ? null
            : Placeholder().Replace(text, match => Draw(match.Groups[1].Value, number, ownKey ?? "", random) ?? match.Value);
    }

    private static string? Draw(string placeholder, int number, string key, System.Random random)
    {
        if (placeholder == "n") return number.ToString(CultureInfo.InvariantCulture);
        if (placeholder == "key") return key;
        if (placeholder.Split('|') is { Length: > 1 } choices) return choices[random.Next(choices.Length)];
        if (Range().Match(placeholder) is not { Success: true } range) return null;

        decimal from = decimal.Parse(range.Groups[1].Value, CultureInfo.InvariantCulture);
        decimal to = decimal.Parse(range.Groups[2].Value, CultureInfo.InvariantCulture);
        if (from > to) return null;
        var step = new decimal(1, 0, 0, isNegative: false, Math.Max(from.Scale, to.Scale));
        return (from + (step * random.NextInt64((long)((to - from) / step) + 1))).ToString(CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"\$\{([^{}]*)\}")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"\A@([\w.-]{1,100})=(\S*)\s+")]
    private static partial Regex Header();

    [GeneratedRegex(@"\A(-?[0-9]{1,13}(?:\.[0-9]{1,4})?)\.\.(-?[0-9]{1,13}(?:\.[0-9]{1,4})?)\z")]
    private static partial Regex Range();
}
