using System.Globalization;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>What a JSON field or a header of a record must be. Every part that is not null must hold.</summary>
/// <param name="Name">The header's name, or the field's path: <c>items[0].sku</c>.</param>
public sealed record FieldCondition(string Name)
{
    private static readonly Key[] keys =
    [
        .. LabShapes.TextKeys,
        Key.Optional("at-least", NumberShape.AnyTemplate),
        Key.Optional("at-most", NumberShape.AnyTemplate),
        Key.Optional("exists", TruthShape.Any),
    ];

    private static readonly Shape shape =
        AnyOfShape.ScalarOr(TextShape.OrEmpty, new MapShape(keys) { AtLeastOne = [.. keys.Select(key => key.Name)] });

    /// <summary>False if the record must not have it. The other parts then do not apply.</summary>
    public bool Exists { get; init; } = true;

    public TextCondition? Text { get; init; }

    public decimal? AtLeast { get; init; }

    public decimal? AtMost { get; init; }

    /// <summary>The keys of checks below which stand an author's own field names.</summary>
    internal static IReadOnlyList<string> MapKeys { get; } = ["json", "key-json", "headers", "settings", "fields", "defaults"];

    internal static Shape ByPath { get; } =
        new DictionaryShape("^.{1,200}$", new("필드 경로(customer.id)", "the path of a field (customer.id)"), shape, 1, 16);

    internal static Shape BySetting { get; } = new DictionaryShape("^.{1,200}$", new("설정 이름", "a setting name"), shape, 1, 16);

    internal static Key JsonKey { get; } = Key.Optional("json", ByPath);

    internal static Key HeadersKey { get; } = Key.Optional("headers", LabShapes.ByHeaderName(shape));

    /// <param name="value">Null if the record has no such field.</param>
    /// <param name="isNumber">Whether it is a JSON number, so that <c>1.50</c> equals <c>1.5</c>.</param>
    public bool Holds(string? value, bool isNumber)
    {
        if (value is null) return !Exists;
        if (!Exists) return false;

        bool isInRange = (AtLeast is null || ParseNumber(value) >= AtLeast) && (AtMost is null || ParseNumber(value) <= AtMost);
        if (!isInRange || Text is null) return isInRange;
        if (!isNumber) return Text.Holds(value);

        return MapTexts(text => Normalize(text)!).Text!.Holds(Normalize(value));
    }

    /// <summary>The condition with another spelling of each whole text that it compares with.</summary>
    internal FieldCondition MapTexts(Func<string, string> map)
    {
        if (Text is null) return this;
        var mapped = Text with
        {
            EqualTo = Text.EqualTo is null ? null : map(Text.EqualTo),
            OneOf = Text.OneOf?.Select(map).ToList(),
            Not = Text.Not is null ? null : map(Text.Not),
        };
        return this with { Text = mapped };
    }

    /// <summary>As stored evidence names it; what is secret is sealed.</summary>
    public override string ToString() =>
        Exists ? string.Create(CultureInfo.InvariantCulture, $"{Name} ({Text}; {AtLeast}..{AtMost})") : $"{Name} (absent)";

    /// <summary>Sorted by name, so that a lab and its stored form name their evidence alike.</summary>
    internal static FieldCondition[] ReadAll(YamlNode? node) =>
        [.. (node?.Entries ?? []).OrderBy(entry => entry.Key.Text, StringComparer.Ordinal).Select(Read)];

    private static FieldCondition Read(YamlEntry entry) => new(entry.Key.Text)
    {
        Exists = LabShapes.OptionalTruth(entry.Value["exists"]) ?? true,
        Text = LabShapes.TextCondition(entry.Value),
        AtLeast = ParseNumber(entry.Value["at-least"]?.Text),
        AtMost = ParseNumber(entry.Value["at-most"]?.Text),
    };

    private static decimal? ParseNumber(string? text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number) ? number : null;

    private static string? Normalize(string? text) => ParseNumber(text)?.ToString("G29", CultureInfo.InvariantCulture) ?? text;
}
