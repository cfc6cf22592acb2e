using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Texts;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Finds the choices, the answer and the points in the lines of one pasted question, and records each line's use.</summary>
internal sealed partial class PastedQuestion
{
    // That of a line that is not in the text.
    private const int NoPosition = 0;

    private readonly List<PastedLine> leftOut;
    private readonly List<string> explanation = [];
    private readonly List<StatedAnswer> answers;
    private readonly PastedChoices? choices;
    private readonly AnswerNotes? listed;

    // The doubts after these come from comparing it with the rest of the exam.
    private readonly int ownDoubtCount;

    // The lines below the first paragraph of a model answer.
    private readonly HashSet<int> restOfAnswer = [];
    private readonly bool mayBeginWithHeading;
    private bool hasConflict;

    /// <param name="item">Its lines.</param>
    /// <param name="listed">What an answer table says about it, if anything.</param>
    /// <param name="format">Plain text or Markdown.</param>
    /// <param name="isTableMarkdown">Whether that table is written in Markdown.</param>
    /// <param name="chosenKind">The kind to read it as, whatever its text says.</param>
    public PastedQuestion(PastedItem item, AnswerNotes? listed, TextFormat format, bool isTableMarkdown, QuestionKind? chosenKind = null)
    {
        Item = item;
        this.listed = listed;
        AnswerNotes[] notes = listed is null ? [item.Notes] : [item.Notes, listed];
        leftOut = [.. item.LeftOut, .. item.Notes.LeftOut];
        answers = [.. notes.SelectMany(note => note.Answers)];
        Use(item.LeftOut.Where(line => line.Position > item.First.Position), QuestionParts.None);
        string body = item.BodyText;
        var statedKind = TakeKind(ref body);
        var kind = chosenKind ?? statedKind;
        if (kind is not (QuestionKind.Essay or QuestionKind.ShortText))
            choices = PastedChoices.Find(body, item.Body, answers.FirstOrDefault()?.FirstLine ?? "");
        UseBody(body);
        string ask = choices?.List.Before ?? body;
        string passagePoints = item.Passage is { } passage ? ExamSection.Read(passage.First.Value).Points : "";
        string[] points =
            [item.Notes.Points?.Value ?? "", TakePoints(ref ask), listed?.Points?.Value ?? "", passagePoints, item.Section.Points];

        kind ??= choices is null ? item.Section.Kind : null;
        var typed = choices is null && answers is [var only] ? only : null;
        bool hasModelAnswer = typed is not null && (kind is null or QuestionKind.Essay)
            && (ModelAnswers.BeginsWithIntroduction(typed, ask) || (kind is not null && ModelAnswers.MayBeginWithHeading(typed)));
        mayBeginWithHeading = typed is not null && kind is null && !hasModelAnswer && ModelAnswers.MayBeginWithHeading(typed);
        if (hasModelAnswer)
            restOfAnswer.UnionWith(answers[0].Continuation.Select(line => line.Position));
        foreach (var note in notes)
            TakeNotes(note);

        var key = choices is not null ? ReadChoiceAnswer(choices) : new(hasModelAnswer ? ReadModelAnswer() : ReadTypedAnswer(kind, format));
        RightChoices = key.Numbers;
        Written = new(WithoutStrayBold(ask), choices?.List.Choices ?? [], key.Answer)
        {
            Format = format,
            Kind = kind,
            Explanation = string.Join('\n', explanation),
            IsExplanationMarkdown = isTableMarkdown,
            Points = points.FirstOrDefault(text => text.Length > 0, ""),
            HasModelAnswer = hasModelAnswer,
            IsAnswerLabel = key.IsLabel,
            ChoiceDoubt = choices?.List.FindDoubt(StatedKey),
        };
        var checks = new LayoutChecks(item, Written, choices);
        Problem = checks.FindProblem(hasConflict);
        FoundDoubts.AddRange(checks.FindDoubts(leftOut, RightCount));
        ownDoubtCount = FoundDoubts.Count;
    }

    public PastedItem Item { get; }

