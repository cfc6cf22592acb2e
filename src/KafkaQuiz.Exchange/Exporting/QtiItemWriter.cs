using System.Xml.Linq;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using static KafkaQuiz.Exchange.Exporting.ExportContext;

namespace KafkaQuiz.Exchange.Exporting;

/// <summary>Writes one variant as a QTI 1.2 item, in the forms that Canvas exports.</summary>
internal sealed class QtiItemWriter(QuestionVariant variant, ExportContext context)
{
    private const string Response = "response1";
    private const int FirstIdent = 1001;
    private readonly Dictionary<string, string> idents = new(StringComparer.Ordinal);
    private readonly List<XElement> responses = [];
    private readonly List<XElement> feedbackRules = [];
    private readonly List<XElement> scoreRules = [];
    private readonly List<XElement> feedback = [];

    public XElement Write()
    {
        string html = context.Ask(variant, "$IMS-CC-FILEBASE$/" + QtiWriter.ImageFolder);
        if (variant is ClozeVariant cloze)
            html += context.Cloze(cloze, blank => $"[{BlankName(blank)}]");
        AddFeedback("general_fb", new XElement("other"), context.Explanation(variant));
        string type = WriteKey();
        XAttribute[] score = [new("maxvalue", 100), new("minvalue", 0), new("varname", "SCORE"), new("vartype", "Decimal")];
        return new XElement(
            "item",
            new XAttribute("ident", $"g{variant.ContentHash[..24]}v{variant.Seed}"),
            new XAttribute("title", context.Title),
            new XElement("itemmetadata", new XElement("qtimetadata", Field("question_type", type), Field("points_possible", Number(variant.Points)))),
            new XElement("presentation", Material(html, isHtml: true), responses),
            new XElement("resprocessing", new XElement("outcomes", new XElement("decvar", score)), feedbackRules, scoreRules),
            feedback);
    }

    private static string BlankName(VariantBlank blank) => "blank_" + blank.Name.Replace('-', '_');

    private static XElement Field(string label, string entry) =>
        new("qtimetadatafield", new XElement("fieldlabel", label), new XElement("fieldentry", entry));

    private static XElement Material(string text, bool isHtml) =>
        new("material", new XElement("mattext", new XAttribute("texttype", isHtml ? "text/html" : "text/plain"), text));

    private XElement Label(string key, string text, bool isHtml) =>
        new("response_label", new XAttribute("ident", Ident(key)), Material(text, isHtml));

    private static XElement Test(string value, string response = Response, string test = "varequal") =>
        new(test, new XAttribute("respident", response), value);

    private XElement IsChosen(string key, string response = Response) => Test(Ident(key), response);

    // Canvas takes the first digits of an ident as the id of an answer, so the keys r47g and gq47 would be the same answer.
    private string Ident(string key)
    {
        idents.TryAdd(key, Number(FirstIdent + idents.Count));
        return idents[key];
    }

    /// <returns>The type of question, as Canvas calls it.</returns>
    private string WriteKey() => variant switch
    {
        SingleChoiceVariant single => WriteSingleChoice(single),
        MultipleChoiceVariant multiple => WriteMultipleChoice(multiple),
        TrueFalseVariant truth => WriteTrueFalse(truth),
        NumericVariant numeric => WriteNumeric(numeric),
        ShortTextVariant text => WriteShortText(text),
        EssayVariant essay => WriteEssay(essay),
        MatchingVariant matching => WriteMatching(matching),
        OrderingVariant ordering => WriteOrdering(ordering),
        ClozeVariant cloze => WriteCloze(cloze),
        CommandVariant or ConfigVariant or AssignmentVariant => throw new InvalidOperationException($"QTI has no form for {variant.Kind}."),
    };

    private string WriteSingleChoice(SingleChoiceVariant single)
    {
        AddChoices(single.Choices, "Single");
        AddScore(IsChosen(single.Choices.Single(choice => choice.Correct).Key));
        return "multiple_choice_question";
    }

