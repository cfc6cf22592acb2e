namespace KafkaQuiz.Content.Quantities;

/// <summary>A unit and the ways in which people write it. Spellings are compared without case.</summary>
/// <param name="spellings">Separated by commas. The first is the symbol.</param>
/// <param name="shortForms">Spellings that other units share, such as 기가 and <c>G</c>. Only the question tells which one is meant.</param>
internal sealed class UnitDefinition(string spellings, string shortForms = "")
{
    public IReadOnlyList<string> Spellings { get; } = spellings.Split(", ");

    public IReadOnlyList<string> ShortForms { get; } = shortForms.Split(", ", StringSplitOptions.RemoveEmptyEntries);

    public string Symbol => Spellings[0];

    /// <summary>Units of the same scale convert into each other. Null if conversion would need a convention, as 1 GB to MB does.</summary>
    public string? Scale { get; init; }

    /// <summary>How many of the smallest unit of its scale it is.</summary>
    public decimal Size { get; init; } = 1;

    public bool IsSpelled(string text) => Spellings.Contains(text, StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether a question that names this text as its unit may mean this unit. Its <c>g</c> may as well be grams.</summary>
    public bool IsNamedBy(string text) => IsSpelled(text) || (text is not [< '가'] && IsShortForm(text));

    public bool IsShortForm(string text) => ShortForms.Contains(text, StringComparer.OrdinalIgnoreCase);
}
