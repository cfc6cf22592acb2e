using System.Text.RegularExpressions;
using KafkaQuiz.Content.Expressions;

namespace KafkaQuiz.Content.Questions;

/// <summary>Lets an instructor paste Java or JSON into a question without doubling its braces.</summary>
internal static partial class PastedBraces
{
    /// <summary>
    /// The template for a text. A valid template is returned as it is, so that stored questions keep their meaning. In any other text,
    /// every brace that does not begin a placeholder is escaped.
    /// </summary>
    public static string ToTemplate(string text, IReadOnlySet<string> parameters)
    {
        if (!text.Contains('{', StringComparison.Ordinal) || IsValidTemplate(text, parameters))
            return text;

        // In prose, or beside parameters, an undeclared {name} is most likely a mistake. It is left for the validator to report.
        bool hasOtherBraces = Brace().Matches(text).Any(brace => brace.Length == 1);
        bool isCode = parameters.Count == 0 && (hasOtherBraces || CodeSign().IsMatch(text));
        return Brace().Replace(text, brace =>
        {
            var name = brace.Groups["name"];
            bool isPlaceholder = name.Success
                ? parameters.Contains(name.Value) || !isCode
                : brace.Groups["expression"].Success && parameters.Count > 0;
            return isPlaceholder ? brace.Value : "{" + brace.Value;
        });
    }

    /// <summary>A warning for code that happens to be a valid template, and so is shown with fewer braces; or null.</summary>
    public static LocalizedText? FindLostBraces(string template)
    {
        string withoutEscapes = template.Replace("{{", "", StringComparison.Ordinal);
        bool hasConstant = Constant().IsMatch(withoutEscapes); // new int[]{1}
        bool isBalanced = template.AsSpan().Count('{') == template.AsSpan().Count('}'); // new Properties() {{ put(k, v); }}
        if (!hasConstant && !(isBalanced && withoutEscapes.Length < template.Length))
            return null;
        return new(
            "`{1}`이나 `{{`가 템플릿 문법으로 읽혀 중괄호 일부가 표시되지 않습니다. 그대로 표시하려면 모든 `{`를 두 번씩 쓰세요.",
            "`{1}` or `{{` is read as template syntax, so some braces are not shown. Double every `{` to keep them.");
    }

    private static bool IsValidTemplate(string text, IReadOnlySet<string> parameters)
    {
        try
        {
            return Template.Marks(text).All(mark => mark.Names.All(parameters.Contains));
        }
        catch (ExpressionException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"\{((?<name>[A-Za-z][A-Za-z0-9_]*)(:raw)?\}|(?<expression>=[^{}]+)\})?")]
    private static partial Regex Brace();

    [GeneratedRegex(@"```|[$/\]]\{|\}[;""]|(?<!\S)`[^`{\n]*\{[^`\n]*`")]
    private static partial Regex CodeSign();

    [GeneratedRegex(@"\{([0-9]+|true|false)\}")]
    private static partial Regex Constant();
}
