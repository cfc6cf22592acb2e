using System.Text.RegularExpressions;
using System.Xml.Linq;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using static KafkaQuiz.Exchange.Exporting.ExportContext;

namespace KafkaQuiz.Exchange.Exporting;

/// <summary>Writes Moodle XML. The variants of a parameterised question get a category of their own, to draw a random question from.</summary>
internal sealed partial class MoodleWriter(string title) : IFormatWriter
{
    // Moodle refuses a file with a weight that is not in this list, or in its negation.
    private static readonly decimal[] weights =
    [
        100, 90, 83.33333m, 80, 75, 70, 66.66667m, 60, 50, 40, 33.33333m, 30, 25, 20, 16.66667m, 14.28571m, 12.5m, 11.11111m, 10, 5, 0,
    ];

    private readonly XElement quiz = new("quiz");
    private string category = "";

    public void Add(IReadOnlyList<QuestionVariant> variants, ExportContext context)
    {
        string path = $"$course$/top/{CategoryName(title)}" + (variants.Count > 1 ? "/" + CategoryName(context.Question.Id) : "");
        if (path != category)
            quiz.Add(new XElement("question", new XAttribute("type", "category"), new XElement("category", Text(path))));
        category = path;
        foreach (var (index, variant) in variants.Index())
            quiz.Add(Question(variant, variants.Count > 1 ? $"{context.Title} ({index + 1})" : context.Title, context));
    }

    public byte[] Finish() => ToBytes(quiz);

    private static string CategoryName(string name) => name.Replace("/", "//", StringComparison.Ordinal);

    private static XElement Question(QuestionVariant variant, string name, ExportContext context)
    {
        var (type, key) = Key(variant, context);
        string html = context.Ask(variant, "@@PLUGINFILE@@");
        if (variant is ClozeVariant cloze)
            html += context.Cloze(cloze, blank => Blank(blank, context));
        var text = Html("questiontext", html);
        if (context.Image is { } image)
        {
            XAttribute[] attributes = [new("name", image.FileName), new("path", "/"), new("encoding", "base64")];
            text.Add(new XElement("file", attributes, Convert.ToBase64String(image.Bytes)));
        }

        return new XElement(
            "question",
            new XAttribute("type", type),
            new XElement("name", Text(name)),
            text,
            Html("generalfeedback", context.Explanation(variant)),
            new XElement("defaultgrade", Number(variant.Points)),
            key);
    }

    private static (string Type, IEnumerable<XElement> Key) Key(QuestionVariant variant, ExportContext context) => variant switch
    {
        SingleChoiceVariant single => ("multichoice", Choices(single.Choices, 100, 0, isSingle: true, context)),
        MultipleChoiceVariant multiple => ("multichoice", MultipleChoice(multiple, context)),
        TrueFalseVariant truth => ("truefalse", TrueFalse(truth, context)),
        NumericVariant numeric => ("numerical", Numeric(numeric, context)),
        ShortTextVariant text => ("shortanswer", ShortText(text, context)),
        EssayVariant essay => ("essay", Essay(essay, context)),
        MatchingVariant matching => ("matching", Matching(matching, context)),
        OrderingVariant ordering => ("ordering", Ordering(ordering, context)),
        ClozeVariant cloze => ("cloze", Cloze(cloze, context)),
        CommandVariant or ConfigVariant or AssignmentVariant =>
            throw new ArgumentException($"Moodle XML has no form for {variant.Kind}.", nameof(variant)),
    };

    private static XElement[] TrueFalse(TrueFalseVariant question, ExportContext context) =>
    [
        Answer("true", question.Answer ? 100 : 0, question.WhyTrue, context),
        Answer("false", question.Answer ? 0 : 100, question.WhyFalse, context),
    ];

    /// <summary>The key of a cloze question is in its text.</summary>
    private static XElement[] Cloze(ClozeVariant cloze, ExportContext context)
    {
        if (cloze.Scoring != ClozeScoring.PerBlank && cloze.Blanks.Count > 1)
            context.LoseScoring("빈칸마다 점수를 줍니다.", "Each blank is scored separately.");
        if (cloze.Points != cloze.Blanks.Count)
            context.Lose("Moodle에서는 빈칸 하나가 1점입니다. 퀴즈에서 배점을 조정하세요.", "In Moodle each blank is worth 1 point. Set the mark in the quiz.");
        return [];
    }