    public WrittenQuestion Written { get; }

    /// <summary>The numbers of the choices that the key names.</summary>
    public int[] RightChoices { get; }

    public int RightCount => RightChoices.Length;

    /// <summary>Why it cannot be imported, as far as its layout shows; null if nothing stands in the way.</summary>
    public ImportException? Problem { get; }

    public List<LocalizedText> FoundDoubts { get; } = [];

    /// <summary>What each of its lines was used for, by their position.</summary>
    public SortedDictionary<int, QuestionParts> Uses { get; } = [];

    /// <summary>Whether it has a key and a sound layout.</summary>
    public bool IsComplete => Problem is null && Written.Answer.Length > 0;

    /// <summary>Whether it has a key that nothing puts in doubt, except that only formatting may mark it.</summary>
    public bool HasSoundKey =>
        IsComplete && FoundDoubts.TrueForAll(Doubts.IsKeyFromFormatting)
        && (choices is null || (RightCount > 0 && RightChoices.Max() <= Written.Choices.Count));

    /// <summary>Its text without <see cref="PossibleChoices"/>.</summary>
    public string Stem => choices is null && PossibleChoices.Count > 0 ? ChoiceList.Find(Written.Ask)?.Before ?? Written.Ask : Written.Ask;

    /// <summary>Whether it needs a key, and its source states none. Formatting only suggests one.</summary>
    public bool NeedsKey =>
        answers.Count == 0 && choices is not { List.Marked.Count: > 0 } && Written.Kind != QuestionKind.Essay
        && (choices is not null || !WrittenKeys.IsEssayTask(Written.Ask));

    /// <summary>Whether the user has given its key.</summary>
    public bool HasGivenKey { get; private init; }

    /// <summary>Its choices, or the list that a key would turn into choices, such as 1. 2. 3.</summary>
    public IReadOnlyList<WrittenChoice> PossibleChoices =>
        choices is not null || Written.Kind is not null ? Written.Choices : ChoiceList.Find(Item.BodyText)?.Choices ?? [];

    /// <summary>The row of the user's table of keys, for its points and explanation.</summary>
    public GivenKey? TableRow { get; set; }

    private string StatedKey => string.Join('\n', answers.Take(1).SelectMany(answer => answer.Lines).Select(line => line.Value));

    /// <summary>The question as it reads with a key that the user gives. That key is checked as one in the source would be.</summary>
    public PastedQuestion WithKey(string key)
    {
        // The user's 3 is the third choice, also beside a choice whose text is 3.
        int[] labels = CellText.ParseLabels(key);
        bool namesChoices = labels is [> 0, ..] && labels[^1] <= PossibleChoices.Count;
        string answer = namesChoices ? ChoiceKey.FromNumbers(labels).Answer : key;

        var notes = new AnswerNotes(isListed: true) { Points = listed?.Points };
        notes.Explanation.AddRange(listed?.Explanation ?? []);
        notes.Answers.AddRange(listed?.Answers ?? []);
        notes.AddAnswer(new(NoPosition, answer, LineKind.Answer, answer), hasKeyword: true);
        var question = new PastedQuestion(Item, notes, Written.Format, Written.IsExplanationMarkdown) { HasGivenKey = true };
        question.Uses.Remove(NoPosition);
        if (WrittenKeys.MayLackChoices(question.Written))
            question.FoundDoubts.Add(Doubts.KeyIsLabel(key));
        return question;
    }

    public void Build(QuestionBuilder builder, AnswerConvention convention)
    {
        // Where the choices are unsound, they may be a part of the text of a question with a typed answer.
        bool mayBeTyped = !IsComplete || mayBeginWithHeading || Written.ChoiceDoubt == Doubts.MayBeBlanks
            || (choices is not null && RightCount == 0);
        if (mayBeTyped)
        {
            builder.Kinds.Add(QuestionKind.Essay);
            if (answers.Count > 0)
                builder.Kinds.Add(ChoiceList.FindPartsOfKey(StatedKey) is null ? QuestionKind.ShortText : QuestionKind.Cloze);
        }

        bool isReadAgain = mayBeTyped && builder.ChosenKind is not (null or QuestionKind.SingleChoice or QuestionKind.MultipleChoice);
        var question = isReadAgain ? WithoutChoices(builder.ChosenKind == QuestionKind.Essay) : this;
        question.BuildAsRead(builder, convention);
    }

