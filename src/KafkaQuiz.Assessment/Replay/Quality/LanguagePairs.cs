using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Glossaries;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>Both languages of a text name the same numbers and keep to the glossary.</summary>
internal static partial class LanguagePairs
{
    /// <summary>Smaller numbers are often written as words.</summary>
    private const decimal Spelled = 12;

    public static IEnumerable<ReplayFault> Of(IReadOnlyList<Question> bank, IReadOnlyList<GlossaryTerm> glossary)
    {
        foreach (var question in bank)
        {
            using var canonical = JsonDocument.Parse(question.Info.Canonical);
            using var annotations = JsonDocument.Parse(question.Info.Annotations);
            foreach (var text in Texts(canonical.RootElement).Concat(Texts(annotations.RootElement)))
            {
                var korean = Numbers(text.Ko);
                var english = Numbers(text.En);
                // "노드 1만" is node 1 alone, and "1만 건" are 10,000.
                korean.RemoveWhere(number => number % 10_000 == 0 && !english.Contains(number) && OnlyOne(text.Ko, number / 10_000));
                if (korean.Except(english).Concat(english.Except(korean)).Where(number => number > Spelled).Select(number => (decimal?)number).FirstOrDefault() is { } number)
                {
                    yield return new(question.Id, "numbers-differ", new(
                        $"숫자 {number.ToString(CultureInfo.InvariantCulture)}이(가) 한 언어에만 있습니다: {text.Ko}", $"{number.ToString(CultureInfo.InvariantCulture)} is in one language only: {text.En}"));
                }

                foreach (var problem in GlossaryUse.Of(text, glossary))
                    yield return new(question.Id, "off-glossary", problem);
            }
        }
    }

    private static IEnumerable<LocalizedText> Texts(JsonElement node) => node.ValueKind switch
    {
        JsonValueKind.Array => node.EnumerateArray().SelectMany(Texts),
        JsonValueKind.Object when node.TryGetProperty("ko", out var ko) && node.TryGetProperty("en", out var en) && ko.ValueKind == JsonValueKind.String && en.ValueKind == JsonValueKind.String =>
            [new(ko.GetString()!, en.GetString()!)],
        JsonValueKind.Object => node.EnumerateObject().SelectMany(entry => Texts(entry.Value)),
        _ => [],
    };

    // Marks are the same in both languages: the lint sees to it.
    private static HashSet<decimal> Numbers(string text) =>
    [
        .. Number().Matches(Mark().Replace(text, " ")).Select(match =>
            decimal.TryParse(match.Groups["number"].Value.Replace(",", "", StringComparison.Ordinal), NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
                ? number * Scale(match.Groups["scale"].Value)
                : 0),
    ];

    private static bool OnlyOne(string korean, decimal number) => korean.Contains(number.ToString(CultureInfo.InvariantCulture) + "만 ", StringComparison.Ordinal);

    private static decimal Scale(string word) => word switch
    {
        "천" or "thousand" => 1_000,
        "만" => 10_000,
        "million" => 1_000_000,
        "억" => 100_000_000,
        "billion" => 1_000_000_000,
        _ => 1,
    };

    [GeneratedRegex(@"(?<![\w.])(?<number>\d[\d,]*(\.\d+)?)(\s*(?<scale>천|만|억|thousand|million|billion))?")]
    private static partial Regex Number();

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Mark();
}
