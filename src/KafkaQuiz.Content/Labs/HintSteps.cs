namespace KafkaQuiz.Content.Labs;

/// <summary>The steps of a hint, which a learner unfolds one after the other: its paragraphs, from an idea to the command.</summary>
public static class HintSteps
{
    private const string Code = "```";

    /// <param name="hint">Markdown.</param>
    /// <returns>Markdown each; one where the hint has no blank line.</returns>
    public static IReadOnlyList<string> Of(string hint)
    {
        var steps = new List<string>();
        foreach (string paragraph in hint.ReplaceLineEndings("\n").Split("\n\n", StringSplitOptions.RemoveEmptyEntries))
        {
            // A blank line within a block of code parts nothing: it is open after an odd number of marks.
            if (steps.Count > 0 && steps[^1].Split(Code).Length % 2 == 0) steps[^1] += "\n\n" + paragraph;
            else steps.Add(paragraph.Trim('\n'));
        }

        return steps;
    }
}
