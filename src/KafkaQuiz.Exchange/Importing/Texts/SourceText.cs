namespace KafkaQuiz.Exchange.Importing.Texts;

internal enum TextFormat
{
    Plain,
    Html,
    Markdown,

    /// <summary>Moodle's default: text whose line breaks count, and that may have tags and character references.</summary>
    Moodle,
}

/// <summary>A text of an imported file, in the format that the file gives it.</summary>
internal readonly record struct SourceText(string? Content, TextFormat Format)
{
    public string Text
    {
        get => Content ?? "";
        init => Content = value;
    }

    public bool IsEmpty => ToPlain().Length == 0;

    public static SourceText Plain(string text) => new(text, TextFormat.Plain);

    public static SourceText FromMoodle(string text, string format) => new(text, format switch
    {
        "html" => TextFormat.Html,
        "markdown" => TextFormat.Markdown,
        "plain" or "plain_text" => TextFormat.Plain,
        _ => TextFormat.Moodle,
    });

    /// <summary>The text without formatting, for titles and comparisons. Its losses are not reported.</summary>
    public string ToPlain() => TextConversion.ToPlain(this, builder: null);
}
