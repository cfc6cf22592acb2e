namespace KafkaQuiz.Content.Figures;

/// <summary>Finds the figures in a Markdown text.</summary>
public static class FigureText
{
    private const string Open = "```figure";

    /// <summary>The text cut at its figures, in order. A text without one is a single part.</summary>
    public static IReadOnlyList<FigurePart> Split(string markdown)
    {
        if (!markdown.Contains(Open, StringComparison.Ordinal))
            return [new(markdown, null, null, 1)];
        var parts = new List<FigurePart>();
        var gathered = new List<string>();
        int started = 1;
        bool inside = false;
        int number = 0;
        foreach (string line in markdown.ReplaceLineEndings("\n").Split('\n'))
        {
            number++;
            if (!inside && line.TrimEnd() == Open)
            {
                Text(parts, gathered, started);
                (inside, started) = (true, number);
            }
            else if (inside && line.TrimEnd() == "```")
            {
                string yaml = string.Join('\n', gathered);
                var figure = FigureReader.Read(yaml, out var problem);
                parts.Add(new(yaml, figure, problem, started));
                gathered.Clear();
                (inside, started) = (false, number + 1);
            }
            else
            {
                gathered.Add(line);
            }
        }

        if (inside)
            parts.Add(new(string.Join('\n', gathered), null, new("그림을 닫는 ```가 없습니다.", "The figure's closing ``` is missing."), started));
        else
            Text(parts, gathered, started);
        return parts;
    }

    private static void Text(List<FigurePart> parts, List<string> gathered, int line)
    {
        string text = string.Join('\n', gathered).Trim('\n');
        if (text.Length > 0)
            parts.Add(new(text, null, null, line));
        gathered.Clear();
    }
}

/// <summary>A part of a text: Markdown, a figure, or a figure that cannot be read.</summary>
/// <param name="Markdown">The Markdown; for a figure its source.</param>
/// <param name="Figure">The figure, or null.</param>
/// <param name="Problem">Why the figure cannot be read, or null.</param>
/// <param name="Line">Where the part begins, from 1.</param>
public sealed record FigurePart(string Markdown, Figure? Figure, LocalizedText? Problem, int Line);