    private PastedQuestion WithoutChoices(bool isEssay)
    {
        var kind = isEssay ? QuestionKind.Essay : QuestionKind.ShortText;
        var typed = new PastedQuestion(Item, listed, Written.Format, Written.IsExplanationMarkdown, kind) { TableRow = TableRow };
        typed.FoundDoubts.AddRange(FoundDoubts.Skip(ownDoubtCount));
        return typed;
    }

    private WrittenQuestion WithTableRow(QuestionBuilder builder)
    {
        if (TableRow is not { } row)
            return Written;
        var (inExam, inTable) = (Written.Points.TrimEnd('점'), row.Points.TrimEnd('점'));
        if (inExam.Length > 0 && inTable.Length > 0 && CellText.ParseNumber(inExam) != CellText.ParseNumber(inTable))
            builder.Doubt(Doubts.PointsDiffer(inExam, inTable));
        builder.Explain(SourceText.Plain(row.Explanation));
        return inTable.Length > 0 ? Written with { Points = inTable } : Written;
    }

    private void BuildAsRead(QuestionBuilder builder, AnswerConvention convention)
    {
        if (Problem is not null)
            throw Problem;
        var question = WithTableRow(builder);
        if (Item.Passage is { } passage)
            question = question with { Ask = passage.BodyText + "\n\n" + question.Ask };
        WrittenKeys.Build(builder, question, convention);
        FoundDoubts.ForEach(builder.Doubt);
        if (choices is { List.HasLetters: true })
            builder.Tree["labels"] = "letters";
        if (choices is { List.FirstLabel: '가' })
            builder.Lose("선택지 기호 가, 나, 다는 ①, ②, ③으로 표시됩니다.", "The labels 가, 나, 다 are shown as ①, ②, ③.");
        if (builder.Tree["answers"] is not null && Written.Answer.Contains('\n', StringComparison.Ordinal))
            builder.DoubtAsText(Doubts.SeveralTypedAnswers);
        if (mayBeginWithHeading && builder.Tree["answers"] is not null)
            builder.DoubtAsText(Doubts.KeyMayBeHeading);
        var unused = leftOut.Where(line => !restOfAnswer.Contains(line.Position) && Folds.HasText(line.Text));
        if (QuestionBuilder.Shorten(string.Join(' ', unused.Select(line => line.Text))) is { Length: > 0 } text)
            builder.Lose($"문제에 속하지 않는 텍스트는 제외했습니다: {text}", $"Text that belongs to no question is left out: {text}");
        if (builder.Image is null && Picture().IsMatch(question.Ask))
        {
            builder.Lose("그림을 보고 푸는 문제인데 텍스트에는 그림이 없습니다.", "The question refers to a picture, which a text cannot contain.");
            builder.IsIncomplete = true;
        }
    }

    private static QuestionKind? TakeKind(ref string body)
    {
        foreach (Match tag in Tag().Matches(body.Split('\n', 2)[0]))
        {
            if (WrittenQuestion.ParseKind(tag.Value) is not { } kind)
                continue;
            body = RemoveTag(body, tag).TrimStart(' ');
            return kind;
        }

        return null;
    }

    // The asterisks of *(3 points)* go with the tag, and so does the space before those of "**Why? (3 points)**".
    private static string RemoveTag(string text, Match tag)
    {
        string before = text[..tag.Index], after = text[(tag.Index + tag.Length)..];
        var opener = OpeningMarks().Match(before);
        if (opener.Success && tag.Value[0] != ' ' && after.StartsWith(opener.Groups["marks"].Value, StringComparison.Ordinal))
            return before[..opener.Index] + after[opener.Groups["marks"].Length..];
        if (opener.Success && tag.Value[0] != ' ')
            return before + after.TrimStart(' ');
        return after.StartsWith('*') ? before.TrimEnd(' ') + after : before + after;
    }

