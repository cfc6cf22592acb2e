using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>What the headers of a sheet mean: the usual Korean and English ones, and those of Kahoot, Blooket and Udemy.</summary>
internal static partial class ColumnTitles
{
    private const int MaxLength = 200;

    // Each of these roles has one column. An earlier name wins: beside 문제내용, the column 문제 holds a number.
    private static readonly (ColumnRole Role, string Names)[] singleRoles =
    [
        (ColumnRole.Question, "문제내용 문항내용 문제 질문 발문 문항 QUESTIONTEXT QUESTION PROMPT STEM"),
        (ColumnRole.Answer, "정답 정답번호 정답인덱스 답 모범답안 CORRECTANSWER CORRECTANSWERS CORRECTRESPONSE CORRECTOPTION ANSWER ANSWERKEY "
            + "ANSWERINDEX CORRECTINDEX CORRECTANSWERINDEX RIGHTANSWER CORRECT KEY"),
        (ColumnRole.Explanation, "해설 풀이 설명 OVERALLEXPLANATION EXPLANATION FEEDBACK"),
        (ColumnRole.Points, "배점 점수 POINTS POINT MARKS SCORE"),
        (ColumnRole.Source, "출처 SOURCE"),
        (ColumnRole.Choices, "선택지 선지 보기 CHOICES OPTIONS ANSWERCHOICES ANSWEROPTIONS"),
        (ColumnRole.Kind, "문제유형 문항유형 유형 QUESTIONTYPE TYPE KIND"),
    ];

    public static ColumnRole[] FindRoles(string[] titles)
    {
        string[] names = [.. titles.Select(Normalize)];
        string[] gists = [.. titles.Select(FindGist)];
        ColumnRole[] roles = [.. names.Select(FindRepeatedRole)];
        foreach (var (role, known) in singleRoles)
        {
            int column = known.Split(' ').Select(name => Array.IndexOf(names, name)).FirstOrDefault(found => found >= 0, -1);

            // A long title counts where no column has a short one, and no other says the same.
            bool isOpen = column < 0 && !(role == ColumnRole.Choices && roles.Contains(ColumnRole.Choice));
            var fitting = gists.Index().Where(gist => roles[gist.Index] == ColumnRole.Ignore && known.Split(' ').Contains(gist.Item));
            if (isOpen && fitting.ToList() is [var onlyFitting])
                column = onlyFitting.Index;
            if (column >= 0)
                roles[column] = role;
        }

        // A single "Answer (1)" is no choice, since there would be others.
        var numbered = Array.FindAll(names, name => name.StartsWith("ANSWER", StringComparison.Ordinal) && Numbered().IsMatch(name));
        if (numbered is [var only] && !roles.Contains(ColumnRole.Answer))
            roles[Array.IndexOf(names, only)] = ColumnRole.Answer;

        // Beside numbered choices, a column of wrong answers is a note.
        bool hasChoices = roles.Contains(ColumnRole.Choice) || roles.Contains(ColumnRole.Choices);
        return hasChoices ? [.. roles.Select(role => role == ColumnRole.Distractor ? ColumnRole.Ignore : role)] : roles;
    }

    /// <summary>The number of the choice that a column holds or gives feedback for; null if its header has none.</summary>
    public static int? FindNumber(string title) =>
        Numbered().Match(Normalize(title)) is { Success: true } found ? CellText.ParseLabel(found.Groups["label"].Value) : null;

    /// <summary>The sign between the choices of one cell, as in "Options (separated by ;)"; null if the header names none.</summary>
    public static char? FindSeparator(string title)
    {
        var found = Separator().Match(title);
        if (found.Groups["comma"].Success)
            return ',';
        return found.Groups["semicolon"].Success ? ';' : found.Success ? '|' : null;
    }

    /// <summary>Whether a column only numbers the rows or sets the timer of a game, so that nothing is lost with it.</summary>
    public static bool IsIrrelevant(string title) =>
        Normalize(title) is "번호" or "순번" or "문제번호" or "문항번호" or "NO" or "#" or "QUESTION#" || IsTimer(title);

    public static bool IsTimer(string title) => Normalize(title) == "TIMELIMIT";

    public static bool IsImage(string title) =>
        Normalize(title) is "그림" or "이미지" or "IMAGE" or "IMAGEURL" or "IMAGELINK" or "QUESTIONIMAGE";

    /// <summary>Whether a column classifies the questions, and so cannot hold a choice.</summary>
    public static bool IsMetadata(string title) => Metadata().IsMatch(Normalize(title));

    /// <summary>Whether the header of the answers says that they count from 0 or from 1, as in 정답번호(0-3); null if it does not.</summary>
    public static bool? CountsFromZero(string title) =>
        FirstNumber().Match(CellText.ToHalfWidth(title)) is { Success: true } found ? found.Groups["first"].Value != "1" : null;

