using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

internal enum LineKind
{
    Text,
    Blank,
    Code,
    Heading,

    /// <summary>Begins with a number: a question, or an item of a list within one.</summary>
    Numbered,

    /// <summary>Begins a passage for several questions: <c>[3~4]</c>, or "Use this table for questions 3 and 4."</summary>
    Passage,
    Choice,
    Answer,
    Explanation,
    Points,
}

/// <summary>A line of a pasted exam, classified by how it begins.</summary>
/// <param name="Position">1 for the first line.</param>
/// <param name="Text">The whole line.</param>
/// <param name="Kind">What it looks like.</param>
/// <param name="Value">The line without its number or keyword.</param>
internal sealed partial record PastedLine(int Position, string Text, LineKind Kind, string Value)
{
    /// <summary>The <see cref="Style"/> of numbers that can only be a question's: "문제 1", "Q1" and those in a heading.</summary>
    public const string Named = "named";

    private const string Keywords = """
        ( (?<Answer>정답\s?(및|과|&|/)\s?(해설|풀이)|정\s?답표?|모범\s?답안|답안?|해답|answer[ ]key|(correct[ ])?answer(s|\(s\))?|ans)
        | (?<Explanation>(문제\s?)?해\s?설|풀이|explanation|feedback|rationale)
        | (?<Points>배점|points) )
        """;

    /// <summary>The number of a numbered line, or of the first question of a passage.</summary>
    public int Number { get; private init; }

    /// <summary>The number of the last question of a passage.</summary>
    public int LastNumber { get; private init; }

    /// <summary>Whether it begins a passage by naming what stands above it, which is then no part of the passage.</summary>
    public bool RefersBack { get; private init; }

    /// <summary>How the number is written, which tells the questions (1.) from the lists within them (1)).</summary>
    public string Style { get; private init; } = "";

    /// <summary>Like <see cref="Style"/>, but it also tells "## 1." from "### 1." and "Q1", which are all <see cref="Named"/>.</summary>
    public string ExactStyle { get; private init; } = "";

    /// <summary>Whether it is within a <c>details</c> element.</summary>
    public bool IsFolded { get; private init; }

    /// <summary>Whether it is an answer in the words of an explanation: "The correct answer is B".</summary>
    public bool IsSentence { get; private init; }

    /// <summary>Whether it is an answer that is labelled "A.", as a first choice would be.</summary>
    public bool MayBeChoice { get; init; }

    /// <summary>Its circled numbers as they are written. <see cref="Text"/> has ① for ❶.</summary>
    public string Circles { get; private init; } = "";

    /// <summary>The emphasis of each character of <see cref="Text"/>; empty unless the line is from a document.</summary>
    public IReadOnlyList<Emphasis> Emphases { get; init; } = [];

    /// <summary>Whether it is a horizontal rule, which otherwise counts as an empty line.</summary>
    public bool IsRule { get; private init; }

    /// <summary>How many # it begins with.</summary>
    public int HeadingLevel => IsHeading ? Text.IndexOf(' ', StringComparison.Ordinal) : 0;

    /// <summary>Whether it is a Markdown heading, whatever its kind.</summary>
    public bool IsHeading => Kind != LineKind.Code && Heading().IsMatch(Text);

    /// <summary>Whether the line ends as a question or an instruction does.</summary>
    public bool Asks => QuestionEnd().IsMatch(Value);

    /// <summary>Whether it can be the first of the questions' numbers. Two digits alone count only as "01".</summary>
    public bool CanStartNumbering => Kind == LineKind.Numbered && Style != Named && (Style != " " || Number == 1);

    /// <summary>Whether this is a page number (<c>- 1 -</c>) or the closing line of an exam.</summary>
    public bool IsFooter => Kind == LineKind.Text && Footer().IsMatch(Text);

    /// <summary>Whether it begins with "Q." or 문제: without a number.</summary>
    public bool HasQuestionLabel => Kind is LineKind.Text or LineKind.Heading && QuestionLabels.StartsWithLabel(Value);

    /// <summary>Whether it is an item of a list without labels.</summary>
    public bool IsBullet => Kind == LineKind.Text && Text.AsSpan().TrimStart() is ['-' or '*' or '+' or '•', ' ', ..];

    public int Indentation => Text.Length - Text.AsSpan().TrimStart().Length;