    // Bold text that begins before the question's number may end on a later line.
    private string WithoutStrayBold(string ask)
    {
        var marks = BoldMark().Matches(CodeFences.Mask(ask));
        bool opensBeforeNumber = Item.First.Text.AsSpan().Count("**") % 2 == 1 && Item.First.Value.AsSpan().Count("**") % 2 == 0;
        return opensBeforeNumber && marks.Count % 2 == 1 ? ask.Remove(marks[0].Index, marks[0].Length) : ask;
    }

    // A long command wraps after a backslash or before an option.
    private static bool Continues(string line, string next) =>
        line.TrimEnd().EndsWith(" \\", StringComparison.Ordinal) || next.TrimStart() is ['-', '-', >= 'a' and <= 'z', ..];

    private static string TakePoints(ref string ask)
    {
        // Beside the points of its parts, only a total is the question's own.
        var tags = PointsTag().Matches(CodeFences.Mask(ask)).ToList();
        if ((tags.Count > 1 ? tags.FindAll(tag => tag.Groups["total"].Success) : tags) is not [var points])
            return "";
        ask = RemoveTag(ask, points);
        return points.Groups["points"].Value;
    }

    private void Use(IEnumerable<PastedLine> lines, QuestionParts parts)
    {
        foreach (var line in lines)
            Uses[line.Position] = Uses.GetValueOrDefault(line.Position) | parts;
    }

    private void TakeNotes(AnswerNotes notes)
    {
        var explaining = notes.Explanation.FindAll(line => !restOfAnswer.Contains(line.Position));
        explanation.AddRange(explaining.Select(line => line.Value));
        Use(explaining, QuestionParts.Explanation);
        Use(notes.Headings, QuestionParts.Key);
        Use(notes.LeftOut, QuestionParts.None);
        if (notes.Points is { } points)
            Use([points], QuestionParts.Setting);
    }

    private void UseBody(string body)
    {
        Use(Item.Passage?.Body ?? [], QuestionParts.Stem);
        if (choices is null)
        {
            Use(Item.Body, QuestionParts.Stem);
            return;
        }

        string stem = choices.List.Before;
        int stemLines = stem.AsSpan().Count('\n') + 1;
        bool sharesLine = !string.IsNullOrWhiteSpace(body[stem.Length..].Split('\n', 2)[0]);
        var after = Item.Body.TakeLast(choices.LeftOutLines).ToList();
        var choiceLines = Item.Body.SkipLast(after.Count).Skip(sharesLine ? stemLines - 1 : stemLines).ToList();
        leftOut.AddRange(after);
        Use(after, QuestionParts.None);
        Use(Item.Body.Take(stemLines), QuestionParts.Stem);
        Use(choiceLines, QuestionParts.Choice);

        var marked = choices.List.Marked.Concat(answers.Count == 0 ? choices.Emphasised : []).Concat(choices.Formatted);
        foreach (int number in marked)
        {
            string start = choices.List.Choices[number - 1].Text.Split('\n')[0].Trim('*');
            var holders = choiceLines.FindAll(line => line.Value.Contains(start, StringComparison.Ordinal));
            bool hasOwnLine = choiceLines.Count(line => line.Kind != LineKind.Blank) == choices.List.Choices.Count;
            Use(hasOwnLine ? choiceLines.Where(line => line.Kind != LineKind.Blank).Skip(number - 1).Take(1) : holders, QuestionParts.Key);
        }
    }

    private void Explain(IReadOnlyList<PastedLine> lines)
    {
        explanation.InsertRange(0, lines.Select(line => line.Value));
        Use(lines, QuestionParts.Explanation);
    }

    private string ReadModelAnswer()
    {
        List<PastedLine> lines = [.. answers[0].Lines, .. answers[0].Continuation];
        Use(lines, QuestionParts.Key);
        return string.Join('\n', lines.Select(line => line.Value)).TrimEnd();
    }

