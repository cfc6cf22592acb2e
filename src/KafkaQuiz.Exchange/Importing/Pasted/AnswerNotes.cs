namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>One place at which a text gives the answer to a question.</summary>
/// <param name="Lines">The answer and the lines directly below it. The <see cref="PastedLine.Value"/> of each is its text.</param>
/// <param name="HasKeyword">Whether it follows "Answer:" on the same line, and not just a heading or the question's number.</param>
internal sealed record StatedAnswer(List<PastedLine> Lines, bool HasKeyword)
{
    public string FirstLine => Lines[0].Value;

    /// <summary>The first line after the empty line that ends it, unless that begins with a keyword.</summary>
    public PastedLine? Next { get; set; }

    /// <summary>The lines from that empty line to the next keyword. They explain a key, but belong to a model answer.</summary>
    public List<PastedLine> Continuation { get; } = [];
}

/// <summary>Sorts the lines below a question, or those of its entry in an answer list, into key and explanation.</summary>
/// <param name="isListed">Whether they are from an answer list, where all that follows an answer explains it.</param>
internal sealed class AnswerNotes(bool isListed)
{
    private Part openPart;
    private bool wasFolded;
    private bool mayHaveQuestionText;
    private StatedAnswer? continued;

    private enum Part
    {
        None,
        AwaitedAnswer,
        Answer,
        AfterAnswer,
        Explanation,
        LeftOut,
    }

    public List<StatedAnswer> Answers { get; } = [];

    /// <summary>The lines that only announce the answer.</summary>
    public List<PastedLine> Headings { get; } = [];

    public List<PastedLine> Explanation { get; } = [];

    public List<PastedLine> LeftOut { get; } = [];

    public PastedLine? Points { get; set; }

    /// <summary>Whether text like a question stands between two answers, so that the start of that question was missed.</summary>
    public bool HasMissedQuestion { get; private set; }

    public bool IsInExplanation => openPart == Part.Explanation;

    /// <summary>Takes the next line; false if it still belongs to the question and its choices.</summary>
    public bool TryAdd(PastedLine line)
    {
        bool endsFold = wasFolded && !line.IsFolded && !isListed;
        if (endsFold)
            openPart = Answers.Count == 0 ? Part.None : Part.LeftOut;
        if (endsFold || line.IsRule || line.Kind is LineKind.Answer or LineKind.Explanation)
            continued = null;
        wasFolded = line.IsFolded;

        switch (line.Kind)
        {
            case LineKind.Answer when line.IsSentence && Answers.Count > 0:
                openPart = Part.Explanation;
                return TryContinue(line);
            case LineKind.Answer:
                AddAnswer(line, hasKeyword: true);
                return true;
            case LineKind.Explanation:
                openPart = Part.Explanation;
                Explanation.Add(line);
                return true;
            case LineKind.Points:
                Points = line;
                return true;
            default:
                return TryContinue(line);
        }
    }

    public void AddAnswer(PastedLine line, bool hasKeyword)
    {
        // On the learners' copy, "답: ______" is the space to write in.
        if (line.Value.Trim('_', ' ', '(', ')', '*').Length == 0 || (line.Value.Length > 3 && line.Value.Trim('.', '…').Length == 0))
        {
            Headings.Add(line);
            openPart = Answers is [.., var last] && ChoiceKey.StartsWithLabel(last.FirstLine) ? Part.Explanation : Part.AwaitedAnswer;
            return;
        }

        // What followed "정답 및 해설" or the question's number was a title or an explanation, if the answer comes only now.
        if (hasKeyword && Answers is [{ HasKeyword: false } assumed] && !ChoiceKey.StartsWithLabel(assumed.FirstLine))
        {
            Explanation.InsertRange(0, assumed.Lines);
            Answers.Clear();
        }

        HasMissedQuestion |= mayHaveQuestionText && hasKeyword && Answers.Exists(answer => answer.HasKeyword);
        Answers.Add(new([line], hasKeyword));
        openPart = Part.Answer;
    }

    /// <summary>Returns to the question, whose choices follow its answer.</summary>
    public void Close() => openPart = Part.None;

    private bool TryContinue(PastedLine line)
    {
        var text = line with { Value = line.Text };
        bool isBlank = line.Kind == LineKind.Blank;
        mayHaveQuestionText |= !isListed && Answers.Count > 0 && !line.IsFolded && (line.Asks || line.Kind == LineKind.Choice);
        if (openPart == Part.AfterAnswer && !isBlank)
        {
            Answers[^1].Next = text;
            openPart = isListed || line.IsFolded ? Part.Explanation : Part.LeftOut;
        }

        if (openPart == Part.Answer && isBlank && !line.IsRule)
            continued = Answers[^1];
        continued?.Continuation.Add(text);

        switch (openPart)
        {
            case Part.AwaitedAnswer when !isBlank:
                AddAnswer(text with { Value = text.Value.Trim() }, hasKeyword: false);
                break;
            case Part.Answer when isBlank:
                openPart = Part.AfterAnswer;
                break;
            case Part.Answer:
                Answers[^1].Lines.Add(text);
                break;
            case Part.Explanation:
                Explanation.Add(text);
                break;
            case Part.LeftOut:
                LeftOut.Add(text);
                break;
        }

        return openPart != Part.None;
    }
}
