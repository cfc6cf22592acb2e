using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Removes the labels that were not used to split the exam from its questions: "Q." and numbers such as 1.1 and 2-3.</summary>
internal static partial class QuestionLabels
{
    public static bool StartsWithLabel(string text) => WordLabel().IsMatch(text);

    public static void Remove(List<PastedItem> items)
    {
        RemovePartNumbers(items);
        foreach (var item in items.Where(item => !item.IsNumbered))
        {
            if (WordLabel().Match(item.Body[0].Value) is { Success: true } label)
                Remove(item, label);
        }
    }

    private static void Remove(PastedItem item, Match label) =>
        item.Body[0] = item.Body[0] with { Value = PastedLine.Rest(item.Body[0].Value, label) };

    // A question may as well begin with "2.5 GB", so most questions must have such a number, and they must count up.
    private static void RemovePartNumbers(List<PastedItem> items)
    {
        var numbered = items.Where(item => !item.IsNumbered).Select(item => (Item: item, Label: PartNumber().Match(item.Body[0].Value)))
            .Where(entry => entry.Label.Success).ToList();
        int inSequence = numbered.Zip(numbered.Skip(1)).Count(pair => Follows(pair.First.Label, pair.Second.Label));
        if (numbered.Count * 2 <= items.Count || inSequence * 2 < numbered.Count)
            return;
        foreach (var (item, label) in numbered)
            Remove(item, label);
    }

    private static bool Follows(Match previous, Match next) => previous.Groups["part"].Value == next.Groups["part"].Value
        ? GetNumber(next) == GetNumber(previous) + 1
        : GetNumber(next) == 1;

    private static int GetNumber(Match label) => int.Parse(label.Groups["number"].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A\s*(\*\*)?\[?(?<part>([0-9]{1,2}[.-]){1,2})(?<number>[0-9]{1,3})[.):\]]?(\*\*)?(?=\s+\S)")]
    private static partial Regex PartNumber();

    [GeneratedRegex(@"\A\s*(\*\*)?(Q|Question|문제|질문)[.:](\*\*)?(?= +\S)")]
    private static partial Regex WordLabel();
}
