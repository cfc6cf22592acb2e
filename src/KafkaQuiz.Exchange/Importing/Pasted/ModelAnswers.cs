using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Tells the first line of a long model answer from a key that is followed by its explanation.</summary>
internal static partial class ModelAnswers
{
    private const int MinWordsOfProse = 8;

    /// <summary>Whether the first line only introduces the text below it, so that all of it is the answer.</summary>
    public static bool BeginsWithIntroduction(StatedAnswer answer, string ask)
    {
        if (!HasMoreText(answer) || IsValue(answer))
            return false;
        bool leadsIn = StripMarks(answer.FirstLine) is [.., ':' or '：'] && FindSecondLine(answer)?.Kind != LineKind.Code;
        return leadsIn || IsProse(answer) || (IsHighlighted(answer) && (AsksOpenly().IsMatch(ask) || WrittenKeys.IsEssayTask(ask)));
    }

    /// <summary>Whether the first line may as well be a heading. A single word above a paragraph is usually a key.</summary>
    public static bool MayBeginWithHeading(StatedAnswer answer)
    {
        if (!HasMoreText(answer) || IsValue(answer) || !IsHighlighted(answer))
            return false;
        string title = StripMarks(answer.FirstLine);
        return !answer.HasKeyword && (answer.Lines[0].IsHeading || title.Contains(' ', StringComparison.Ordinal)
            || SectionTitle().IsMatch(title) || ListItem().IsMatch(FindSecondLine(answer)!.Value));
    }

    // Commands are as long, and so is a key with a remark.
    private static bool IsProse(StatedAnswer answer) =>
        !answer.HasKeyword && answer.FirstLine.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length >= MinWordsOfProse
        && !ChoiceKey.StartsWithLabel(answer.FirstLine) && !Option().IsMatch(answer.FirstLine);

    private static PastedLine? FindSecondLine(StatedAnswer answer) =>
        answer.Lines.Skip(1).Concat(answer.Continuation).FirstOrDefault(line => line.Kind != LineKind.Blank);

    private static bool HasMoreText(StatedAnswer answer) => FindSecondLine(answer) is not null;

    private static bool IsHighlighted(StatedAnswer answer) => Highlighted().IsMatch(answer.FirstLine);

    private static string StripMarks(string line) => line.Trim('#', '*', '_', ' ');

    private static bool IsValue(StatedAnswer answer) => StripMarks(answer.FirstLine) is var text
        && (answer.Lines[0].Kind == LineKind.Code || text is ['`', .., '`'] || WrittenKeys.ParseTruth(text, isStatement: false) is not null
            || CellText.ParseNumber(text) is not null || TypedKey.ParseQuantity(text) is not null);

    [GeneratedRegex(@"\A\s*(#{1,6} .+|\*\*[^*]+\*\*:?|__[^_]+__:?)\s*\z")]
    private static partial Regex Highlighted();

    [GeneratedRegex("""
        \A\W*( Why | How[ ](?!many|much|long|often|large|big) | When[ ](do|does|would|should) | Compare | What[ ]happens )
        | \bdifferences?[ ]between\b | \b왜\b | 어떻게 | 차이(점|[는가를])
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex AsksOpenly();

    [GeneratedRegex(@"\A(Overview|Definition|Summary|Introduction|Concept|Purpose|개요|정의|요약|개념|핵심|목적)\z", RegexOptions.IgnoreCase)]
    private static partial Regex SectionTitle();

    [GeneratedRegex(@"\A\s*([-*+•|]|[0-9]+[.)]) ")]
    private static partial Regex ListItem();

    [GeneratedRegex(" --?[a-z]")]
    private static partial Regex Option();
}
