using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Grades;

/// <summary>A column beside the people of a file, with what its title says.</summary>
/// <param name="Index">Its index in <see cref="RosterRow.Others"/>.</param>
/// <param name="Column">Its letter, title and an example.</param>
/// <param name="Name">The title without what an LMS adds to the name of an assignment.</param>
/// <param name="Maximum">The maximum points that the file states for the column; null if it states none.</param>
public sealed partial record GradeColumn(int Index, SheetColumn Column, string Name, decimal? Maximum)
{
    private const string Points = "(?<maximum>[0-9]{1,6}([.,][0-9]{1,5})?)";
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>The last column of our own export that is not an assignment: the total.</summary>
    private const string OwnTotalLetter = "F";

    /// <summary>Whether it holds letters or feedback for the assignment, not points.</summary>
    internal bool IsText { get; private init; }

    /// <summary>Whether it is the total of an exported gradebook, which has an assignment's name only by chance.</summary>
    internal bool IsOwnTotal { get; private init; }

    internal static GradeColumn FromTitle(int index, SheetColumn column, bool isOwnGradebook)
    {
        if (isOwnGradebook)
        {
            var points = OwnPoints().Match(column.Title);
            if (points.Success) return new(index, column, points.Groups["name"].Value, ParseMaximum(points.Groups["maximum"].Value));
            return new(index, column, column.Title, 100) { IsOwnTotal = column.Letter == OwnTotalLetter };
        }

        string name = column.Title;
        decimal? maximum = ParseMaximum(column.MaximumPoints);
        var stated = new[] { Blackboard(), Brightspace(), InBrackets(), AfterSlash() }
            .Select(pattern => pattern.Match(column.Title))
            .FirstOrDefault(match => match.Success);
        if (stated is not null) return new(index, column, stated.Groups["name"].Value, maximum ?? ParseMaximum(stated.Groups["maximum"].Value));

        if (Moodle().Match(name) is { Success: true } moodle)
        {
            if (moodle.Groups["percent"].Success) maximum = 100;
            return new(index, column, moodle.Groups["name"].Value, maximum) { IsText = moodle.Groups["text"].Success };
        }

        if (Percent().Match(name) is { Success: true } percent) return new(index, column, percent.Groups["name"].Value, 100);
        if (CanvasId().Match(name) is { Success: true } canvas) name = canvas.Groups["name"].Value;
        return new(index, column, name, maximum ?? (PercentWord().IsMatch(name) ? 100 : null));
    }

    /// <summary>
    /// The form in which titles are compared: without case, blanks and signs, but with a mark between digits, because "Quiz 1.1" is not "Quiz 11".
    /// </summary>
    internal static string Key(string title)
    {
        string marked = BetweenDigits().Replace(title.Normalize(NormalizationForm.FormKC), "\0");
        return string.Concat(marked.Where(letter => char.IsLetterOrDigit(letter) || letter is '\0' or '+' or '#')).ToUpperInvariant();
    }

    internal static decimal? ParseMaximum(string text)
    {
        string plain = GradeValue.Parse(text.TrimEnd('점')).Text;
        return decimal.TryParse(plain, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal maximum) && maximum > 0 ? maximum : null;
    }

    // Midterm (/80)
    [GeneratedRegex(@"^(?<name>.+) \(/" + Points + @"\)$", Options)]
    private static partial Regex OwnPoints();

    // Midterm [Total Pts: 40 Score] |12345. A column shown as a percentage holds no points.
    [GeneratedRegex(@"^(?<name>.+?) ?\[(Total Pts|총점): ?(up to )?" + Points + @"( (Score|점수))?\]( ?\|[0-9]+)?$", Options)]
    private static partial Regex Blackboard();

    // Midterm Points Grade <Numeric MaxPoints:40 Weight:25>
    [GeneratedRegex(@"^(?<name>.+?) Points Grade( <[^<>]*MaxPoints:" + Points + "[^<>]*>)?$", Options)]
    private static partial Regex Brightspace();

    // 중간고사(40점), 점수 (40점 만점), 점수(만점 40), Midterm (out of 40), Midterm (40 pts), Midterm (/40)
    [GeneratedRegex(
        @"^(?<name>.+?) ?[(\[]((/|out of|max\.?|만점|배점):? ?" + Points + " ?점?|" + Points + @" ?(점( ?만점)?|만점|pts?|points))[)\]]$", Options)]
    private static partial Regex InBrackets();

    // Grade/40.00 of Moodle's quiz report. Only after a word for the grade: "Quiz 3/15" may be a date.
    [GeneratedRegex("^(?<name>grade|score|points|성적|점수) ?/ ?" + Points + "$", Options)]
    private static partial Regex AfterSlash();

    // Quiz: Midterm (Real)
    [GeneratedRegex(
        @"^([^:]{1,30}: ?)?(?<name>.+?) ?\((real|실제|실점수|실수|(?<percent>percentage|백분율)|(?<text>letter|문자|feedback|피드백))\)$", Options)]
    private static partial Regex Moodle();

    [GeneratedRegex(@"^(?<name>.+?) ?\(%\)$", Options)]
    private static partial Regex Percent();

    // Percent Correct, Score %, 백분율. The 30 % of "Midterm (30%)" is a weight.
    [GeneratedRegex("(?<![0-9] ?)(%|percent(age)?(?![a-z]))|백분율|득점률", Options)]
    private static partial Regex PercentWord();

    // Midterm (501): the number is Canvas's id of the assignment.
    [GeneratedRegex(@"^(?<name>.+?) ?\([0-9]+\)$", Options)]
    private static partial Regex CanvasId();

    [GeneratedRegex(@"(?<=[0-9])[^\p{L}0-9]+(?=[0-9])")]
    private static partial Regex BetweenDigits();
}
