using System.Text.RegularExpressions;
using System.Xml.Linq;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Qti;

/// <summary>Reads one QTI 1.2 item. Canvas names its kind; for other producers the kind follows from the response.</summary>
internal sealed partial class QtiItemReader(XElement item, QuestionBuilder builder)
{
    private readonly QtiRules rules = new(item);
    private readonly List<XElement> responses = [.. item.Child("presentation")?.Descendants().Where(IsResponse) ?? []];

    public static string Metadata(XElement item, string label) =>
        item.Below("qtimetadatafield").FirstOrDefault(field => field.ChildText("fieldlabel") == label).ChildText("fieldentry");

    public void Build()
    {
        var parts = item.Child("presentation")?.Descendants()
            .Where(element => QtiRules.IsMaterial(element) && !element.Ancestors().Any(IsResponse));
        var text = QtiRules.Join([.. parts ?? []]);
        string title = item.AttributeText("title");
        builder.Title = title is "" or "Question" or "문제" ? text.ToPlain() : title;
        string type = builder.SourceKind = FindType();
        if (responses.Count == 0 && type is not ("file_upload_question" or "essay_question" or "cc.essay.v0p1"))
            throw ImportException.Description();

        if (type is "fill_in_multiple_blanks_question" or "multiple_dropdowns_question")
        {
            BuildBlanks(text, hasMenus: type == "multiple_dropdowns_question");
        }
        else
        {
            BuildKey(type);
            builder.Ask(text);
        }

        builder.Points(FindPoints());
        builder.Explain(rules.Feedback("general_fb"));
        if (!rules.Feedback("correct_fb").IsEmpty || !rules.Feedback("general_incorrect_fb").IsEmpty)
            builder.Lose("정답·오답 공통 피드백은 가져오지 않습니다.", "The general feedback for correct and incorrect answers is left out.");
        else if (rules.HasUnreadFeedback)
            builder.Lose("일부 피드백이나 힌트, 모범 답안은 가져오지 않습니다.", "Some feedback, a hint or a sample solution is left out.");
        if (item.Descendants().Any(element => element.Name.LocalName is "mataudio" or "matvideo" or "matapplet" or "matapplication"))
            builder.Lose("오디오와 동영상은 가져오지 않습니다.", "Audio and video are left out.");
        if (item.Below("varsubstring").Any())
            builder.Lose("답의 일부만 일치해도 인정하는 규칙은 가져오지 않습니다.", "Rules that match a part of the answer are left out.");
        if (HasLanguageVariants())
            builder.LoseLanguages();
        if (rules.HasPenalty)
            builder.LosePartialCredit();
    }

    private static bool IsResponse(XElement element) => element.Name.LocalName is "response_lid" or "response_str" or "response_num";

    private bool HasLanguageVariants() =>
        item.Descendants().Select(element => element.Attribute(XNamespace.Xml + "lang")?.Value).OfType<string>().Distinct().Count() > 1
        || item.Below("altmaterial").Any(alternative => alternative.Attribute(XNamespace.Xml + "lang") is not null);

    // In a Canvas question group, the group's points replace those of its questions.
    private string FindPoints()
    {
        var group = item.Parent?.Elements().TakeWhile(element => element.Name.LocalName is not ("item" or "section"));
        string?[] points =
        [
            group?.SelectMany(element => element.Below("points_per_item")).FirstOrDefault()?.Value.Trim(),
            Metadata(item, "points_possible"),
            Metadata(item, "cc_weighting"),
            Metadata(item, "qmd_weighting"),
        ];
        return points.FirstOrDefault(value => !string.IsNullOrEmpty(value)) ?? "";
    }

    private string FindType()
    {
        if (Metadata(item, "question_type") is { Length: > 0 } type)
            return type;
        if (Metadata(item, "cc_profile") is { Length: > 0 } profile)
            return profile;
        if (responses is not [var response])
            return responses.Count == 0 ? "text_only_question" : "several responses";
        if (response.Name.LocalName != "response_lid")
            return response.Name.LocalName == "response_num" ? "numerical_question" : "short_answer_question";
        return response.AttributeText("rcardinality") switch
        {
            "Ordered" => "ordering_question",
            "Multiple" => "multiple_answers_question",
            _ => "multiple_choice_question",
        };
    }