    private static XElement[] Essay(EssayVariant question, ExportContext context)
    {
        string notes = context.Html(question.Notes);
        if (question.Rubric.Count > 0)
        {
            context.Lose("채점 기준은 채점자용 안내 글로 바꿨습니다.", "The rubric is exported as information for graders.");
            var items = question.Rubric.Select(item => $"<li>{context.Html(item.Text)} ({Number(item.Points)})</li>");
            notes += $"<ul>{string.Concat(items)}</ul>";
        }

        return
        [
            new("responseformat", "plain"),
            new("responserequired", 1),
            new("responsefieldlines", question.Lines),
            new("attachments", 0),
            Html("graderinfo", notes),
        ];
    }

    private static IEnumerable<XElement> MultipleChoice(MultipleChoiceVariant question, ExportContext context)
    {
        if (question.Scoring != MultipleChoiceScoring.RightMinusWrong)
            context.LoseScoring("(선택한 정답 수 − 선택한 오답 수) ÷ 정답 수로 채점합니다.",
                "Scored as (correct selections − incorrect selections) ÷ number of correct choices.");
        decimal share = 100m / question.Choices.Count(choice => choice.Correct);
        return Choices(question.Choices, share, -share, isSingle: false, context);
    }

    private static IEnumerable<XElement> Choices(
        IReadOnlyList<VariantChoice> choices, decimal right, decimal wrong, bool isSingle, ExportContext context)
    {
        bool keepsOrder = context.Question is SingleChoiceQuestion { Shuffle: false } or MultipleChoiceQuestion { Shuffle: false };
        yield return new("single", isSingle);
        yield return new("shuffleanswers", !keepsOrder);
        yield return new("answernumbering", context.Question.Info.ChoiceLabels switch
        {
            ChoiceLabels.Numbers => "123",
            ChoiceLabels.Letters => "ABCD",
            _ => "none",
        });
        foreach (var choice in choices)
            yield return Answer(context.Html(choice.Text), choice.Correct ? right : wrong, choice.Why, context, "html");
    }

    private static IEnumerable<XElement> Numeric(NumericVariant question, ExportContext context)
    {
        XElement Value(decimal value, decimal percent, LocalizedText? why)
        {
            var answer = Answer(Number(value), percent, why, context);
            answer.Add(new XElement("tolerance", Number(Margin(question.Tolerance, value))));
            return answer;
        }

        yield return Value(question.Answer, 100, null);
        foreach (var mistake in question.Mistakes)
            yield return Value(mistake.Value, mistake.Credit * 100, mistake.Why);
        if (question.Unit is null)
            yield break;
        var units = question.Units.OrderBy(unit => unit.Key != question.Unit)
            .Select(unit => new XElement("unit", new XElement("multiplier", Number(1 / unit.Value)), new XElement("unit_name", unit.Key)));
        yield return new("units", units);
        yield return new("unitgradingtype", 0);
        yield return new("showunits", 0);
    }

    private static IEnumerable<XElement> ShortText(ShortTextVariant question, ExportContext context)
    {
        if (question.Matches.Pattern is not null || question.Mistakes.Any(mistake => mistake.When.Pattern is not null && mistake.Credit > 0))
            context.LosePattern();
        yield return new("usecase", question.Matches.CaseMatters ? 1 : 0);
        foreach (string answer in context.AcceptedTexts(question.Matches, "text"))
            yield return Answer(NoWildcard(answer), 100, null, context);
        foreach (var mistake in question.Mistakes)
        {
            foreach (string answer in mistake.When.Answers)
                yield return Answer(NoWildcard(answer), mistake.Credit * 100, mistake.Why, context);
        }
    }

    private static IEnumerable<XElement> Matching(MatchingVariant question, ExportContext context)
    {
        if (question.Scoring != MatchingScoring.PerPair)
            context.LoseScoring("짝마다 점수를 줍니다.", "Each pair is scored separately.");
        yield return new("shuffleanswers", true);
        foreach (var right in question.Rights)
        {
            var lefts = question.Lefts.Where(left => left.RightKey == right.Key).Select(left => context.Html(left.Text));
            foreach (string left in lefts.DefaultIfEmpty(""))
            {
                var pair = Html("subquestion", left);
                pair.Add(new XElement("answer", Text(MenuHtml(right.Text, context))));
                yield return pair;
            }
        }
    }