    /// <summary>Whether the header of the answers calls them an index or mentions a 0, so that they may count from 0.</summary>
    public static bool IsIndex(string title) => IndexHint().IsMatch(title);

    /// <summary>Whether a header shows that the sheet's answers are always the numbers of choices.</summary>
    public static bool ImpliesNumbers(string title) =>
        Normalize(title) is "정답번호" or "ANSWEROPTION1" || title.StartsWith("Correct answer(s)", StringComparison.OrdinalIgnoreCase);

    private static ColumnRole FindRepeatedRole(string name)
    {
        if (Numbered().Match(name) is { Success: true } numbered)
            return numbered.Groups["feedback"].Success ? ColumnRole.Feedback : ColumnRole.Choice;
        if (Distractor().IsMatch(name))
            return ColumnRole.Distractor;
        bool isPassage = name is "지문" or "제시문" or "예문" or "보기" or "코드" or "PASSAGE" or "CONTEXT" or "SCENARIO" or "CODE" or "CODESNIPPET";
        return isPassage ? ColumnRole.Passage : ColumnRole.Ignore;
    }

    private static string FindGist(string title) => title.Length > MaxLength ? "" : Normalize(Padding().Replace(title, " "));

    // Parentheses hold a remark, as in 정답(1~4), unless they hold the number of a choice, as in 보기(1).
    private static string Normalize(string title)
    {
        string written = title.Length > MaxLength ? "" : CellText.ToHalfWidth(title).ToUpperInvariant();
        written = RangeOfLabels().Replace(written, "");
        string whole = Punctuation().Replace(written, "");
        return Numbered().IsMatch(whole) ? whole : Punctuation().Replace(Remark().Replace(written, ""), "");
    }

    [GeneratedRegex(@"\([^()]+\)|\s[-–]\s.*", RegexOptions.Singleline)]
    private static partial Regex Remark();

    // What a long title adds to a short one: "Wording of the question", "Options, separated by |", "정답을 입력하세요".
    [GeneratedRegex("""
        \b(wording|text|body|content|statement|letter|list|full|quiz|possible|enter|write|please|here|your|the|of)\b
        | \bnumber(?=[ ]of[ ]the[ ](correct|right)) | \b(to|for)[ ](the|this)[ ](correct[ ])?(question|answer)\b
        | ([,\n\[] | \b(separated|shown|displayed)\b) .* | [을를]?[ ]?(입력|작성|적어).* | 본문 | 목록 | 텍스트
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex Padding();

    [GeneratedRegex("""
        separated[ ](by|with)[ ](a[ ])?["']?((?<comma>,|comma)|(?<semicolon>;|semicolon)|\||pipe)
        | ((?<comma>쉼표|comma)|(?<semicolon>;|세미콜론|semicolon)|\||pipe) ["']? ([ -]separated|[ ]?으?로[ ]구분)
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase)]
    private static partial Regex Separator();

    // Without its dash, "Answer (1-4)" would be the 14th choice.
    [GeneratedRegex(@"\([0-9A①] ?[-–~.]{1,2} ?[0-9B-J②-⑩]\)|(?<=\s)[01A①][-–~][2-9B-J②-⑩]\z")]
    private static partial Regex RangeOfLabels();

    [GeneratedRegex("^(오답(보기|선택지)?|(INCORRECT|WRONG)(ANSWER|OPTION|CHOICE)?|DISTRACTOR)([0-9]{1,2}|[A-J])?$")]
    private static partial Regex Distractor();

    [GeneratedRegex(@"[\s_.*()<>-]")]
    private static partial Regex Punctuation();

    [GeneratedRegex("""
        ^( (보기|선택지|선지|답안|CHOICE|OPTION|ANSWER|ANSWEROPTION|(?<feedback>해설|EXPLANATION|FEEDBACK)) (?<label>[0-9]{1,2}|[A-J]|[①-⑩])
         | (?<label>[1-9])번?(보기)?
         | (?<label>[A-J]|[①-⑩]) )$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Numbered();

    [GeneratedRegex(
        @"(?<![0-9])(?<first>[01]|zero) ?((-|–|~|\.\.|to) ?[1-9]|부터|-?based|-?indexed)|from (?<first>[01])", RegexOptions.IgnoreCase)]
    private static partial Regex FirstNumber();

    [GeneratedRegex("난이도|단원|분류|과목|주차|영역|태그|비고|출제|메모|^장$|^ID$|DIFFICULTY|LEVEL|CHAPTER|CATEGORY|TOPIC|DOMAIN|TAG|NOTE|AUTHOR|WEEK")]
    private static partial Regex Metadata();

    [GeneratedRegex("index|인덱스|(?<![0-9])0(?![0-9])", RegexOptions.IgnoreCase)]
    private static partial Regex IndexHint();
}
