using System.Net;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Moodle;

/// <summary>Reads Moodle's embedded answers: <c>{1:MULTICHOICE:=right#feedback~wrong}</c>.</summary>
internal static partial class MoodleCloze
{
    public static void Build(QuestionBuilder builder, SourceText text)
    {
        var weights = new List<decimal>();
        string marked = Field().Replace(text.Text, field => builder.ReadBlank(field.Value, () =>
        {
            weights.Add(field.Groups["weight"].Length > 0 ? QuestionBuilder.ParseNumber(field.Groups["weight"].Value) : 1);
            var answers = Separator().Split(field.Groups["answers"].Value).Where(part => part.Length > 0).Select(Answer).ToList();
            return Blank(builder, field.Groups["type"].Value, answers);
        }));
        builder.Cloze(text with { Text = marked });
        builder.Points(weights.Sum().ToString(System.Globalization.CultureInfo.InvariantCulture));
        if (weights.Distinct().Count() > 1)
            builder.Lose("빈칸별 배점 대신 모든 빈칸에 같은 점수를 줍니다.", "All blanks are weighted equally; individual weights are ignored.");
    }

    private static string Blank(QuestionBuilder builder, string type, List<WeightedAnswer> answers)
    {
        if (type is "SHORTANSWER" or "SA" or "MW" or "SHORTANSWER_C" or "SAC" or "MWC")
            return builder.TextBlank(answers, caseMatters: type.EndsWith('C'), wildcards: true);
        if (type is "NUMERICAL" or "NM")
            return builder.NumberBlank([.. answers.Where(answer => answer.Text.Text != "*").Select(Number)]);
        bool isMenu = type.StartsWith("MULTICHOICE", StringComparison.Ordinal) || type.StartsWith("MC", StringComparison.Ordinal);
        if (isMenu && !type.EndsWith('S'))
            builder.LoseOptionOrder();
        var options = answers.Select(answer => answer with { Text = new(answer.Text.Text, TextFormat.Moodle) });
        return isMenu ? builder.MenuBlank([.. options]) : throw ImportException.UnknownKind(type);
    }

    private static WeightedAnswer Answer(string written)
    {
        var parts = Alternative().Match(written);
        decimal percent = parts.Groups["right"].Success ? 100 : 0;
        if (parts.Groups["percent"].Success)
            percent = QuestionBuilder.ParseNumber(parts.Groups["percent"].Value.Replace(',', '.'));
        string text = WebUtility.HtmlDecode(Escaped().Replace(parts.Groups["text"].Value, "$1"));
        return new(SourceText.Plain(text), percent, new(Escaped().Replace(parts.Groups["feedback"].Value, "$1"), TextFormat.Html));
    }

    private static WeightedNumber Number(WeightedAnswer answer)
    {
        string[] parts = answer.Text.Text.Replace(',', '.').Split(':', 2);
        decimal tolerance = parts.Length > 1 ? QuestionBuilder.ParseNumber(parts[1]) : 0;
        return new(QuestionBuilder.ParseNumber(parts[0]), tolerance, answer.Percent, answer.Feedback);
    }

    [GeneratedRegex(@"\{(?<weight>[0-9]*):(?<type>[A-Z_]+):(?<answers>(?:\\.|[^\\}]){1,10000})\}", RegexOptions.Singleline)]
    private static partial Regex Field();

    [GeneratedRegex(@"(?<!\\)~")]
    private static partial Regex Separator();

    // The # of a character reference (&#125;) does not begin the feedback.
    [GeneratedRegex(@"\A\s*((?<right>=)|%(?<percent>-?[0-9.,]+)%)?(?<text>(?:\\.|&#|[^#])*)(#(?<feedback>.*))?", RegexOptions.Singleline)]
    private static partial Regex Alternative();

    [GeneratedRegex(@"\\([}#~/""\\])")]
    private static partial Regex Escaped();
}
