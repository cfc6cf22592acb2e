using System.Xml.Linq;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Qti;

/// <summary>The response processing of a QTI item: which values earn points, and the feedback that goes with them.</summary>
internal sealed class QtiRules
{
    private readonly XElement item;
    private readonly List<XElement> conditions;
    private readonly decimal fullScore;
    private readonly HashSet<string> readFeedback = new(StringComparer.Ordinal);

    public QtiRules(XElement item)
    {
        this.item = item;
        conditions = [.. item.Below("respcondition")];
        Scoring = [.. conditions.Where(condition => Score(condition) > 0)];
        fullScore = Scoring.Select(Score).DefaultIfEmpty(100).Max();
    }

    /// <summary>The conditions that earn points.</summary>
    public IReadOnlyList<XElement> Scoring { get; }

    public bool HasPenalty => conditions.Any(condition => Score(condition) < 0);

    /// <summary>Whether the item has feedback, a hint or a solution that nothing has asked for.</summary>
    public bool HasUnreadFeedback => item.Children("itemfeedback")
        .Any(feedback => !readFeedback.Contains(feedback.AttributeText("ident")) && !Material(feedback).IsEmpty);

    public static bool IsMaterial(XElement element) => element.Name.LocalName is "mattext" or "matemtext" or "matimage";

    public static SourceText Material(XElement? parent) => Join([.. parent?.Descendants().Where(IsMaterial) ?? []]);

    public static SourceText Join(IReadOnlyList<XElement> texts)
    {
        bool isHtml = texts.Any(text => text.AttributeText("texttype") == "text/html" || text.Name.LocalName == "matimage");
        var parts = texts.Select(text => isHtml ? AsHtml(text) : text.Value);
        return new(string.Join('\n', parts), isHtml ? TextFormat.Html : TextFormat.Plain);
    }

    /// <summary>The tests of a condition that must hold, without those under <c>not</c>.</summary>
    public static IEnumerable<XElement> Required(XElement condition, string test = "varequal") =>
        condition.Below(test).Where(element => !element.Ancestors().Any(ancestor => ancestor.Name.LocalName == "not"));

    public static decimal Score(XElement condition)
    {
        if (condition.Child("setvar") is not { } change)
            return 0;
        decimal score = QuestionBuilder.ParseNumber(change.Value);
        return change.AttributeText("action") == "Subtract" ? -score : score;
    }

    public decimal Percent(XElement condition) => Score(condition) * 100 / fullScore;

    /// <summary>The score of a value of a response, as a percentage of the highest score that a condition gives.</summary>
    public decimal Percent(string response, string value) =>
        Scoring.Where(condition => Tests(condition, response, value)).Select(Percent).DefaultIfEmpty(0).Max();

    public SourceText Feedback(string ident)
    {
        readFeedback.Add(ident);
        return Material(item.Children("itemfeedback").FirstOrDefault(feedback => feedback.AttributeText("ident") == ident));
    }

    /// <summary>The feedback that a condition shows, other than Canvas's feedback for the question as a whole.</summary>
    public SourceText Feedback(XElement condition)
    {
        string? ident = condition.Children("displayfeedback").Select(link => link.AttributeText("linkrefid"))
            .FirstOrDefault(name => name is not ("general_fb" or "correct_fb" or "general_incorrect_fb"));
        return ident is null ? default : Feedback(ident);
    }

    public SourceText Feedback(string response, string value) => conditions
        .Where(condition => Tests(condition, response, value))
        .Select(Feedback)
        .FirstOrDefault(feedback => !feedback.IsEmpty);

    /// <summary>Every value that a condition compares a typed response with.</summary>
    public IEnumerable<string> TypedValues() => conditions.SelectMany(condition => Required(condition)).Select(test => test.Value.Trim()).Distinct();

    private static bool Tests(XElement condition, string response, string value) =>
        Required(condition).Any(test => test.AttributeText("respident") == response && test.Value.Trim() == value);

    private static string AsHtml(XElement text)
    {
        if (text.Name.LocalName == "matimage")
            return new XElement("img", new XAttribute("src", text.AttributeText("uri"))).ToString();
        return text.AttributeText("texttype") == "text/html" ? text.Value : PlainText.ToHtml(PlainText.Trim(text.Value));
    }
}