    private string ReadTypedAnswer(QuestionKind? kind, TextFormat format)
    {
        if (answers is not [var stated, ..])
            return "";
        bool isModelAnswer = kind == QuestionKind.Essay || WrittenKeys.IsEssayTask(Item.BodyText);
        string Plain(string text) => (format == TextFormat.Markdown || BoldStart().IsMatch(text)) && !isModelAnswer
            ? WithoutListMarks(text.Replace("**", "", StringComparison.Ordinal)).Trim()
            : text;

        // After "Answer:", the > of "> 5" is a part of the answer.
        string WithoutListMarks(string text) => stated.HasKeyword && !text.StartsWith('-') ? text : ListMark().Replace(text, "");
        hasConflict = answers.DistinctBy(answer => Plain(answer.FirstLine)).Count() > 1;
        Use(answers.SelectMany(answer => answer.Lines.Take(1)), QuestionParts.Key);
        Explain([.. answers.Skip(1).SelectMany(answer => answer.Lines.Skip(1))]);

        // In a list, and after O or X, the lines below an answer explain it.
        var truth = kind is null or QuestionKind.TrueFalse ? TruthWithRemark().Match(Plain(stated.FirstLine)) : Match.Empty;
        bool isOneLine = truth.Success || (Item.Notes.Answers.Count == 0 && stated.Lines[0].Kind != LineKind.Code);
        int continued = stated.Lines.Zip(stated.Lines.Skip(1)).TakeWhile(pair => Continues(pair.First.Value, pair.Second.Value)).Count();
        var keyLines = stated.Lines[..(isOneLine ? continued + 1 : stated.Lines.Count)];
        Use(keyLines, QuestionParts.Key);
        Explain(stated.Lines[keyLines.Count..]);
        if (truth.Success)
        {
            explanation.Insert(0, truth.Groups["remark"].Value);
            return truth.Groups["truth"].Value;
        }

        string answer = Plain(string.Join('\n', keyLines.Select(line => line.Value)));
        return answer is ['`', .. var code, '`'] && !code.Contains('`', StringComparison.Ordinal) ? code : answer;
    }

    private ChoiceKey ReadChoiceAnswer(PastedChoices found)
    {
        // The text below a heading such as "Answers" is no second key, unless it names a choice.
        if (answers.Count > 1 && answers[0] is { HasKeyword: false } assumed && ChoiceKey.Read(found.List, assumed.FirstLine).Numbers is []
            && Item.Notes.Answers.Contains(assumed))
        {
            answers.RemoveAt(0);
            leftOut.AddRange(assumed.Lines);
            Use(assumed.Lines, QuestionParts.None);
        }

        // Each puts its remarks before those of the others, so the last one is read first.
        var keys = Enumerable.Reverse(answers).Select(answer => ReadStatedKey(found.List, answer)).Reverse().ToList();
        if (found.List.Marked.Count > 0)
            keys.Add(ChoiceKey.FromNumbers(found.List.Marked));
        if (keys.Count == 0 && found.Emphasised.Length > 0)
        {
            keys.Add(ChoiceKey.FromNumbers(found.Emphasised));
            FoundDoubts.Add(Doubts.KeyFromEmphasis);
        }

        if (keys.Count == 0 && found.Formatted.Length > 0)
        {
            keys.Add(ChoiceKey.FromNumbers(found.Formatted));
            FoundDoubts.Add(Doubts.KeyFromFormatting);
        }

        if (keys is not [var first, ..])
            return new("");
        hasConflict = keys.Exists(other => !other.Numbers.SequenceEqual(first.Numbers));
        var key = keys.Find(other => other.IsLabel) ?? first;
        FoundDoubts.AddRange(keys.Select(other => other.Doubt).OfType<LocalizedText>());
        if (found.Emphasised.SequenceEqual(key.Numbers))
            found.RemoveEmphasis();
        else if (found.Emphasised.Length > 0)
            FoundDoubts.Add(Doubts.OtherChoiceEmphasised);
        if (ChoiceKey.FindInExplanation(string.Join('\n', explanation)) is { } named && !key.Numbers.Contains(named))
            FoundDoubts.Add(Doubts.ExplanationDiffers(named));
        return key;
    }