    /// <summary>Whether this is a choice that is marked as right: <c>- [x] leader</c> or <c>*b) leader</c>.</summary>
    public bool IsMarked => Kind == LineKind.Choice && Marked().IsMatch(Text);

    /// <summary>Classifies the lines of a text whose line breaks are line feeds.</summary>
    public static List<PastedLine> ReadAll(string text)
    {
        // Outside a Markdown quiz, a comment is a part of a question's code.
        var lines = Folds.Open(MarkdownSign().IsMatch(text) ? HtmlChoices.WriteLabels(RemoveComments(text)) : text).ToList();
        bool[] isCode = CodeFences.Mark(lines.ConvertAll(line => line.Text));
        var all = new List<PastedLine>();
        foreach (var (index, (written, isFolded)) in lines.Index())
        {
            string line = CellText.UnifyCircled(written);
            string circles = string.Concat(written.Where(letter => letter is (>= '①' and <= '⑩') or (>= '❶' and <= '➓')));
            var parts = isCode[index]
                ? [new(index + 1, line, LineKind.Code, line)]
                : line.Split(QuestionFolds.LineSplit).SelectMany(SplitOffAnswer).Select(part => Classify(index + 1, part));
            all.AddRange(parts.Select(part => part with { IsFolded = isFolded, Circles = circles }));
        }

        return all;
    }

    /// <summary>A passage "for the next two questions" has no numbers until it is known which question is the next.</summary>
    public PastedLine NumberPassage(int next) => Number > 0 ? this : this with { Number = next, LastNumber = next + LastNumber };

    // A comment of a Markdown quiz may hold a whole question that its author has withdrawn. Its lines stay, empty.
    private static string RemoveComments(string text)
    {
        char[] letters = text.ToCharArray();
        foreach (Match comment in Comment().Matches(CodeFences.Mask(text)).Where(comment => comment.Groups["end"].Success))
        {
            for (int index = comment.Index; index < comment.Index + comment.Length; index++)
                letters[index] = letters[index] == '\n' ? '\n' : ' ';
        }

        return new(letters);
    }

    // An answer at the end of the question or of its last choice must not be shown as a part of it.
    private static string[] SplitOffAnswer(string line)
    {
        var answer = TrailingAnswer().Match(line);
        bool isTrailing = answer.Success && !Keyword().IsMatch(line) && line[..answer.Index].Any(char.IsLetter);
        return isTrailing ? [line[..answer.Index], answer.Groups["answer"].Value] : [line];
    }

    private static PastedLine Classify(int position, string text)
    {
        var line = new PastedLine(position, text, LineKind.Text, text);
        if (Blank().IsMatch(text))
            return line with { Kind = LineKind.Blank, Text = "", Value = "", IsRule = text.AsSpan().Trim().Length > 2 };

        // A link back to the top of the page is no part of a question, and not worth a notice. It is listed as unused.
        if (Navigation().IsMatch(text))
            return line with { Kind = LineKind.Blank, Text = "", Value = "" };
        if (Keyword().Match(text) is { Success: true } keyword)
        {
            LineKind[] kinds = [LineKind.Answer, LineKind.Explanation, LineKind.Points];
            string value = BreakAfterLabel().Replace(Rest(text, keyword), "${label} - ");

            // The italics of "*Answer: B*" end after the answer.
            if (keyword.ValueSpan.TrimStart().StartsWith('*') && keyword.ValueSpan.Count('*') % 2 == 1 && value is [.., not '*', '*']
                && !keyword.ValueSpan.TrimStart().StartsWith("* "))
                value = value[..^1].TrimEnd();

            // The summary of a fold and its content may share a line.
            if (Keyword().Match(value) is { Success: true } inner && inner.Groups["Answer"].Success && Rest(value, inner).Length > 0)
                return line with { Kind = LineKind.Answer, Value = Rest(value, inner) };
            return line with { Kind = kinds.First(kind => keyword.Groups[kind.ToString()].Success), Value = value };
        }

        if (AnswerSentence().Match(text) is { Success: true } sentence && Rest(text, sentence) is var named
            && (ChoiceKey.StartsWithLabel(named) || (named.Length == 0 && sentence.Groups["verb"].Success)))
        {
            return line with { Kind = LineKind.Answer, Value = named, IsSentence = true };
        }

        if (Passage().Match(text) is { Success: true } range)
        {
            var passage = line with { Kind = LineKind.Passage, Value = Rest(text, range) };
            return passage with { Number = ReadNumber(range, "first"), LastNumber = ReadNumber(range, "last") };
        }

        if (PassageSentence().Match(text) is { Success: true } directions)
        {
            bool refersBack = directions.Value.Contains(" above", StringComparison.OrdinalIgnoreCase);
            string value = refersBack ? text : Rest(text, directions);
            var passage = line with { Kind = LineKind.Passage, Value = value, RefersBack = refersBack };
            return directions.Groups["count"] is { Success: true } count
                ? passage with { LastNumber = ReadCount(count.Value) - 1 }
                : passage with { Number = ReadNumber(directions, "first"), LastNumber = ReadNumber(directions, "last") };
        }

        if (Numbered().Match(text) is { Success: true } numbered)
        {
            string name = string.Concat(numbered.Groups["named"].Captures.Select(part => part.Value));
            string style = name.Length > 0 ? Named : numbered.Groups["style"].Value;
            var withStyle = line with { Style = style, ExactStyle = style + name };
            return withStyle with { Kind = LineKind.Numbered, Value = Rest(text, numbered), Number = ReadNumber(numbered, "number") };
        }

        if (Heading().Match(text) is { Success: true } heading)
            return line with { Kind = LineKind.Heading, Value = Rest(text, heading) };
        return ChoiceList.StartsWithLabel(text) || CheckBox().IsMatch(text) ? line with { Kind = LineKind.Choice } : line;
    }

