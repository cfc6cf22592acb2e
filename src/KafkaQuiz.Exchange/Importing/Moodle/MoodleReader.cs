using System.Buffers.Text;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Moodle;

/// <summary>Reads one question of a Moodle XML file.</summary>
internal sealed partial class MoodleReader(XElement question, QuestionBuilder builder)
{
    private readonly Formulas formulas = new(builder);

    public static IEnumerable<SourceItem> Read(XElement quiz) => quiz.Children("question")
        .Where(question => question.AttributeText("type") != "category")
        .Select(question => new SourceItem(SourceItem.AtLine(question.Line()), builder => new MoodleReader(question, builder).Build()));

    private static SourceText Text(XElement? element) =>
        SourceText.FromMoodle(element.Child("text")?.Value ?? "", element.AttributeText("format"));

    private static decimal Percent(XElement answer) =>
        answer.AttributeText("fraction") is { Length: > 0 } fraction ? QuestionBuilder.ParseNumber(fraction) : 0;

    private static WeightedAnswer Choice(XElement answer) => new(Text(answer), Percent(answer), Text(answer.Child("feedback")));

    private static WeightedAnswer Typed(XElement answer) => Choice(answer) with { Text = SourceText.Plain(answer.ChildText("text")) };

    private void Build()
    {
        string type = builder.SourceKind = question.AttributeText("type");
        builder.Title = question.Child("name").ChildText("text");
        builder.FindFile = FindFile;
        if (type.StartsWith("calculated", StringComparison.Ordinal))
            ReadVariables();

        var text = Text(question.Child("questiontext"));
        if (type is "cloze" or "multianswer")
            MoodleCloze.Build(builder, text);
        else if (type is "gapselect" or "ddwtos")
            BuildGaps(text, type == "ddwtos" ? "dragbox" : "selectoption");
        else
            BuildKey(type, text);

        builder.Points(question.ChildText("defaultgrade"));
        builder.Explain(Text(question.Child("generalfeedback")));
        if (question.ChildText("image") is { Length: > 0 } oldImage)
        {
            builder.LoseImage(oldImage);
            builder.IsIncomplete = true;
        }

        if (question.Children("hint").Any(hint => !Text(hint).IsEmpty))
            builder.Lose("힌트는 가져오지 않습니다.", "Hints are left out.");
        if (question.Elements().Any(child => child.Name.LocalName.EndsWith("correctfeedback", StringComparison.Ordinal) && !Text(child).IsEmpty))
            builder.Lose("정답·부분 정답·오답 공통 피드백은 가져오지 않습니다.",
                "The combined feedback for correct, partially correct and incorrect answers is left out.");
    }

    private void BuildKey(string type, SourceText text)
    {
        var answers = question.Children("answer").ToList();
        switch (type)
        {
            case "multichoice" or "calculatedmulti" or "multichoiceset":
                BuildChoices([.. answers.Select(Choice)], type);
                break;
            case "truefalse":
                BuildTrueFalse([.. answers.Select(Typed)]);
                break;
            case "shortanswer":
                builder.ShortText([.. answers.Select(Typed)], IsOn("usecase", otherwise: false), wildcards: true);
                break;
            case "numerical" or "calculated" or "calculatedsimple":
                BuildNumeric(answers, isFormula: type != "numerical");
                break;
            case "matching" or "match" or "ddmatch":
                builder.Matching(question.Children("subquestion")
                    .Select(pair => (Text(pair), Text(pair.Child("answer")), default(SourceText))));
                if (!IsOn("shuffleanswers", otherwise: true))
                    builder.Tree["shuffle"] = false;
                break;
            case "ordering":
                builder.Ordering(answers.Select(Choice));
                builder.MoodleOrderingOptions(question.ChildText("gradingtype"), question.ChildText("selecttype"));
                break;
            case "essay":
                BuildEssay();
                break;
            case "description":
                throw ImportException.Description();
            default:
                throw ImportException.UnknownKind(type);
        }

        builder.Ask(text);
    }

    private void BuildEssay()
    {
        if (question.ChildText("responseformat") == "noinline")
            throw new ImportException("파일 첨부로만 답하는 문제입니다.", "It can only be answered with an attached file.");
        builder.Essay(Text(question.Child("graderinfo")));
        if (int.TryParse(question.ChildText("responsefieldlines"), CultureInfo.InvariantCulture, out int lines))
            builder.Tree["lines"] = Math.Clamp(lines, EssayQuestion.MinLines, EssayQuestion.MaxLines);
        if (IsSet("attachments"))
            builder.Lose("답안에 파일을 첨부할 수 없습니다.", "Learners cannot attach files.");
        if (IsSet("minwordlimit") || IsSet("maxwordlimit"))
            builder.Lose("단어 수 제한은 가져오지 않습니다.", "The word limit is left out.");
        if (!Text(question.Child("responsetemplate")).IsEmpty)
            builder.Lose("답안 서식은 가져오지 않습니다.", "The response template is left out.");

        bool IsSet(string name) => question.ChildText(name) is not ("" or "0");
    }

    private void BuildChoices(List<WeightedAnswer> choices, string type)
    {
        if (type != "multichoiceset" && IsOn("single", otherwise: true))
            builder.SingleChoice(choices);
        else
            builder.MultipleChoice(choices, allOrNothing: type == "multichoiceset");
        if (!IsOn("shuffleanswers", otherwise: true))
            builder.Tree["shuffle"] = false;
    }

