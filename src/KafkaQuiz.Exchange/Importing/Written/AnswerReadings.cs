namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>The indexes of the choices that an answer names, under each way of reading it.</summary>
internal sealed class AnswerReadings
{
    private const int MaxListed = 20;
    private readonly List<WrittenChoice> choices;

    public AnswerReadings(WrittenQuestion question, bool countsFromZero)
    {
        choices = [.. question.Choices];
        string answer = question.Answer;
        int[] sameText = FindSameText(answer);
        decimal? value = CellText.ParseNumber(answer);

        // Programs write the number 2 as 2.0.
        bool isWholeNumber = sameText.Length == 0 && value is >= 0 and < 100 && decimal.IsInteger(value.Value);
        int[] labels = isWholeNumber ? [(int)value!.Value] : CellText.ParseLabels(answer);
        HasDigits = answer.Any(char.IsDigit);
        int offset = countsFromZero && HasDigits && choices is [{ Number: > 0 }, ..] ? 1 : 0;
        int[] indexes = [.. labels.Select(label => choices.FindIndex(choice => choice.Number == label + offset))];
        ByNumber = indexes.Contains(-1) ? [] : indexes;
        ByText = sameText.Length > 0 ? sameText : FindEquivalentText(answer, value, labels);
        NamesChoiceZero = choices.Count > 0 && labels.Contains(0) && ByText.Length == 0 && ByNumber.Length == 0;
    }

    /// <summary>If the answer is read as numbers or letters.</summary>
    public int[] ByNumber { get; }

    /// <summary>If the answer is read as a text, or as a list of texts.</summary>
    public int[] ByText { get; }

    /// <summary>Only digits can be counted from 0: ① and A are always the first choice.</summary>
    public bool HasDigits { get; }

    /// <summary>Whether the answer has a 0 although no choice has that number or text.</summary>
    public bool NamesChoiceZero { get; }

    /// <summary>Counted from 0, no answer reaches the number of the last choice.</summary>
    public bool ShowsCountingFromOne => HasDigits && ByText.Length == 0 && ByNumber.Contains(choices.Count - 1);

    private int[] FindSameText(string text) => Find(choice => choice.Text == text) is { Length: > 0 } exact
        ? exact
        : Find(choice => choice.Text.Equals(text, StringComparison.OrdinalIgnoreCase));

    private int[] FindEquivalentText(string answer, decimal? value, int[] labels)
    {
        if (value is not null)
            return Find(choice => CellText.ParseNumber(choice.Text) == value);
        if (CellText.SplitLabel(answer) is var (label, text)
            && Find(choice => choice.Number == label && (choice.Text == text || $"({choice.Text})" == text)) is [var only])
        {
            return [only];
        }

        // The answer "1,3" may be the choice "1, 3".
        if (labels.Length > 1 && Find(choice => CellText.ParseLabels(choice.Text).SequenceEqual(labels)) is [var listing])
            return [listing];
        var listed = answer.Split([',', ';', '\n', '|'], MaxListed, StringSplitOptions.TrimEntries).Select(FindSameText).ToList();
        return listed.TrueForAll(found => found.Length == 1) ? [.. listed.Select(found => found[0]).Distinct().Order()] : [];
    }

    private int[] Find(Func<WrittenChoice, bool> matches) =>
        [.. Enumerable.Range(0, choices.Count).Where(index => matches(choices[index]))];
}