    private static int ReadCount(string count) => char.IsAsciiDigit(count[0])
        ? count[0] - '0'
        : Array.IndexOf(["TWO", "THREE", "FOUR", "FIVE", "SIX"], count.ToUpperInvariant()) + 2;

    private static int ReadNumber(Match match, string group) => int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

    // In "**Answer: B**" the bold text that begins before the keyword ends after it.
    public static string Rest(string text, Match start)
    {
        string rest = text[start.Length..];
        int closer = start.ValueSpan.Count("**") % 2 == 1 ? rest.IndexOf("**", StringComparison.Ordinal) : -1;
        return (closer < 0 ? rest : rest.Remove(closer, 2)).Trim();
    }

    [GeneratedRegex(@"^[ \t]*[-*+] \[(?<tick>[ xX])\] +(\(?(?<label>[A-Ja-j1-9])[.)] |(?<label>[①-⑩]))?", RegexOptions.Multiline)]
    public static partial Regex CheckBox();

    [GeneratedRegex(@"\A\s*([-*+] \[[xX]\]|\*[^* ])")]
    private static partial Regex Marked();

    [GeneratedRegex(@"\A(?>[\s\u200B]*)([-_*=─]{3,}\s*)?\z")]
    private static partial Regex Blank();

    [GeneratedRegex(@"(?<!`)<!--.*?((?<end>-->)|\z)", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex($$"""
        \A(?>\s*) [^\p{L}\p{N}\[(<【`"'|/{]{0,12}
        ( [\[(<【] {{Keywords}} \*{0,2} [\])>】] \*{0,2} \s?[:：]?
        | {{Keywords}} [*_]{0,2}
          ( \s{0,3}[:：)][*_]{1,2}[ ] | \s{0,3}[:：)] | [ ][–—→-][ ] | [ ][=-]>[ ] | (?<=해설)[ ] | (?<=ans)\.
          | (?=\s*\z|\s*[①-⑩]|\t|[ ][1-9A-EOX]번?[*\s]*\z|[ ][1-9]번\**[ ]\(|[ ][A-E]\)[ ]) ) )
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Keyword();

    [GeneratedRegex("""
        \A(?>\s*) [^\p{L}\p{N}\[(`"'|/{]{0,12}
        ( (the[ ])?((correct|right)[ ](answer|option|choice)s?|answers?)[ ](?<verb>is|are)\b(\*\*)?:?
        | (correct([ ](option|choice)s?)?|right[ ]answer|solution)(\*\*)?:
        | 정답은 )
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex AnswerSentence();

    [GeneratedRegex("""
        [(\[] (?<answer>(정답|답|Answer)(\s?[:：]|\s?[①-⑩])[^()\[\]]{0,100}) [)\]] \s*\z
        | (?<=\s)(?<!(Wrong|Incorrect|Your|My|Correct|내)[ ])(?<answer>(정답|(Correct[ ])?Answer|ANSWER)\s?[:：]\s?\S.{0,100})\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TrailingAnswer();

    [GeneratedRegex(@"\A(?>\s*)(※ ?)?\[(문제? ?)?(?<first>[0-9]{1,5}) ?[~∼～–-] ?(?<last>[0-9]{1,5})번?\](?=\s|\z|[가-힣])")]
    private static partial Regex Passage();

    [GeneratedRegex("""
        \A(?>\s*)
        ( (use|refer[ ]to|read|consider) [ ][^.?:]{3,60}? [ ](for|to[ ]answer|and[ ]answer) [ ]
          ( the[ ](next|following)[ ](?<count>two|three|four|five|six|[2-9])[ ](questions|problems)
          | ((questions|problems)[ ])? (?<first>[0-9]{1,3}) [ ]?([-–&]|and|to|through)[ ]? (?<last>[0-9]{1,3}) )
        | questions[ ](?<first>[0-9]{1,3}) [ ]?([-–&]|and|to|through)[ ]? (?<last>[0-9]{1,3})
          [ ](refer[ ]to|are[ ]based[ ]on)[ ][^.?:]{3,60} )
        ([.:](?=\s|\z)|\z)
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex PassageSentence();

    [GeneratedRegex("""
        \A(?>\s*) ((?<named>\#{1,6})[ ]+([\p{So}\p{Cs}\uFE0F]{1,4}[ ]?)? | [-*][ ](?=\*\*(Q|문)))? (\*\*)?
        ( [\[【]? (?<named>문제|문항|문|퀴즈|질문|Question|QUESTION|Problem|Q) \.?\s?\#?
          ( ([0-9]{1,2}[.-]){1,2} (?<number>[0-9]{1,3}) 번? ([.):\]】](?![0-9])|(?=[\s*]|\z))
          | (?<number>[0-9]{1,5}) 번? ([.):\]】]|(?=[\s*]|\z)) )
        | [\[【] (?<number>[0-9]{1,5}) (?<style>[\]】])
        | (?<number>[0-9]{1,5}) \\? (?<style>\.\)|번?[.．)]) (?![0-9])
        | (?<number>[0-9]{1,3}) [ ] (?<style>\.) (?=[ ]+\p{L})
        | (?<number>[0-9]{2}) (?<style>[ ]) )
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Numbered();

    [GeneratedRegex("""
        \A(?>([^\p{L}\p{N}\[<]|<(div|p|b|strong|sub|br)\b[^<>]{0,60}>){0,40})
        ( \[ [^\[\]]{0,12} (back[ ]to|(go|return|scroll)[ ]to[ ](the[ ])?top|\btop\b|table[ ]of[ ]contents|위로|목차) [^\[\]]{0,30} \]
          \(\#[^()]{0,100}\)
        | <a[ ]href="\#[^<>]{0,100}> [^<>]{0,40} </a> )
        ([^\p{L}\p{N}<]|</[a-z]{1,6}>){0,40}\z
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Navigation();

    // It begins the remark on the key.
    [GeneratedRegex(@"\A(?<label>[A-Ja-j1-9]) ?<br ?/?>\s*(?=\S)")]
    private static partial Regex BreakAfterLabel();

    [GeneratedRegex(@"\A#{1,6} ")]
    private static partial Regex Heading();

    [GeneratedRegex(@"\A(?>\s*)(- [0-9]{1,2} -|[-<] ?끝 ?[->]|(- ?)?수고(하셨|했| 많으셨)습니다[.!]?( ?-)?)\s*\z")]
    private static partial Regex Footer();

    [GeneratedRegex(@"(\?|(시오|세요)\.?)(\s?[(\[][^()\[\]]{1,20}[)\]])?(\*\*)?\s*\z")]
    private static partial Regex QuestionEnd();

    [GeneratedRegex(@"\A\s*(# |<!--)|^(#{2,6} |\*\*|```|[ \t]*- (\[[ xX]\]|A[.)]))", RegexOptions.Multiline)]
    private static partial Regex MarkdownSign();
}
