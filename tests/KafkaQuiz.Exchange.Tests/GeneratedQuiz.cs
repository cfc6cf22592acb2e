using System.Text;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>A question whose key the generator knows.</summary>
internal sealed record KnownQuestion(int Number, string Stem, string[] Choices, int[] Right)
{
    /// <summary>A word that is in its stem and nowhere else.</summary>
    public string Tag => $"t{Number}x";

    public string Reason => $"Because of r{Number}x.";
}

internal enum Placement
{
    Below,
    BelowHeading,
    Folded,
    FoldedOverLines,
    Sentence,
    Ticked,
    Bold,
    List,
    BoldList,
    ListOfHeadings,
    Table,
}

internal enum Remark
{
    None,
    ChoiceText,
    ChoiceTextInParentheses,
    AfterDash,
    AfterArrow,
    OnNextLine,
}

/// <summary>What editing or copying does to one question of a text.</summary>
internal enum Damage
{
    None,
    LostNumber,
    LostLabels,
    LostOneLabel,
    LostAnswer,
    LostQuestion,
    PageHeader,
}

/// <summary>Writes known questions in a layout that is drawn from styles of numbering, labels, answers, emphasis and remarks.</summary>
internal sealed class GeneratedQuiz
{
    private static readonly string[] numberings =
        ["#. ", "#) ", "문제 #. ", "Q#: ", "[#] ", "## Question #\n", "### #. ", "**#.** ", "문항 #. "];
    private static readonly string[] alphabets = ["①②③④⑤", "ABCDE", "abcde", "12345", "가나다라마"];
    private static readonly string[] labelForms = ["#.", "#)", "(#)", "- #)", "- [ ] #."];
    private static readonly string[] keywords =
        ["정답: #", "Answer: #", "**정답:** #", "**Answer: #**", "[정답] #", "> Correct answer: #", "✅ 답: #"];
    private static readonly string[] headings = ["정답", "## Answers", "## 정답 및 해설", "Answer Key", "## Answers and explanations"];
    private static readonly string[] stems = ["Which holds for #?", "# 중 옳은 것은?", "The default of # is:", "#에 대해 고르시오."];

    // Most sets can be mistaken for labels.
    private static readonly string[][] choiceSets =
    [
        ["팔로워", "리더", "옵저버", "컨트롤러"],
        ["A follower", "The leader", "An observer", "A controller"],
        ["a, b", "a, c", "b, d", "c, d"],
        ["2", "3", "4", "1"],
        ["B", "C", "A", "D"],
        ["acks=0", "acks=1", "acks=all", "poll()"],
        ["1 and 2", "1 and 3", "2 and 3", "3 only"],
    ];

    private readonly string numbering;
    private readonly string alphabet;
    private readonly string labelForm;
    private readonly string keyword;
    private readonly string heading;
    private readonly string gap;
    private readonly bool isInline;
    private readonly Placement placement;
    private readonly Remark remark;
    private readonly int damaged;

    public GeneratedQuiz(int seed, Damage damage, bool hasPlainChoices)
    {
        var random = new Random(seed);
        T Pick<T>(T[] values) => values[random.Next(values.Length)];
        (numbering, alphabet, keyword, heading) = (Pick(numberings), Pick(alphabets), Pick(keywords), Pick(headings));
        labelForm = alphabet[0] == '①' ? "#" : Pick(alphabet[0] == '가' ? labelForms[..3] : labelForms);
        (placement, remark, gap) = (Pick(Enum.GetValues<Placement>()), Pick(Enum.GetValues<Remark>()), Pick(["", "\n"]));

        // Within a line, nothing shows that two choices have run together.
        isInline = alphabet[0] == '①' && random.Next(2) == 0 && damage != Damage.LostOneLabel;
        Damage = damage;
        int count = random.Next(2, 8);
        damaged = random.Next(1, count + 1);
        foreach (int number in Enumerable.Range(1, count))
        {
            int first = random.Next(4);
            int[] right = first < 2 && random.Next(4) == 0 ? [first, first + 2] : [first];
            string stem = Pick(stems).Replace("#", $"t{number}x", StringComparison.Ordinal) + (right.Length > 1 ? " (Select two)" : "");
            Questions.Add(new(number, stem, Pick(hasPlainChoices ? choiceSets[..2] : choiceSets), right));
        }

        Questions.RemoveAll(question => Has(question, Damage.LostQuestion));
        Text = Write();
    }