    private string WriteMultipleChoice(MultipleChoiceVariant multiple)
    {
        if (multiple.Scoring != MultipleChoiceScoring.AllOrNothing)
            context.LoseScoring("파일에는 모두 맞혀야 점수를 받는 것으로 기록됩니다.", "The question is exported as all-or-nothing.");
        context.Lose("Canvas는 복수 정답 문제에 자체 부분 점수 규칙을 적용할 수 있습니다.", "Canvas may apply its own partial credit to multiple answers.");
        AddChoices(multiple.Choices, "Multiple");
        var tests = multiple.Choices.Select(choice => choice.Correct ? IsChosen(choice.Key) : new("not", IsChosen(choice.Key)));
        AddScore(new XElement("and", tests));
        return "multiple_answers_question";
    }

    private string WriteTrueFalse(TrueFalseVariant truth)
    {
        AddResponse(Response, "Single", null, [Label("true", "True", false), Label("false", "False", false)]);
        AddFeedback(Ident("true") + "_fb", IsChosen("true"), context.Html(truth.WhyTrue));
        AddFeedback(Ident("false") + "_fb", IsChosen("false"), context.Html(truth.WhyFalse));
        AddScore(IsChosen(truth.Answer ? "true" : "false"));
        return "true_false_question";
    }

    private string WriteShortText(ShortTextVariant text)
    {
        AddTypedResponse("String");
        NameTextLosses(text.Matches);
        NameMistakeLosses([.. text.Mistakes.Select(mistake => mistake.Credit)]);
        AddScore(context.AcceptedTexts(text.Matches, "text").Select(answer => Test(answer)));
        return "short_answer_question";
    }

    private string WriteEssay(EssayVariant essay)
    {
        AddTypedResponse("String");
        if (essay.Rubric.Count > 0 || essay.Notes is not null)
            context.Lose("채점 기준과 채점자용 메모는 내보내지 않습니다.", "The rubric and the notes for markers are left out.");
        return "essay_question";
    }

    private string WriteOrdering(OrderingVariant ordering)
    {
        if (ordering.Scoring != OrderingScoring.Exact)
            context.LoseScoring("순서가 모두 맞아야 점수를 줍니다.", "Points are awarded only if the whole order is correct.");
        context.Lose("Canvas의 Classic Quizzes에는 순서 배열 유형이 없습니다.", "Canvas's Classic Quizzes have no ordering questions.");
        AddResponse(Response, "Ordered", null, ordering.Items.Select(item => Label(item.Key, context.Html(item.Text), true)));
        AddScore(ordering.InOrder.Select(item => IsChosen(item.Key)));
        return "ordering_question";
    }

    private string WriteNumeric(NumericVariant question)
    {
        AddTypedResponse("Decimal");
        decimal margin = Margin(question.Tolerance, question.Answer);
        var range = new XElement("and", Test(Number(question.Answer - margin), test: "vargte"), Test(Number(question.Answer + margin), test: "varlte"));
        AddScore(new XElement("or", Test(Number(question.Answer)), range));
        NameMistakeLosses([.. question.Mistakes.Select(mistake => mistake.Credit)]);
        if (question.Unit is { } unit)
            context.LoseGrading($"단위({unit}) 없이 숫자만 입력해야 합니다.", $"The number must be typed without its unit ({unit}).");
        return "numerical_question";
    }

    private string WriteMatching(MatchingVariant question)
    {
        if (question.Scoring != MatchingScoring.PerPair)
            context.LoseScoring("짝마다 점수를 줍니다.", "Each pair is scored separately.");
        foreach (var left in question.Lefts)
        {
            var labels = question.Rights.Select(right => Label(right.Key, context.MenuText(right.Text), false));
            AddResponse("response_" + Ident(left.Key), "Single", Material(context.Html(left.Text), true), labels);
            AddScore(IsChosen(left.RightKey, "response_" + Ident(left.Key)), question.Lefts.Count);
        }
        return "matching_question";
    }

    private string WriteCloze(ClozeVariant question)
    {
        bool hasOnlyMenus = question.Blanks.All(blank => blank is MenuBlank);
        if (question.Scoring != ClozeScoring.PerBlank && question.Blanks.Count > 1)
            context.LoseScoring("빈칸마다 점수를 줍니다.", "Each blank is scored separately.");
        foreach (var blank in question.Blanks)
        {
            string name = BlankName(blank);
            List<(string Key, string Text)> options = hasOnlyMenus
                ? [.. ((MenuBlank)blank).Options.Select(option => (option.Key, context.MenuText(option.Text)))]
                : [.. TypedAnswers(blank).Select((answer, index) => ($"{name}_{index}", answer))];
            AddResponse("response_" + name, "Single", Material(name, false), options.Select(option => Label(option.Key, option.Text, false)));
            AddScore(IsChosen(hasOnlyMenus ? blank.RightValue : options[0].Key, "response_" + name), question.Blanks.Count);
        }

        return hasOnlyMenus ? "multiple_dropdowns_question" : "fill_in_multiple_blanks_question";
    }