    private static IEnumerable<XElement> Ordering(OrderingVariant question, ExportContext context)
    {
        if (question.Scoring == OrderingScoring.LongestRun)
            context.LoseScoring("LONGEST_ORDERED_SUBSET 방식으로 채점합니다.", "Scored by LONGEST_ORDERED_SUBSET.");
        yield return new("layouttype", "VERTICAL");
        yield return new("selecttype", "ALL");
        yield return new("selectcount", question.Items.Count);
        yield return new("gradingtype", question.Scoring switch
        {
            OrderingScoring.Exact => "ALL_OR_NOTHING",
            OrderingScoring.AdjacentPairs => "RELATIVE_NEXT_EXCLUDE_LAST",
            _ => "LONGEST_ORDERED_SUBSET",
        });

        // Without this element, Moodle 4.5 aborts the whole import with "Error writing to database".
        yield return new("shownumcorrect", 1);

        // In this kind, the fraction is the position.
        foreach (var item in question.InOrder)
        {
            var answer = Html("answer", context.Html(item.Text));
            answer.SetAttributeValue("fraction", item.Position);
            yield return answer;
        }
    }

    private static string Blank(VariantBlank blank, ExportContext context)
    {
        switch (blank)
        {
            case MenuBlank menu:
                var options = menu.Options.Select(option => ClozeOption(MenuHtml(option.Text, context), option.Correct));
                return $"{{1:MULTICHOICE_S:{string.Join('~', options)}}}";
            case NumberBlank number:
                return $"{{1:NUMERICAL:={Number(number.Answer)}:{Number(Margin(number.Tolerance, number.Answer))}}}";
            default:
                var match = ((TextBlank)blank).Matches;
                if (match.Pattern is not null)
                    context.LosePattern();
                var accepted = context.AcceptedTexts(match, blank.Field);
                string answers = string.Join('~', accepted.Select(answer => ClozeOption(NoWildcard(answer), isRight: true)));
                return $"{{1:{(match.CaseMatters ? "SHORTANSWER_C" : "SHORTANSWER")}:{answers}}}";
        }
    }

    // %0% keeps a wrong option that begins with = or % from being read as a weight. Moodle decodes character references in an option,
    // whereas it would leave the backslash of \~ in the text.
    private static string ClozeOption(string text, bool isRight) =>
        (isRight ? "=" : "%0%") + ClozeSign().Replace(text, sign => $"&#{(int)sign.Value[0]};");

    // Moodle reads the options of a drop-down as HTML, and would drop <topic> as a tag.
    private static string MenuHtml(LocalizedText text, ExportContext context) => context.MenuText(text)
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal);

    // Outside CDATA, Moodle's XML parser drops a space between an escaped character and Korean text.
    private static XElement Text(string text) => new("text", text.Length == 0 ? null : new XCData(text));

    private static string NoWildcard(string text) => text.Replace("*", @"\*", StringComparison.Ordinal);

    private static XElement Answer(string text, decimal percent, LocalizedText? why, ExportContext context, string format = "plain_text")
    {
        decimal weight = weights.MinBy(candidate => Math.Abs(candidate - Math.Abs(percent))) * Math.Sign(percent);
        if (Math.Abs(weight - percent) > 0.001m)
        {
            string wanted = Number(decimal.Round(percent, 2));
            context.LoseGrading(
                $"가중치 {wanted}%는 Moodle이 허용하는 {Number(weight)}%로 바꿨습니다.", $"The weight {wanted}% was changed to {Number(weight)}%, which Moodle accepts.");
        }

        XAttribute[] attributes = [new("fraction", Number(weight)), new("format", format)];
        return new("answer", attributes, Text(text), Html("feedback", context.Html(why)));
    }

    private static XElement Html(string name, string html) => new(name, new XAttribute("format", "html"), Text(html));

    [GeneratedRegex(@"[{}~#&<>\\]")]
    private static partial Regex ClozeSign();
}
