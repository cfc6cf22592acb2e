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

    /// <summary>Begins a passage for several questions: <c>[3~4]</c>.</summary>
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

    /// <summary>The number of a numbered line, or of the first question of a passage.</summary>
    public int Number { get; private init; }

    /// <summary>The number of the last question of a passage.</summary>
    public int LastNumber { get; private init; }

    /// <summary>How the number is written, which tells the questions (1.) from the lists within them (1)).</summary>
    public string Style { get; private init; } = "";

    /// <summary>Whether the line ends as a question or an instruction does.</summary>
    public bool Asks => QuestionEnd().IsMatch(Value);

    /// <summary>Whether it can be the first of the questions' numbers. Two digits alone count only as "01".</summary>
    public bool CanStartNumbering => Kind == LineKind.Numbered && Style != Named && (Style != " " || Number == 1);

    /// <summary>Whether this is a page number (<c>- 1 -</c>) or the closing line of an exam.</summary>
    public bool IsFooter => Kind == LineKind.Text && Footer().IsMatch(Text);

    public int Indentation => Text.Length - Text.AsSpan().TrimStart().Length;

    /// <summary>Whether this is a choice that is marked as right: <c>- [x] leader</c> or <c>*b) leader</c>.</summary>
    public bool IsMarked => Kind == LineKind.Choice && Marked().IsMatch(Text);

    /// <summary>Classifies the lines of a text whose line breaks are line feeds.</summary>
    public static List<PastedLine> ReadAll(string text)
    {
        // Outside a Markdown quiz, comments and <summary> tags are a part of a question's code.
        bool hasFolds = text.Contains("<details>", StringComparison.Ordinal);
        string[] lines = CellText.UnifyCircled(MarkdownSign().IsMatch(text) ? RemoveComments(text) : text).Split('\n');
        bool[] isCode = CodeFences.Mark(lines);
        var all = new List<PastedLine>();
        foreach (var (index, line) in lines.Index())
        {
            if (isCode[index])
                all.Add(new(index + 1, line, LineKind.Code, line));
            else
                all.AddRange(SplitOffAnswer(hasFolds ? Unfold(line) : line).Select(part => Classify(index + 1, part)));
        }

        return all;
    }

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

    // Markdown quizzes fold an answer or a hint away. Neither may become a part of the question.
    private static string Unfold(string line) => Details().Replace(line, tag =>
    {
        if (tag.Groups["answer"].Success)
            return "Answer: ";
        return tag.Groups["summary"].Success ? "Explanation: " : "";
    });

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
            return line with { Kind = LineKind.Blank, Text = "", Value = "" };
        if (Keyword().Match(text) is { Success: true } keyword)
        {
            LineKind[] kinds = [LineKind.Answer, LineKind.Explanation, LineKind.Points];
            return line with { Kind = kinds.First(kind => keyword.Groups[kind.ToString()].Success), Value = Rest(text, keyword) };
        }

        if (Passage().Match(text) is { Success: true } range)
        {
            var passage = line with { Kind = LineKind.Passage, Value = Rest(text, range) };
            return passage with { Number = ReadNumber(range, "first"), LastNumber = ReadNumber(range, "last") };
        }

        if (Numbered().Match(text) is { Success: true } numbered)
        {
            string style = numbered.Groups["named"].Success ? Named : numbered.Groups["style"].Value;
            int number = ReadNumber(numbered, "number");
            return line with { Kind = LineKind.Numbered, Value = Rest(text, numbered), Number = number, Style = style };
        }

        if (Heading().Match(text) is { Success: true } heading)
            return line with { Kind = LineKind.Heading, Value = Rest(text, heading) };
        return ChoiceList.StartsWithLabel(text) || CheckBox().IsMatch(text) ? line with { Kind = LineKind.Choice } : line;
    }

    private static int ReadNumber(Match match, string group) => int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

    // In "**Answer: B**" the bold text that begins before the keyword ends after it.
    private static string Rest(string text, Match start)
    {
        string rest = text[start.Length..];
        int closer = start.ValueSpan.Count("**") == 1 ? rest.IndexOf("**", StringComparison.Ordinal) : -1;
        return (closer < 0 ? rest : rest.Remove(closer, 2)).Trim();
    }

    [GeneratedRegex(@"^[ \t]*[-*+] \[(?<tick>[ xX])\] +(\(?[A-Ja-j][.)] )?", RegexOptions.Multiline)]
    public static partial Regex CheckBox();

    [GeneratedRegex(@"\A\s*([-*+] \[[xX]\]|\*[^* ])")]
    private static partial Regex Marked();

    [GeneratedRegex(@"\A(?>\s*)([-_*=─]{3,}\s*)?\z")]
    private static partial Regex Blank();

    [GeneratedRegex(@"(?<!`)<!--.*?((?<end>-->)|\z)", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex("</?details>|(?<summary><summary>(.{0,50}?(?<answer>[Aa]nswer|정답))?.{0,50}?</summary>)")]
    private static partial Regex Details();

    [GeneratedRegex("""
        \A(?>\s*) ([-*>※▶☞■●✅]\s?|\#{1,6}[ ])? (\*\*)? (?<bracket>[\[(<【])?
        ( (?<Answer>정답\s?(및|과)\s?해설|정\s?답표?|모범\s?답안|답안?|answer[ ]key|(correct[ ])?answers?|ans)
        | (?<Explanation>해\s?설|풀이|explanation|feedback|rationale)
        | (?<Points>배점|points) )
        (\*\*)?
        (?(bracket) [\])>】](\s?[:：])?
        | ( \s{0,3}[:：)] | [ ][–-][ ] | (?<=해설)[ ] | (?=\s*\z|\s*[①-⑩]|\t|[ ][1-9A-EOX]번?\s*\z) ) )
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Keyword();

    [GeneratedRegex("""
        [(\[] (?<answer>(정답|답|Answer)(\s?[:：]|\s?[①-⑩])[^()\[\]]{0,100}) [)\]] \s*\z
        | (?<=\s)(?<answer>(정답|Answer|ANSWER)\s?[:：]\s?\S.{0,100})\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TrailingAnswer();

    [GeneratedRegex(@"\A(?>\s*)(※ ?)?\[(문제? ?)?(?<first>[0-9]{1,5}) ?[~∼～–-] ?(?<last>[0-9]{1,5})번?\](?=\s|\z|[가-힣])")]
    private static partial Regex Passage();

    [GeneratedRegex("""
        \A(?>\s*) (?<named>\#{1,6}[ ])? (\*\*)?
        ( [\[【]? (?<named>문제|문항|문|Question|Q) \.?\s? (?<number>[0-9]{1,5}) 번? ([.):\]】]|(?=[\s*]|\z))
        | [\[【] (?<number>[0-9]{1,5}) (?<style>[\]】])
        | (?<number>[0-9]{1,5}) \\? (?<style>번?[.．)]) (?![0-9])
        | (?<number>[0-9]{2}) (?<style>[ ]) )
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Numbered();

    [GeneratedRegex(@"\A#{1,6} ")]
    private static partial Regex Heading();

    [GeneratedRegex(@"\A(?>\s*)(- [0-9]{1,2} -|[-<] ?끝 ?[->]|(- ?)?수고(하셨|했| 많으셨)습니다[.!]?( ?-)?)\s*\z")]
    private static partial Regex Footer();

    [GeneratedRegex(@"(\?|(시오|세요)\.?)(\s?[(\[][^()\[\]]{1,20}[)\]])?\s*\z")]
    private static partial Regex QuestionEnd();

    [GeneratedRegex(@"\A\s*(# |<!--)|^(#{2,6} |\*\*|```|[ \t]*- (\[[ xX]\]|A[.)]))", RegexOptions.Multiline)]
    private static partial Regex MarkdownSign();
}
