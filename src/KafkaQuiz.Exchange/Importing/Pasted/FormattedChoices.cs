using KafkaQuiz.Exchange.Importing.Texts;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Finds the choices that a document formats unlike the others, as a teacher's copy does with the right ones.</summary>
internal static class FormattedChoices
{
    /// <summary>Their numbers; none if no choice stands out, or if different kinds of formatting point to different choices.</summary>
    /// <param name="body">The text in which they were found. It is that of the lines, without the question's number.</param>
    /// <param name="lines">The lines of the question and its choices.</param>
    public static int[] Find(ChoiceList list, string body, List<PastedLine> lines)
    {
        if (lines.TrueForAll(line => line.Emphases.Count == 0))
            return [];
        string text = string.Join('\n', lines.Select(line => line.Text));
        var emphases = lines.SelectMany(line => Enumerable.Range(0, line.Text.Length + 1).Select(line.Emphases.ElementAtOrDefault))
            .ToList();
        Emphasis FindShared(int start, int end)
        {
            var letters = Enumerable.Range(start, end - start).Where(index => IsSignificant(text[index])).ToList();
            return letters.Count == 0 ? Emphasis.None : letters.Select(index => emphases[index]).Aggregate((all, next) => all & next);
        }

        var found = new List<Emphasis>();
        int position = Math.Clamp(text.Length - (body.Length - list.Before.Length), 0, text.Length);
        foreach (var choice in list.Choices)
        {
            int start = text.IndexOf(choice.Text, position, StringComparison.Ordinal);
            if (start < 0)
                return [];

            // The label alone may be marked, or the text alone.
            found.Add(FindShared(position, start) | FindShared(start, start + choice.Text.Length));
            position = start + choice.Text.Length;
        }

        var candidates = Enum.GetValues<Emphasis>()
            .Select(kind => list.Choices.Where((_, index) => (found[index] & kind) != 0).Select(choice => choice.Number).ToArray())
            .Where(numbers => numbers.Length > 0 && numbers.Length < list.Choices.Count).ToList();
        return candidates is [var first, ..] && candidates.TrueForAll(numbers => numbers.SequenceEqual(first)) ? first : [];
    }

    private static bool IsSignificant(char letter) => !char.IsWhiteSpace(letter) && !char.IsPunctuation(letter);
}
