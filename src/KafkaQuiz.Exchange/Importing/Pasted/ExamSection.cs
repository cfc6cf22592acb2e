using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>What a title such as "Ⅱ. 서술형 (각 10점)" says about the questions below it.</summary>
internal sealed partial record ExamSection
{
    private const int MaxTitleLength = 200;

    public static ExamSection None { get; } = new();

    /// <summary>Whether the title begins with a Roman numeral or a label such as "Part 2".</summary>
    public bool IsNumbered { get; private init; }

    /// <summary>Whether the title is the name of a kind of question.</summary>
    public bool NamesKind { get; private init; }

    /// <summary>The kind of its questions that have no choices; null if their answers decide.</summary>
    public QuestionKind? Kind { get; init; }

    /// <summary>The points of each question; empty unless the title gives exactly one value.</summary>
    public string Points { get; private init; } = "";

    private int FirstNumber { get; init; }

    private int LastNumber { get; init; } = int.MaxValue;

    /// <summary>Reads a line as a title. Whether it is one also depends on the lines around it.</summary>
    public static ExamSection Read(string line)
    {
        if (line.Length > MaxTitleLength)
            return None;
        var title = Title().Match(line);
        string name = title.Groups["name"].Value;
        var kind = WrittenQuestion.ParseKind(name);
        var ranges = NumberRange().Matches(line);
        bool hasOneValue = ranges.Count <= 1 && PointsExceptTotal().Count(line) == 1;
        var section = new ExamSection
        {
            IsNumbered = title.Groups["number"].Success,
            NamesKind = kind is not null || name == "주관식",
            Kind = kind is QuestionKind.Essay or QuestionKind.ShortText ? kind : null,
            Points = hasOneValue ? PointsOfEach().Match(line).Groups["points"].Value : "",
        };
        return ranges is [var range] ? section with { FirstNumber = Number(range, "first"), LastNumber = Number(range, "last") } : section;
    }

    /// <summary>False if the title names a range, such as "1~10번", without this question.</summary>
    public bool Includes(int number) => number >= FirstNumber && number <= LastNumber;

    private static int Number(Match match, string group) => int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex("""
        \A(?>[\s\#*※■□●◆▶\[<【]*)
        (?<number> [Ⅰ-Ⅻ][.)\s] | [IV]{1,4}[.)](?=\s|[가-힣]) | (Part|PART|Section)[ ][0-9A-FIVⅠ-Ⅻ]{1,3}\b[.:]? | 제?[0-9]부\b[.:]? )?
        ( (?>[\s\[<【]*) (?<name>[\p{L}/ -]{2,20}?) [ ]?(문제|문항|[Qq]uestions)? (?>[\s*]*) ([\]>】]\**\s*)? (\z|[(\[:–-]|각|[0-9]) )?
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Title();

    [GeneratedRegex("""
        (\b각([ ]?문[항제])?|문[항제][ ]?당) [ ]? (?<points>[0-9]{1,3}(\.[0-9]{1,2})?) [ ]?점씩? (?=\s*([)\],/]|\z))
        | (?<![0-9.,]) (?<points>[0-9]{1,3}(\.[0-9]{1,2})?) [ ]?(points?|pts?|marks?)[ ]each\b
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex PointsOfEach();

    [GeneratedRegex(@"(?<![0-9.]|(총|총점|계|[Tt]otal):? ?)[0-9][0-9.]* ?(?>점|points?|pts?|marks?)(?! ?(만점|(in )?total))")]
    private static partial Regex PointsExceptTotal();

    [GeneratedRegex("(?<![0-9])(?<first>[0-9]{1,3})번? ?[~∼～–-] ?(?<last>[0-9]{1,3})(?![0-9장주])")]
    private static partial Regex NumberRange();
}