    private void BuildKey(string type)
    {
        switch (type)
        {
            case "multiple_choice_question" or "cc.multiple_choice.v0p1":
                builder.SingleChoice(Options(responses[0]));
                KeepOrder();
                break;
            case "true_false_question" or "cc.true_false.v0p1":
                BuildTrueFalse(Options(responses[0]));
                break;
            case "multiple_answers_question" or "cc.multiple_response.v0p1":
                BuildMultipleAnswers();
                break;
            case "short_answer_question" or "cc.fib.v0p1":
                string ident = responses[0].AttributeText("ident");
                var typed = rules.TypedValues()
                    .Select(value => new WeightedAnswer(SourceText.Plain(value), rules.Percent(ident, value), rules.Feedback(ident, value)));
                builder.ShortText([.. typed], item.Below("varequal").Any(test => test.AttributeText("case") == "Yes"), wildcards: false);
                break;
            case "essay_question" or "cc.essay.v0p1":
                builder.Essay();
                break;
            case "numerical_question":
                builder.Numeric([.. rules.Scoring.Select(Number)]);
                break;
            case "calculated_question":
                BuildCalculated(item.Below("calculated").FirstOrDefault());
                break;
            case "matching_question":
                BuildMatching();
                break;
            case "ordering_question":
                BuildOrdering();
                break;
            default:
                throw ImportException.UnknownKind(type);
        }
    }

    private List<WeightedAnswer> Options(XElement response)
    {
        string ident = response.AttributeText("ident");
        return
        [
            .. from label in response.Below("response_label")
               let value = label.AttributeText("ident")
               select new WeightedAnswer(QtiRules.Material(label), rules.Percent(ident, value), rules.Feedback(ident, value)),
        ];
    }

    // Choices such as "all of the above" depend on their order, and QTI shuffles only where it says so.
    private void KeepOrder()
    {
        if (responses[0].Child("render_choice").AttributeText("shuffle") != "Yes")
            builder.Tree["shuffle"] = false;
        else if (responses[0].Below("response_label").Any(label => label.AttributeText("rshuffle") == "No"))
            builder.Lose("일부 선택지의 위치만 고정할 수는 없습니다.", "A single choice cannot keep its position while the others are shuffled.");
    }

    private void BuildTrueFalse(List<WeightedAnswer> options)
    {
        var ifTrue = options.Find(option => option.Text.ToPlain().ToUpperInvariant() is "TRUE" or "참");
        var ifFalse = options.Find(option => option.Text.ToPlain().ToUpperInvariant() is "FALSE" or "거짓");
        if (ifTrue is null || ifFalse is null || ifTrue.IsRight == ifFalse.IsRight)
            builder.SingleChoice(options);
        else
            builder.TrueFalse(ifTrue.IsRight, ifTrue.Feedback, ifFalse.Feedback);
    }

    private void BuildMultipleAnswers()
    {
        if (rules.Scoring.Count > 1 && rules.Scoring.Any(condition => QtiRules.Required(condition).Count() > 1))
            throw new ImportException("점수를 받는 선택지 조합이 여러 개입니다.", "Several combinations of choices earn points.");
        builder.MultipleChoice(Options(responses[0]), allOrNothing: rules.Scoring.Count == 1);
        KeepOrder();
        if (rules.Scoring is [var rule] && QtiRules.Required(rule).Count() > 1 && Metadata(item, "question_type").Length > 0)
        {
            builder.Lose(
                "파일에 적힌 대로 모두 맞혀야 점수를 줍니다. Canvas에서는 부분 점수를 받았을 수 있습니다.",
                "It is graded all-or-nothing, as the file says. Canvas may have given partial credit.");
        }
    }

    private WeightedNumber Number(XElement condition)
    {
        decimal? Bound(string test) =>
            QtiRules.Required(condition, test).FirstOrDefault() is { } element ? QuestionBuilder.ParseNumber(element.Value) : null;
        decimal low = Bound("vargte") ?? Bound("vargt") ?? Bound("varequal") ?? throw ImportException.NoKey();
        decimal high = Bound("varlte") ?? Bound("varlt") ?? Bound("varequal") ?? throw ImportException.NoKey();
        var exactValues = QtiRules.Required(condition).Select(test => QuestionBuilder.ParseNumber(test.Value));
        bool hasSeveralRanges = QtiRules.Required(condition, "vargte").Concat(QtiRules.Required(condition, "vargt")).Count() > 1;
        if (hasSeveralRanges || exactValues.Any(value => value < Math.Min(low, high) || value > Math.Max(low, high)))
            throw new ImportException("숫자 문제의 정답은 하나여야 하는데 여러 개입니다.", "A numeric question has one answer, but this has several.");
        if (Bound("vargt") is not null || Bound("varlt") is not null)
            builder.Lose("허용 범위의 양 끝 값도 정답으로 처리합니다.", "Both ends of the accepted range count as correct.");
        return new((low + high) / 2, Math.Abs(high - low) / 2, rules.Percent(condition), rules.Feedback(condition));
    }