    private ChoiceKey ReadStatedKey(ChoiceList list, StatedAnswer answer)
    {
        var key = ChoiceKey.Read(list, answer.FirstLine);
        string remark = key.Remark;

        // Below a heading, several right choices may have a line each.
        bool IsOnlyKey(ChoiceKey other) => other is { Numbers.Length: > 0, Remark: "", Doubt: null };
        var further = answer.Lines.Skip(1).Select(line => ChoiceKey.Read(list, line.Value))
            .TakeWhile(other => !answer.HasKeyword && IsOnlyKey(key) && IsOnlyKey(other) && other.RepeatsChoice == key.RepeatsChoice)
            .ToList();
        if (further.Count > 0)
            key = ChoiceKey.FromNumbers(further.Append(key).SelectMany(other => other.Numbers));
        Use(answer.Lines.Take(further.Count + 1), QuestionParts.Key);
        var rest = answer.Lines[(further.Count + 1)..];
        Explain(rest);
        if (remark.Length > 0)
            explanation.Insert(0, remark);

        var nextLine = rest.FirstOrDefault() ?? answer.Next;
        var next = ChoiceKey.Read(list, nextLine?.Value ?? "");
        bool isWrittenAlike = next.RepeatsChoice || (next.Numbers.Length > 0 && remark.Length > 0);
        bool mayContinue = IsOnlyKey(next) || (!answer.HasKeyword && isWrittenAlike);
        if (mayContinue && next.Numbers.Except(key.Numbers).Any())
            return key with { Doubt = Doubts.MayNameMore($"{answer.FirstLine} {nextLine?.Value}") };
        bool mayBeOwnNumber = answer.Lines[0].IsHeading && ListEntry.Parse(answer.Lines[0])?.Number == Item.First.Number;
        return mayBeOwnNumber && Item.Notes.Answers.Contains(answer)
            ? key with { Doubt = Doubts.MayBeQuestionNumber(answer.Lines[0].Text) }
            : key;
    }

    [GeneratedRegex(@"[\[(【][^\[\]()【】]{2,20}[\])】]")]
    private static partial Regex Tag();

    [GeneratedRegex(@"(\A| )(?<marks>\*{1,3}|_{1,2})\z")]
    private static partial Regex OpeningMarks();

    [GeneratedRegex(@"\*\*")]
    private static partial Regex BoldMark();

    [GeneratedRegex("""
        [ ]?[\[(] (배점:?[ ]?)? (?<total>(총점?|합계|total):?[ ]?)? (?<points>[0-9]{1,3}([.,][0-9]{1,2})?) [ ]?(점|points?|pts?|marks?)
        (?<total>[ ](in[ ])?total)? [\])]
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex PointsTag();

    // "O (n)" and "X-Request-Id" are not truth values.
    [GeneratedRegex("""
        \A( (?<truth>(?i:true|false)|참|거짓) (\z|[.,:;]\s*|\s*(=>|[–—→])\s*|[ ]-[ ]|[ ]?(?=\())
          | (?<truth>[OX]) (\z|[.,:]\s+|\s*(=>|[–—→])\s*|[ ]-[ ]|[ ]?(?=\(.{0,30}[가-힣])) ) (?<remark>.*)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TruthWithRemark();

    [GeneratedRegex(@"^[ \t]*[-*+>] ", RegexOptions.Multiline)]
    private static partial Regex ListMark();

    [GeneratedRegex(@"\A\*\*[^*]+\*\*")]
    private static partial Regex BoldStart();

    [GeneratedRegex("""
        (다음|아래|위)의?[ ](그림|사진|그래프)
        | \b(following[ ](figure|image|picture|diagram) | (figure|image|picture|diagram|graph|chart)s?[ ](below|above))
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Picture();
}
