using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Figures;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Exchange.Exporting;

/// <summary>Converts the texts of one question for export, and collects what the format cannot hold of it.</summary>
internal sealed partial class ExportContext(Question question, ExportOptions options)
{
    private readonly List<ExportLoss> losses = [];

    public Question Question => question;

    public string Title => options.FindTitle(question);

    public IReadOnlyList<ExportLoss> Losses => losses;

    public QuestionImage? Image { get; } = question.Info.Figure is null ? null : options.FindImage(question);

    public static string Number(decimal value) => value.ToString("0.############################", CultureInfo.InvariantCulture);

    public static decimal Margin(Tolerance tolerance, decimal answer) => tolerance.Relative ? tolerance.Amount * Math.Abs(answer) : tolerance.Amount;

    public static byte[] ToBytes(XElement root)
    {
        foreach (var text in root.DescendantNodes().OfType<XText>())
            text.Value = NotInXml().Replace(text.Value, "");
        foreach (var attribute in root.Descendants().Attributes())
            attribute.Value = NotInXml().Replace(attribute.Value, "");
        using var bytes = new MemoryStream();
        using (var writer = XmlWriter.Create(bytes, new() { Indent = true, NewLineChars = "\n", Encoding = new UTF8Encoding(false) }))
            root.Save(writer);
        return bytes.ToArray();
    }

    public void Lose(string ko, string en) => Add(new(new(ko, en), ChangesGrading: false));

    public void LoseGrading(string ko, string en) => Add(new(new(ko, en), ChangesGrading: true));

    public void LoseScoring(string ko, string en) =>
        LoseGrading($"이 형식에는 같은 부분 점수 방식이 없습니다. {ko}", $"The format does not support this partial credit rule. {en}");

    public void LosePattern() =>
        LoseGrading(
            "정규식은 내보내지 않습니다. 목록에 있는 답과 정답 예시만 인정됩니다.",
            "Regular expressions are left out: only the listed answers and accepted examples count.");

    public string Plain(LocalizedText text) => text.In(options.Language);

    public string MenuText(LocalizedText text) => QuestionMarkdown.ToMenuText(Plain(text));

    /// <summary>The listed answers of a field, and the author's <c>accept</c> examples, which stand in for a regular expression.</summary>
    public IReadOnlyList<string> AcceptedTexts(TextMatch match, string field)
    {
        var examples = question.Examples.Where(example => example.Accept).Select(example => example.Fields[field].Trim());

        // An example has parameter values of its own. It is right in every variant only if the pattern, which has none, accepts it.
        if (question.IsParameterised)
        {
            var flags = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;
            flags |= match.CaseMatters ? RegexOptions.None : RegexOptions.IgnoreCase;
            examples = examples.Where(text => match.Pattern is not null && Regex.IsMatch(text, $@"\A(?:{match.Pattern})\z", flags));
        }

        return [.. match.Answers.Concat(examples).Distinct(match.CaseMatters ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase)];
    }

    public string Html(LocalizedText? text)
    {
        var html = new StringBuilder();
        foreach (var part in FigureText.Split(text?.In(options.Language) ?? ""))
        {
            if (part.Figure is not null)
                Lose("데이터로 그리는 그림은 설명 글로 바꿨습니다.", "Figures generated from data are replaced by their descriptions.");
            html.Append(QuestionMarkdown.ToHtml(part.Figure?.Alt ?? part.Markdown));
        }

        return html.ToString().Trim();
    }

    /// <summary>The question's text with its image, whose address begins with <paramref name="imageFolder"/>.</summary>
    public string Ask(QuestionVariant variant, string imageFolder)
    {
        string html = Html(variant.Ask);
        if (variant.Head.FigureAlt is not { } alt)
            return html;
        string description = WebUtility.HtmlEncode(Plain(alt));
        if (Image is not null)
            return $"{html}<p><img src=\"{imageFolder}/{Image.FileName}\" alt=\"{description}\"></p>";
        Lose("그림은 설명 글로 바꿨습니다.", "The image is replaced by its description.");
        return $"{html}<p>{description}</p>";
    }

    /// <summary>The explanation, followed by reasons for which the format has no field of their own.</summary>
    public string Explanation(QuestionVariant variant)
    {
        var reasons = variant switch
        {
            ClozeVariant cloze => cloze.Blanks.Select(blank => blank.Why),
            OrderingVariant ordering => ordering.InOrder.Select(item => item.Why),
            MatchingVariant matching => matching.Lefts.Select(left => left.Why),
            _ => [],
        };
        return Html(variant.Head.Explain) + string.Concat(reasons.Select(Html));
    }

    /// <summary>The text of a cloze as HTML, with each blank written by <paramref name="write"/>.</summary>
    public string Cloze(ClozeVariant cloze, Func<VariantBlank, string> write)
    {
        string html = Html(cloze.Text);
        foreach (var blank in cloze.Blanks)
            html = html.Replace($"[[{blank.Name}]]", write(blank), StringComparison.Ordinal);
        return html;
    }

    private void Add(ExportLoss loss)
    {
        if (!losses.Contains(loss))
            losses.Add(loss);
    }

    [GeneratedRegex(@"[\x00-\x08\x0B\x0C\x0E-\x1F\uFFFE\uFFFF]")]
    private static partial Regex NotInXml();
}
