using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Quantities;

/// <summary>What a numeric answer measures, counts or identifies. It selects the table of spellings for its unit.</summary>
/// <param name="Unit">Such as <c>MB/s</c>, <c>partition</c> or <c>packet/s</c>; null for a plain number.</param>
/// <param name="Thing">What is counted or identified; null for a measure and a plain number.</param>
internal sealed record Quantity(string? Unit, UnitDefinition? Thing)
{
    private static readonly Dictionary<string, (IReadOnlyList<UnitDefinition> Table, bool IsRate)> kinds = new(StringComparer.Ordinal)
    {
        ["time"] = (UnitTables.Time, false),
        ["data-size"] = (UnitTables.DataSize, false),
        ["data-rate"] = (UnitTables.DataSize, true),
        ["percentage"] = (UnitTables.Percentage, false),
        ["money"] = (UnitTables.Money, false),
        ["count"] = (UnitTables.Things, false),
        ["count-rate"] = (UnitTables.Things, true),
        ["identifier"] = (UnitTables.Things, false),
        ["number"] = ([], false),
    };

    public static Shape Shape { get; } = AnyOfShape.ScalarOr(
        new EnumShape([.. kinds.Keys]),
        new MapShape(Key.Required("of", new EnumShape([.. kinds.Keys])), Key.Required("unit", TextShape.Any)));

    /// <summary>The unit of time, size, share or money; null if the number has none.</summary>
    public string? Measure => Thing is null ? Unit : null;

    /// <summary>The quantity, or null if its unit is not one of its table or contradicts the unit that the learner sees.</summary>
    /// <param name="node">The value of <c>quantity</c>, whose shape was checked.</param>
    /// <param name="shownUnit">The question's <c>unit</c>, which is printed beside the field.</param>
    /// <param name="faults">Where faults go.</param>
    public static Quantity? Read(YamlNode node, string? shownUnit, FaultList faults)
    {
        string kind = (node["of"] ?? node).Text;
        string? unit = node["unit"]?.Text ?? shownUnit;
        var (table, isRate) = kinds[kind];
        if (table.Count == 0 && unit is null)
            return new(null, null);

        var rate = Rate.Parse(unit ?? "");
        if (table.Find(rate.Amount) is not { } definition || isRate != (rate.Period is not null))
        {
            faults.Error(node, "unit-of-quantity",
                unit is null ? $"'{kind}'에는 단위가 필요합니다." : $"'{unit}'은(는) '{kind}'의 단위가 아닙니다.",
                unit is null ? $"The quantity '{kind}' needs a unit." : $"'{unit}' is not a unit of the quantity '{kind}'.",
                ListUnits(table, isRate));
            return null;
        }

        // The field may show MB where the text asks for MB an hour.
        var shown = shownUnit is null ? rate : Rate.Parse(shownUnit);
        bool isSameAmount = table.Find(shown.Amount) == definition || definition.IsShortForm(shown.Amount);
        if (!isSameAmount || (shown.Period ?? rate.Period) != rate.Period)
        {
            faults.Error(node, "unit-of-quantity",
                $"`quantity`의 단위 '{unit}'이(가) `unit`의 '{shownUnit}'과(와) 다릅니다.",
                $"The quantity is in '{unit}', but `unit` is '{shownUnit}'.");
            return null;
        }

        return new(unit, table == UnitTables.Things ? definition : null);
    }

    private static LocalizedText ListUnits(IReadOnlyList<UnitDefinition> table, bool isRate)
    {
        string symbols = string.Join(", ", table.Select(unit => unit.Symbol + (isRate ? "/s" : "")));
        return table.Count == 0 ? new("단위를 지우세요.", "Remove the unit.") : new($"쓸 수 있는 단위: {symbols}", $"Known units: {symbols}");
    }
}
