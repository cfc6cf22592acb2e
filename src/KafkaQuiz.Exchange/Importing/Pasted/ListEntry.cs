using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>How an entry of an answer list stands out. A numbered line that stands out less belongs to an entry's explanation.</summary>
internal enum Prominence
{
    Plain,
    BoldOrNamed,
    Heading,
}

/// <summary>A line that begins with a question's number, as in an answer list: "1. ②", "**Q1.** B", "### Answer 1".</summary>
/// <param name="Number">The question's number.</param>
/// <param name="Value">The rest of the line, without bold marks.</param>
/// <param name="Prominence">How the number stands out.</param>
internal sealed partial record ListEntry(int Number, string Value, Prominence Prominence)
{
    public bool HasLabel => ChoiceKey.StartsWithLabel(Value);

    /// <summary>The sign after the number, such as "." or "번"; empty for none.</summary>
    private string Sign { get; init; } = "";

    /// <summary>Null if the line does not begin with a number.</summary>
    public static ListEntry? Parse(PastedLine? line)
    {
        // "정답 2" is a key, unless it is a heading.
        if (line is null or { Kind: LineKind.Code } or { Kind: LineKind.Answer, IsHeading: false })
            return null;
        string text = line.Text.Replace("**", "", StringComparison.Ordinal);
        var start = Start().Match(text);
        if (!start.Success)
            return null;
        bool standsOut = start.Groups["named"].Success || line.Text.AsSpan().TrimStart(" -").StartsWith("**", StringComparison.Ordinal);
        var prominence = line.IsHeading ? Prominence.Heading : standsOut ? Prominence.BoldOrNamed : Prominence.Plain;
        int number = int.Parse(start.Groups["number"].Value, CultureInfo.InvariantCulture);
        string sign = FurtherEntry().Match(" " + text[start.Groups["number"].Index..]).Groups["sign"].Value;
        return new(number, text[start.Length..].Trim(' ', '\t', '|'), prominence) { Sign = sign };
    }

    /// <summary>Splits a line with several entries: "1. B) leader 2. C) zstd", "1. ② 2. ISR 3. ①".</summary>
    /// <param name="awaitsAnswer">Whether a number may be that of a further entry even if no label follows it.</param>
    public IEnumerable<ListEntry> Split(Func<int, bool> awaitsAnswer)
    {
        var (number, start) = (Number, 0);
        foreach (Match next in FurtherEntry().Matches(Value))
        {
            int found = int.Parse(next.Groups["number"].Value, CultureInfo.InvariantCulture);
            string sign = next.Groups["sign"].Value;

            // An answer may have steps, which count from 1 again.
            if (found == 1 && sign == Sign && sign.Length > 0 && !HasLabel)
                break;
            bool hasLabels = HasLabel && sign is "." or ")" && next.Groups["label"].Success;
            if (found != number + 1 || next.Index <= start || !(hasLabels || (sign == Sign && awaitsAnswer(found))))
                continue;
            yield return this with { Number = number++, Value = Value[start..next.Index].TrimEnd(' ', '\t', ',', ';', '/', '|') };
            start = next.Index + next.Length;
        }

        yield return this with { Number = number, Value = Value[start..] };
    }

    [GeneratedRegex("""
        \A(?>[\s|>]*) (\#{1,6}[ ][^\p{L}\p{N}]{0,4}|[-*+][ ])? [\[(【]?
        ((?<named>문제|문항|문|퀴즈|질문|정답|해설|Question|Answer|Solution|Problem|Quiz|Q) \.?[ ]?\#?)?
        (?<number>[0-9]{1,5}) (?!\.[0-9]) (?> (번([ ]문제)?)? ([\s.):|\]】–—→-]|=>)+ | 번?(?=[①-⑩]|\z) )
        (\[?(정답|(Correct[ ])?Answers?)([\s:\]]+|\z))?
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase)]
    private static partial Regex Start();

    [GeneratedRegex("""
        (?<=[\s,;]) [(Q]? (?<number>[0-9]{1,5}) (?!\.[0-9]) (?> (?<sign>번[.):]?|[.):-]) | (?=[\s①-⑩]) ) (?>\s*)
        (?=(?<label>[①-⑩]|\(?[A-Ja-j][.)][ ])|\S)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex FurtherEntry();
}