    private void BuildCalculated(XElement? calculated)
    {
        var formulas = new Formulas(builder);
        foreach (var variable in calculated.Child("vars").Children("var"))
            formulas.AddVariable(variable.AttributeText("name"), variable.ChildText("min"), variable.ChildText("max"), variable.AttributeText("scale"));
        if (calculated.Below("formula").ToList() is not [var formula])
            throw new ImportException("수식이 정확히 하나인 계산 문제만 가져올 수 있습니다.", "Only a calculated question with exactly one formula can be imported.");

        builder.Prepare = text => Placeholder().Replace(text, match => formulas.Mark(match.Groups[1].Value) ?? match.Value);
        string places = formula.Parent.AttributeText("decimal_places") is { Length: > 0 } written ? written : "0";
        builder.Tree["kind"] = "numeric";
        builder.Tree["answer"] = $"round({formulas.ToExpression(formula.Value)}, {places})";
        string tolerance = calculated.ChildText("answer_tolerance");
        if (tolerance.EndsWith('%'))
            builder.Tree["tolerance"] = tolerance;
        else if (tolerance.Length > 0)
            builder.Tree["tolerance"] = QuestionBuilder.ParseNumber(tolerance);
        builder.Lose("저장된 값 목록 대신 변수의 범위에서 값을 새로 뽑습니다.", "Values are drawn from the variables' ranges, not from the stored data sets.");
    }

    private void BuildMatching()
    {
        var sides = new List<(SourceText Left, SourceText Right, SourceText Feedback)>();
        foreach (var response in responses)
        {
            var left = QtiRules.Material(response.Child("material"));
            if (left.IsEmpty)
            {
                builder.Lose("왼쪽 내용이 없는 짝은 제외했습니다.", "Pairs without a left side are left out.");
                continue;
            }

            var right = Options(response).Where(option => option.Percent > 0).ToList() is [var only] ? only : throw ImportException.NoKey();
            sides.Add((left, right.Text, right.Feedback));
        }

        var used = sides.Select(side => side.Right.ToPlain()).ToHashSet(StringComparer.Ordinal);
        foreach (var option in Options(responses[0]).Where(option => used.Add(option.Text.ToPlain())))
            sides.Add((default, option.Text, default));
        builder.Matching(sides);
        ReadPartScoring();
    }

    private void BuildOrdering()
    {
        var labels = responses[0].Below("response_label").ToList();
        var key = rules.Scoring.MaxBy(QtiRules.Score) ?? throw ImportException.NoKey();
        var ordered = QtiRules.Required(key)
            .Select(test => labels.Find(label => label.AttributeText("ident") == test.Value.Trim()) ?? throw ImportException.NoKey()).ToList();
        if (ordered.Count != labels.Count)
            throw ImportException.NoKey();
        builder.Ordering(ordered.Select(label => new WeightedAnswer(QtiRules.Material(label), 0)));
        builder.Explain(rules.Feedback(key));
        if (rules.Scoring.Count > 1)
            builder.LosePartialCredit();
    }

    private void BuildBlanks(SourceText text, bool hasMenus)
    {
        var open = responses.ToList();
        string marked = Placeholder().Replace(text.Text, match =>
        {
            if (open.Find(response => response.AttributeText("ident") == "response_" + match.Groups[1].Value) is not { } found)
                return match.Value;
            open.Remove(found);
            return Blank(found, hasMenus);
        });
        if (open.Count > 0)
        {
            string ident = open[0].AttributeText("ident");
            throw new ImportException($"문제 내용에 빈칸이 없습니다: {ident}", $"The text has no blank for {ident}.");
        }

        builder.Cloze(text with { Text = marked });
        ReadPartScoring();
    }

    private string Blank(XElement response, bool hasMenus)
    {
        var labels = response.Below("response_label").ToList();
        var options = Options(response);
        if (hasMenus && response.Child("render_choice").AttributeText("shuffle") != "Yes")
            builder.LoseOptionOrder();
        if (hasMenus || labels.Any(label => label.AttributeText("answer_type") is "dropdown" or "wordbank"))
            return builder.MenuBlank([.. options.Select(option => option with { Percent = option.Percent > 0 ? 100 : 0 })]);

        string algorithm = labels.FirstOrDefault().AttributeText("scoring_algorithm");
        if (algorithm is not ("" or "TextEquivalence" or "TextInChoices" or "Equivalence"))
        {
            throw new ImportException(
                $"빈칸의 채점 방식({algorithm})을 지원하지 않아 정답이 달라집니다.", $"A blank is graded by {algorithm}, which is not supported; its key would change.");
        }

        // Canvas lists every accepted text of a blank, but scores only the first in the file.
        return builder.TextBlank([.. options.Select(option => option with { Percent = 100 })], caseMatters: false, wildcards: false);
    }

    private void ReadPartScoring()
    {
        if (rules.Scoring is [var only] && QtiRules.Required(only).Select(test => test.AttributeText("respident")).Distinct().Count() > 1)
            builder.Tree["scoring"] = "all-or-nothing";
        else if (rules.Scoring.Any(condition => rules.Percent(condition) < 99))
            builder.Lose("부분별 배점 대신 모든 부분에 같은 점수를 줍니다.", "All parts are weighted equally; individual weights are ignored.");
    }

    [GeneratedRegex(@"\[([^\[\]]{1,100})\]")]
    private static partial Regex Placeholder();
}
