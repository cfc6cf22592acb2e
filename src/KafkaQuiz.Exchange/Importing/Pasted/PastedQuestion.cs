using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Texts;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Finds the choices, the answer and the points in the lines of one pasted question.</summary>
internal sealed partial class PastedQuestion
{
    private const int MinLinesWithChoices = 4;

    private readonly PastedItem item;
    private readonly List<string> leftOut;
    private readonly List<string> explanation;
    private readonly ChoiceList? list;
    private readonly bool hasConflict;

    /// <param name="item">Its lines.</param>
    /// <param name="listed">What the answer table says about it, if anything.</param>
    /// <param name="format">Plain text or Markdown.</param>
    public PastedQuestion(PastedItem item, AnswerTable.Entry? listed, TextFormat format)
    {
        this.item = item;
        leftOut = [.. item.LeftOut];
        explanation = [.. item.Explanation, .. listed?.Explanation ?? []];
        string body = string.Join('\n', item.Body);
        var kind = TakeKind(ref body);
        string answer = item.Answer.Count > 0 ? string.Join('\n', item.Answer) : listed?.Answer ?? "";
        if (format == TextFormat.Markdown && kind != QuestionKind.Essay)
            answer = answer.Replace("**", "", StringComparison.Ordinal);

        list = kind is QuestionKind.Essay or QuestionKind.ShortText ? null : FindChoices(body, answer);
        string ask = list?.Before ?? body;
        string passagePoints = item.Passage is { } passage ? ExamSection.Read(passage.First.Value).Points : "";
        string[] points = [item.Points, TakePoints(ref ask), listed?.Points ?? "", passagePoints, item.Section.Points];
        if (list is null)
        {
            kind ??= item.Section.Kind;
            answer = answer is ['`', .. var code, '`'] && !code.Contains('`', StringComparison.Ordinal) ? code : answer;
        }
        else
        {
            string[] given =
                [ReadChoiceAnswer(list, answer), string.Join(',', list.Marked), item.Answer.Count > 0 ? listed?.Answer ?? "" : ""];
            answer = given[0].Length > 0 ? given[0] : given[1];
            hasConflict = given.Select(text => string.Join(',', CellText.ParseLabels(text)))
                .Where(key => key.Length > 0).Distinct().Count() > 1;
        }

        Written = new(ask, list?.Choices ?? [], answer)
        {
            Format = format,
            Kind = kind,
            Explanation = string.Join('\n', explanation),
            Points = points.FirstOrDefault(text => text.Length > 0, ""),
            IsAnswerLabel = list is not null && (list.Marked.Count > 0 || !answer.Any(char.IsDigit)),
        };
    }

    public WrittenQuestion Written { get; }

    public void Build(QuestionBuilder builder, AnswerConvention convention)
    {
        Check();
        var question = Written;
        if (item.Passage is { } passage)
            question = question with { Ask = string.Join('\n', passage.Body) + "\n\n" + question.Ask };
        WrittenKeys.Build(builder, question, convention);
        if (list is { HasLetters: true })
            builder.Tree["labels"] = "letters";
        if (list?.FirstLabel == '가')
            builder.Lose("선택지 기호 가, 나, 다는 ①, ②, ③으로 표시됩니다.", "The labels 가, 나, 다 are shown as ①, ②, ③.");
        if (list is null && item.Answer.Count > 1 && builder.Tree["answers"] is not null)
            builder.Lose("정답 바로 아래의 줄도 각각 정답으로 인정합니다.", "Each line directly below the answer is accepted as an answer too.");
        if (QuestionBuilder.Shorten(string.Join(' ', leftOut)) is { Length: > 0 } text)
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
            body = body.Remove(tag.Index, tag.Length).TrimStart(' ');
            return kind;
        }

