using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Notes;

/// <summary>
/// Finds the code examples in a Markdown text. An example is a run of fenced blocks that carry the same name, one for each programming language:
/// <c>```java example=send</c>, <c>```python example=send</c>, <c>```csharp example=send</c>.
/// </summary>
public static partial class CodeExamples
{
    /// <summary>The text cut at its examples, in order. A text without one is a single part.</summary>
    public static IReadOnlyList<ExamplePart> Split(string markdown)
    {
        if (!markdown.Contains(" example=", StringComparison.Ordinal))
            return [new(markdown, null)];

        string text = markdown.ReplaceLineEndings("\n");
        var parts = new List<ExamplePart>();
        int position = 0;
        foreach (Match block in Block().Matches(text))
        {
            AddProse(parts, text[position..block.Index]);
            position = block.Index + block.Length;

            string name = block.Groups["name"].Value;
            var listing = new CodeListing(block.Groups["language"].Value, block.Groups["code"].Value);
            if (parts is [.., { Example: { } previous }] && previous.Name == name)
                parts[^1] = new("", previous with { Listings = [.. previous.Listings, listing] });
            else
                parts.Add(new("", new(name, [listing])));
        }

        AddProse(parts, text[position..]);
        return parts;
    }

    private static void AddProse(List<ExamplePart> parts, string prose)
    {
        if (!string.IsNullOrWhiteSpace(prose))
            parts.Add(new(prose, null));
    }

    [GeneratedRegex(
        @"^```(?<language>java|python|csharp) example=(?<name>[a-z0-9-]+) *\n(?<code>.*?)\n``` *$",
        RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Block();
}

/// <summary>A part of a text: Markdown or a code example.</summary>
/// <param name="Markdown">The Markdown; empty for an example.</param>
/// <param name="Example">The example, or null.</param>
public sealed record ExamplePart(string Markdown, CodeExample? Example);

/// <summary>The same program in several programming languages.</summary>
/// <param name="Name">The name by which tests find it.</param>
/// <param name="Listings">In the order of the text; the first is shown at first.</param>
public sealed record CodeExample(string Name, IReadOnlyList<CodeListing> Listings);

/// <summary>A program in one language.</summary>
/// <param name="Language"><c>java</c>, <c>python</c> or <c>csharp</c>.</param>
/// <param name="Code">Its source.</param>
public sealed record CodeListing(string Language, string Code);