    private void BuildTrueFalse(List<WeightedAnswer> answers)
    {
        var ifTrue = answers.Find(answer => answer.Text.Text.Equals("true", StringComparison.OrdinalIgnoreCase));
        var ifFalse = answers.Find(answer => answer.Text.Text.Equals("false", StringComparison.OrdinalIgnoreCase));
        if (ifTrue is null || ifFalse is null || ifTrue.IsRight == ifFalse.IsRight)
            builder.SingleChoice(answers);
        else
            builder.TrueFalse(ifTrue.IsRight, ifTrue.Feedback, ifFalse.Feedback);
    }

    private void BuildNumeric(List<XElement> answers, bool isFormula)
    {
        if (answers.RemoveAll(answer => answer.ChildText("text") == "*") > 0)
            builder.Lose("그 밖의 모든 답(*)에 대한 점수와 피드백은 가져오지 않습니다.", "The credit and feedback for any other answer (*) are left out.");
        builder.Numeric([.. answers.Select(answer => Number(answer, isFormula))]);

        // Of the tolerance types of a formula only 2 is absolute; 1 (relative) and 3 (geometric) are shares of the answer.
        var key = answers.First(answer => Choice(answer).IsRight);
        if (isFormula && key.ChildText("tolerancetype") != "2" && builder.Tree["tolerance"] is { } share)
            builder.Tree["tolerance"] = (share.GetValue<decimal>() * 100).ToString("0.######", CultureInfo.InvariantCulture) + "%";

        var units = new JsonObject();
        foreach (var unit in question.Child("units").Children("unit"))
        {
            // Moodle divides a number by its unit's multiplier; we multiply it by the unit's factor.
            decimal multiplier = QuestionBuilder.ParseNumber(unit.ChildText("multiplier"));
            if (multiplier == 1)
                builder.Tree["unit"] ??= unit.ChildText("unit_name");
            if (multiplier > 0)
                units[unit.ChildText("unit_name")] = 1 / multiplier;
        }

        if (units.Count > 1)
            builder.Tree["units"] = units;
        if (units.Count > 0 && question.ChildText("unitgradingtype") is "1" or "2")
            builder.Lose("단위를 쓰지 않아도 감점하지 않습니다.", "There is no penalty for omitting the unit.");
    }

    private WeightedNumber Number(XElement answer, bool isFormula)
    {
        string text = answer.ChildText("text");
        decimal tolerance = answer.ChildText("tolerance") is { Length: > 0 } written ? QuestionBuilder.ParseNumber(written) : 0;
        var feedback = Text(answer.Child("feedback"));
        return isFormula
            ? new(formulas.ToExpression(text), tolerance, Percent(answer), feedback)
            : new(QuestionBuilder.ParseNumber(text), tolerance, Percent(answer), feedback);
    }

    private void BuildGaps(SourceText text, string optionName)
    {
        var options = question.Children(optionName).ToList();
        string marked = Gap().Replace(text.Text, gap => builder.ReadBlank(gap.Value, () =>
        {
            var right = options.ElementAtOrDefault(int.Parse(gap.Groups[1].Value, CultureInfo.InvariantCulture) - 1) ?? throw ImportException.NoKey();
            var group = options.Where(option => option.ChildText("group") == right.ChildText("group"));
            return builder.MenuBlank([.. group.Select(option => new WeightedAnswer(Text(option), option == right ? 100 : 0))]);
        }));
        builder.Cloze(text with { Text = marked });
        if (!IsOn("shuffleanswers", otherwise: true))
            builder.LoseOptionOrder();
    }

    private void ReadVariables()
    {
        foreach (var variable in question.Below("dataset_definition"))
        {
            string Setting(string name) => variable.Child(name).ChildText("text");
            formulas.AddVariable(Setting("name"), Setting("minimum"), Setting("maximum"), Setting("decimals"));
        }

        builder.Lose("저장된 값 목록 대신 변수의 범위에서 값을 새로 뽑습니다.", "Values are drawn from the variables' ranges, not from the stored data sets.");
        builder.Prepare = text => VariableOrFormula().Replace(text, match => match.Groups["formula"].Success
            ? builder.Mark("{=" + formulas.ToExpression(match.Groups["formula"].Value) + "}")
            : formulas.Mark(match.Groups["name"].Value) ?? match.Value);
    }

    private bool IsOn(string name, bool otherwise) => question.ChildText(name) is { Length: > 0 } value ? value is "1" or "true" : otherwise;

    private byte[]? FindFile(string address)
    {
        if (!address.StartsWith("@@PLUGINFILE@@/", StringComparison.Ordinal))
            return null;
        string name = Uri.UnescapeDataString(address.Split('?')[0].Split('/')[^1]);
        var file = question.Child("questiontext").Children("file").FirstOrDefault(candidate => candidate.AttributeText("name") == name);
        return file is not null && Base64.IsValid(file.Value) ? Convert.FromBase64String(file.Value) : null;
    }

    [GeneratedRegex(@"\[\[([0-9]{1,4})\]\]")]
    private static partial Regex Gap();

    [GeneratedRegex(@"\{=(?<formula>(?:[^{}]|\{\w+\})+)\}|\{(?<name>\w+)\}")]
    private static partial Regex VariableOrFormula();
}