        return null;
    }

    private static string TakePoints(ref string ask)
    {
        var points = PointsTag().Match(CodeFences.Mask(ask));
        if (points.NextMatch().Success)
            return "";
        ask = ask.Remove(points.Index, points.Length);
        return points.Groups["points"].Value;
    }

    private static ChoiceList? FindCheckBoxes(string body)
    {
        var boxes = PastedLine.CheckBox().Matches(CodeFences.Mask(body));
        if (boxes.Count < 2)
            return null;
        var found = new ChoiceList(body[..boxes[0].Index], '1', [], []);
        foreach (var (index, box) in boxes.Index())
        {
            int end = index + 1 < boxes.Count ? boxes[index + 1].Index : body.Length;
            found.Choices.Add(new(index + 1, body[(box.Index + box.Length)..end].Trim()));
            if (box.Groups["tick"].Value != " ")
                found.Marked.Add(index + 1);
        }

        return found;
    }

    private ChoiceList? FindChoices(string body, string answer)
    {
        if ((FindCheckBoxes(body) ?? ChoiceList.Find(body)) is not { } found)
            return null;

        // Steps 1. 2. 3. and statements 가. 나. are choices only if the answer names one of them.
        bool namesChoice = LeadingLabels().IsMatch(ToCircled(answer)) || found.Choices.Exists(choice => choice.Text == answer);
        if (found.FirstLabel is '1' or '가' && found.Marked.Count == 0 && !namesChoice)
            return null;

        // What follows the last choice after an empty line, such as the title of the next section, is no part of it.
        var last = found.Choices[^1];
        if (NextParagraph().Match(CodeFences.Mask(last.Text)) is { Success: true } paragraph)
        {
            leftOut.Add(last.Text[paragraph.Index..]);
            found.Choices[^1] = last with { Text = last.Text[..paragraph.Index] };
        }

        // A tick beside the right choice would give the key away.
        foreach (var choice in found.Choices.FindAll(choice => Tick().IsMatch(choice.Text)))
        {
            found.Choices[choice.Number - 1] = choice with { Text = Tick().Replace(choice.Text, "") };
            found.Marked.Add(choice.Number);
        }

        return found;
    }

    private static string ToCircled(string answer) => HangulLabel().Replace(
        answer, label => ((char)('①' + ChoiceList.HangulLabels.IndexOf(label.Value[0], StringComparison.Ordinal))).ToString());

    /// <summary>The part of an answer that names choices. The rest, as in "② 리더만 쓰기를 받는다", goes to the explanation.</summary>
    private string ReadChoiceAnswer(ChoiceList choices, string text)
    {
        string[] lines = text.Split('\n');
        explanation.InsertRange(0, lines.Skip(1));
        string answer = choices.FirstLabel == '가' ? ToCircled(lines[0].Trim()) : lines[0].Trim();
        bool IsChoice(string candidate) => choices.Choices.Exists(choice => choice.Text == candidate);
        var labels = LeadingLabels().Match(answer);
        string rest = answer[labels.Length..].Trim();
        if (!labels.Success || CellText.ParseLabels(answer).Length > 0 || IsChoice(answer) || MoreLabels().IsMatch(rest))
            return answer;

        // If the rest is a choice's text, it has to agree with the label.
        if (IsChoice(rest))
            return $"{labels.Groups["labels"].Value} {rest}";
        explanation.Insert(0, rest);
        return labels.Groups["labels"].Value;
    }

    private void Check()
    {
        if (item.AnswerLines > 1)
        {
            throw new ImportException(
                "정답 줄이 여러 개입니다. 다음 문제의 번호가 빠지지 않았는지 확인하세요.",
                "There are several answer lines. Check that the next question has its number.");
        }

        if (hasConflict)
            throw new ImportException("정답이 두 곳에 서로 다르게 적혀 있습니다.", "The answer is given in two places, and they differ.");
        if (list is { IsBroken: true })
            throw new ImportException("선택지 기호가 빠졌거나 중복되었거나 순서가 맞지 않습니다.", "A choice's label is missing, repeated or out of order.");
        if (list is not null && ChoiceList.Find(list.Before)?.FirstLabel == list.FirstLabel)
        {
            throw new ImportException(
                "선택지가 두 번 나옵니다. 앞 문제의 정답 줄이나 다음 문제의 번호가 빠지지 않았는지 확인하세요.",
                "There are two lists of choices. Check for a missing answer line or question number between them.");
        }

        // A word processor may not copy its automatic numbering, which leaves the choices as bare lines.
        int bareLines = CodeFences.Mask(Written.Ask).Split('\n').Count(line => line.Any(char.IsLetterOrDigit) && !CodeLine().IsMatch(line));
        bool seemsToHaveChoices = item.HasChoices || bareLines >= MinLinesWithChoices;
        if (WrittenKeys.MayLackChoices(Written) && (seemsToHaveChoices || !char.IsDigit(Written.Answer[0])))
            throw WrittenKeys.NoChoices(Written.Answer);
    }

    [GeneratedRegex(@"[\[(【][^\[\]()【】]{2,20}[\])】]")]
    private static partial Regex Tag();

    [GeneratedRegex(@" ?[\[(](배점:? ?)?(?<points>[0-9]{1,3}([.,][0-9]{1,2})?) ?(점|points?|pts?|marks?)[\])]", RegexOptions.IgnoreCase)]
    private static partial Regex PointsTag();

    [GeneratedRegex(@"\n\n+(?=[^\s_])")]
    private static partial Regex NextParagraph();

    [GeneratedRegex(@" ?([✅✔✓]\uFE0F?|\((정답|[Cc]orrect)\))\z")]
    private static partial Regex Tick();

    [GeneratedRegex(@"(?<![가-힣])[가나다라마](?![가-힣])")]
    private static partial Regex HangulLabel();

    [GeneratedRegex("""
        \A( (?<labels>[①-⑩]([ ,]{0,2}[①-⑩])*) 번? [ ]?[.:–—-]?
          | \(? (?<labels>[A-Ja-j1-9](,[ ]?[A-Ja-j1-9])*) (번|[.):](?=\s|\z)|[ ][–—-][ ]|(?=[ ]\(|[\t\n]|\z)) )
        (\s*해설\s?:)?
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LeadingLabels();

    // "② 또는 ③" and "A) gzip, C) lz4" name more than their first label.
    [GeneratedRegex(@"([,~/과와및]|또는|\band|\bor) ?([①-⑩]|[A-J1-9]([.)번]|\z))")]
    private static partial Regex MoreLabels();

    [GeneratedRegex(@"[=;{}:]|\w\(")]
    private static partial Regex CodeLine();

    [GeneratedRegex(@"(다음|아래|위)의? (그림|사진|그래프)|\b(following (figure|image|picture|diagram)|(figure|image|picture|diagram) (below|above))")]
    private static partial Regex Picture();
}