    private IReadOnlyList<string> TypedAnswers(VariantBlank blank)
    {
        if (blank is TextBlank text)
        {
            NameTextLosses(text.Matches);
            return context.AcceptedTexts(text.Matches, blank.Field);
        }

        context.LoseGrading("선택형 빈칸과 숫자 빈칸은 글자 그대로 비교하는 입력 칸이 됩니다.",
            "Drop-downs and numeric blanks become fields that are compared as text.");
        return [blank is MenuBlank menu ? context.MenuText(menu.Options.Single(option => option.Correct).Text) : blank.RightValue];
    }

    private void NameTextLosses(TextMatch match)
    {
        if (match.Pattern is not null)
            context.LosePattern();
        if (match.CaseMatters)
            context.LoseGrading("대소문자를 구분하지 않습니다.", "Answers are not case-sensitive.");
    }

    private void NameMistakeLosses(IReadOnlyList<decimal> credits)
    {
        if (credits.Any(credit => credit > 0))
            context.LoseGrading("예상 오답의 부분 점수와 피드백은 내보내지 않습니다.", "The credit and feedback for recognised mistakes are left out.");
        else if (credits.Count > 0)
            context.Lose("예상 오답의 피드백은 내보내지 않습니다.", "The feedback for recognised mistakes is left out.");
    }

    private void AddChoices(IReadOnlyList<VariantChoice> choices, string cardinality)
    {
        AddResponse(Response, cardinality, null, choices.Select(choice => Label(choice.Key, context.Html(choice.Text), true)));
        if (context.Question is SingleChoiceQuestion { Shuffle: true } or MultipleChoiceQuestion { Shuffle: true })
            responses[^1].Element("render_choice")!.SetAttributeValue("shuffle", "Yes");
        foreach (var choice in choices)
            AddFeedback(Ident(choice.Key) + "_fb", IsChosen(choice.Key), context.Html(choice.Why));
    }

    private void AddResponse(string ident, string cardinality, XElement? prompt, IEnumerable<XElement> labels)
    {
        XAttribute[] attributes = [new("ident", ident), new("rcardinality", cardinality)];
        responses.Add(new XElement("response_lid", attributes, prompt, new XElement("render_choice", labels)));
    }

    private void AddTypedResponse(string type)
    {
        var field = new XElement("render_fib", new XAttribute("fibtype", type), new XElement("response_label", new XAttribute("ident", "answer1")));
        responses.Add(new XElement("response_str", new XAttribute("ident", Response), new XAttribute("rcardinality", "Single"), field));
    }

    /// <summary>Adds a rule that gives all points, or the share of one of <paramref name="parts"/> parts.</summary>
    private void AddScore(object tests, int? parts = null)
    {
        // Canvas finds the right option of a drop-down only in a rule that adds, even if there is just one part.
        XAttribute[] action = [new("action", parts is null ? "Set" : "Add"), new("varname", "SCORE")];
        scoreRules.Add(new XElement(
            "respcondition",
            new XAttribute("continue", parts is null ? "No" : "Yes"),
            new XElement("conditionvar", tests),
            new XElement("setvar", action, Number(decimal.Round(100m / (parts ?? 1), 2)))));
    }

    private void AddFeedback(string ident, XElement test, string html)
    {
        if (html.Length == 0)
            return;
        var link = new XElement("displayfeedback", new XAttribute("feedbacktype", "Response"), new XAttribute("linkrefid", ident));
        feedbackRules.Add(new XElement("respcondition", new XAttribute("continue", "Yes"), new XElement("conditionvar", test), link));
        feedback.Add(new XElement("itemfeedback", new XAttribute("ident", ident), new XElement("flow_mat", Material(html, isHtml: true))));
    }
}
