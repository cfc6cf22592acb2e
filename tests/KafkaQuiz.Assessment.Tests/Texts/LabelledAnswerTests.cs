using System.Globalization;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Tests.Replay;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Tests.Texts;

/// <summary>
/// Model-labelled answers to the course's questions, written without seeing the keys or the grader. In an answer, <c>|</c> separates
/// the blanks and <c>*</c> stands for the right option of a menu.
/// </summary>
public sealed class LabelledAnswerTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("typed-answers-tune.tsv")]
    [InlineData("typed-answers-held-out.tsv")]
    public void At_least_98_percent_of_right_answers_earn_full_marks_and_no_wrong_one_does(string file)
    {
        var rows = ReadRows(file);
        var misgraded = rows.Where(row => Grade(row).IsRight != (row[3] == "right")).ToLookup(row => row[3]);
        foreach (string[] row in misgraded.SelectMany(group => group))
            output.WriteLine($"{row[3]}\t{row[0]}\t{row[4]}\t{Grade(row).Problem?.En}");

        int right = rows.Count(row => row[3] == "right");
        int accepted = right - misgraded["right"].Count();
        output.WriteLine($"Accepted {accepted} of {right} right and {misgraded["wrong"].Count()} of {rows.Count - right} wrong answers.");
        Assert.Empty(misgraded["wrong"]);
        Assert.InRange(accepted, right * 98 / 100, right);
    }

    // Unlike the others, these were written with knowledge of the grader. The accepted wrong ones have the right number and a wrong word.
    [Fact]
    public void Of_200_answers_to_the_optional_chapters_only_the_known_ones_are_misgraded() => Assert.Equal(
        ["--group connect-backup", "t=345", "12 more threads", "1800 per partition"],
        ReadRows("typed-answers-units.tsv").Where(row => Grade(row).IsRight != (row[3] == "right")).Select(row => row[4]));

    private static List<string[]> ReadRows(string file)
    {
        using var reader = new StreamReader(typeof(LabelledAnswerTests).Assembly.GetManifestResourceStream(file)!);
        return [.. reader.ReadToEnd().ReplaceLineEndings("\n").TrimEnd('\n').Split('\n').Skip(1).Select(line => line.Split('\t'))];
    }

    private static GradedResponse Grade(string[] row)
    {
        var variant = BankReplayTests.Course.Question(row[0])!.Vary(ulong.Parse(row[1], CultureInfo.InvariantCulture));
        if (variant is not ClozeVariant cloze) return Grader.Grade(variant, Response.Of("text", row[4]));
        var fields = cloze.Blanks.Zip(row[4].Split('|'), (blank, typed) =>
            (blank.Field, new[] { typed == "*" ? blank.RightValue : typed }));
        return Grader.Grade(variant, Response.Of([.. fields]));
    }
}