    public List<KnownQuestion> Questions { get; } = [];

    public Damage Damage { get; }

    public string Text { get; }

    /// <summary>Bold alone marks no key for sure, and a list that looks like the questions' numbers may be questions.</summary>
    public bool IsUnambiguous => placement != Placement.Bold && !(alphabet[0] == '1' && numbering[..2] == labelForm);

    public override string ToString() => Text;

    private static string Fill(string form, object value) =>
        form.Remove(form.LastIndexOf('#'), 1).Insert(form.LastIndexOf('#'), $"{value}");

    private bool Has(KnownQuestion question, Damage damage) => Damage == damage && question.Number == damaged;

    private string Write()
    {
        var text = new StringBuilder();
        foreach (var question in Questions)
        {
            text.Append(Has(question, Damage.LostNumber) ? "" : Fill(numbering, question.Number)).Append(question.Stem + "\n" + gap);
            text.AppendJoin(isInline ? " " : "\n", question.Choices.Select((_, index) => WriteChoice(question, index))).Append("\n" + gap);
            text.Append(Has(question, Damage.PageHeader) ? "Midterm, page 2\n" : "");
            text.Append(Has(question, Damage.LostAnswer) ? "" : WriteAnswerBelow(question)).Append(gap);
        }

        if (placement >= Placement.List)
            text.Append("\n" + heading + "\n" + gap + (placement == Placement.Table ? "| 번호 | 정답 |\n|---|---|\n" : ""));
        return text.AppendJoin("", Questions.Where(question => !Has(question, Damage.LostAnswer)).Select(WriteListEntry)).ToString();
    }

    private string WriteChoice(KnownQuestion question, int index)
    {
        string text = question.Choices[index];
        if (question.Right.Contains(index) && !Has(question, Damage.LostAnswer))
            text = placement switch { Placement.Ticked => text + " ✅", Placement.Bold => $"**{text}**", _ => text };
        bool hasNoLabel = Has(question, Damage.LostLabels) || (Has(question, Damage.LostOneLabel) && index == damaged % 4);
        return hasNoLabel ? text : $"{Fill(labelForm, alphabet[index])} {text}";
    }

    private string WriteKey(KnownQuestion question)
    {
        string closer = alphabet[0] == '①' ? "" : ")";
        string Join(Func<int, string> write) => string.Join(", ", question.Right.Select(write));
        string labels = Join(index => $"{alphabet[index]}");
        return remark switch
        {
            Remark.ChoiceText => Join(index => $"{alphabet[index]}{closer} {question.Choices[index]}"),
            Remark.ChoiceTextInParentheses => Join(index => $"{alphabet[index]} ({question.Choices[index]})"),
            Remark.AfterDash => $"{labels} - {question.Reason}",
            Remark.AfterArrow => $"{labels} => {question.Reason}",
            _ => labels,
        };
    }

    private string WriteReason(KnownQuestion question) => remark == Remark.OnNextLine ? $"해설: {question.Reason}\n" : "";

    private string WriteAnswerBelow(KnownQuestion question)
    {
        string key = WriteKey(question);
        string reason = WriteReason(question);
        return placement switch
        {
            Placement.Below => $"{Fill(keyword, key)}\n{reason}",
            Placement.BelowHeading => $"#### Answer\n{gap}{key}\n{reason}",
            Placement.Folded => $"<details><summary>정답 보기</summary>\n\n{Fill(keyword, key)}\n{gap}{reason}</details>\n",
            Placement.FoldedOverLines => $"<details>\n<summary>\n<b>Show answer</b>\n</summary>\n{key}\n{reason}</details>\n",
            Placement.Sentence => $"The correct answer is **{key}**\n{reason}",
            _ => "",
        };
    }

    private string WriteListEntry(KnownQuestion question)
    {
        string key = WriteKey(question);
        string reason = WriteReason(question) + gap;
        return placement switch
        {
            Placement.List => $"{question.Number}. {key}\n{reason}",
            Placement.BoldList => $"**{question.Number}. {key}**\n{reason}",
            Placement.ListOfHeadings => $"### Question {question.Number}\n{gap}{Fill(keyword, key)}\n{reason}",
            Placement.Table => $"| {question.Number} | {key} |\n",
            _ => "",
        };
    }
}
