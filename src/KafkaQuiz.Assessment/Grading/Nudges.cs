using System.Text.RegularExpressions;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Something that is off in an answer, for a learner who may give another one.</summary>
/// <param name="About">The parts of the answer that it is about, Markdown without blocks; empty where it is about the whole.</param>
/// <param name="Text">What is off, Markdown.</param>
public sealed record Nudge(IReadOnlyList<LocalizedText> About, LocalizedText Text);

/// <summary>Says what is off in an answer without saying what is right: of the author's reasons only those for what the learner gave.</summary>
public static class Nudges
{
    private static readonly LocalizedText notRight = new("맞지 않습니다.", "Incorrect.");

    private static readonly LocalizedText notWanted = new("여기에는 필요하지 않습니다.", "Not needed here.");

    private static readonly LocalizedText notMatched = new("짝이 맞지 않습니다.", "Not a match.");

    private static readonly LocalizedText otherTool = new("이 작업에 쓰는 도구가 아닙니다.", "That is not the right tool.");

    private static readonly LocalizedText moreMissing = new("빠진 것이 있습니다.", "Something is missing.");

    private static readonly LocalizedText moreRight = new("정답이 더 있습니다.", "More options apply.");

    private static readonly LocalizedText lookAgain = new(
        "문제에서 말한 조건과 맞지 않습니다. 조건을 하나씩 다시 확인해 보세요.", "This does not fit the question. Go through its conditions once more.");

    /// <summary>At least one for an answer that was graded and is not right; none for any other.</summary>
    public static IReadOnlyList<Nudge> Of(QuestionVariant variant, GradedResponse graded)
    {
        if (graded.Status != GradeStatus.Graded || graded.IsRight) return [];
        if (graded.Mistake is { } mistake && !Tells(mistake.Why, Answers(variant, graded))) return [new Nudge([], mistake.Why)];

        List<PartVerdict> wrong = [.. graded.Parts.Where(part => !part.Right)];
        List<Nudge> nudges = variant switch
        {
            SingleChoiceVariant single => Chosen(single.Choices, wrong),
            MultipleChoiceVariant many when wrong.Exists(part => many.Choices.Any(choice => choice.Correct && choice.Key == part.Key)) => [.. Chosen(many.Choices, wrong), new([], moreRight)],
            MultipleChoiceVariant many => Chosen(many.Choices, wrong),
            ClozeVariant => [new([.. graded.Parts.Index().Where(part => !part.Item.Right).Select(part => Blank(part.Index + 1))], notRight)],
            OrderingVariant => [new([], Order(graded.Parts))],
            MatchingVariant matching => [new([.. matching.Lefts.Where(left => wrong.Exists(part => part.Key == left.Key)).Select(left => left.Text)], notMatched)],
            // Each tool has options of its own: before it is the right one nothing can be said of them.
            CommandVariant when wrong.Find(part => part is { Key: "tool", Given: not null }) is { } tool => [new([Code(tool.Given!)], otherTool)],
            CommandVariant or ConfigVariant => Written(wrong),
            AssignmentVariant { HasManyAnswers: false } => [new([.. wrong.Select(part => Code(LocalizedText.Same(part.Key)))], notRight)],
            AssignmentVariant or TrueFalseVariant or NumericVariant or ShortTextVariant or EssayVariant => [],
        };
        return nudges.Count > 0 ? nudges : [new Nudge([], lookAgain)];
    }

    // Why what was chosen should not have been.
    private static List<Nudge> Chosen(IReadOnlyList<VariantChoice> choices, List<PartVerdict> wrong)
    {
        var off = choices.Where(choice => wrong.Exists(part => part.Key == choice.Key)).ToLookup(choice => choice.Correct);
        string[] open = [.. off[true].SelectMany(choice => new[] { choice.Text.Ko, choice.Text.En })];
        return [.. off[false].Select(choice => new Nudge([choice.Text], Tells(choice.Why, open) ? lookAgain : choice.Why))];
    }

    // The parts stand in the right order, each with the place that its item was given.
    private static LocalizedText Order(IReadOnlyList<PartVerdict> parts)
    {
        int right = parts.TakeWhile(part => part.Given == part.Expected).Count();
        return right == 0
            ? new LocalizedText("첫 번째 항목부터 순서가 틀렸습니다.", "The first item is in the wrong position.")
            : new LocalizedText($"앞의 {right}개는 순서가 맞습니다. 그다음부터 다시 보세요.", $"Correct up to position {right}. Check the rest.");
    }

    // Options of a command, lines of a configuration. What is missing is not named: that would be the answer.
    private static List<Nudge> Written(List<PartVerdict> wrong)
    {
        string[] missing = [.. wrong.Where(part => part.Given is null).Select(part => part.Key)];
        List<Nudge> nudges =
        [
            .. wrong.Where(part => part.Given is not null)
                .GroupBy(part => part.Why is { } why && !Tells(why, missing) ? why : part.Expected is null ? notWanted : notRight)
                .Select(some => new Nudge([.. some.Select(part => Code(part.Key == "arguments" ? part.Given! : LocalizedText.Same(part.Key)))], some.Key)),
        ];
        if (missing.Length > 0) nudges.Add(new Nudge([], moreMissing));
        return nudges;
    }

    private static LocalizedText Blank(int number) => new($"빈칸 {number}", $"Blank {number}");

    // It may be what the learner typed: a backquote would end the mark.
    private static LocalizedText Code(LocalizedText text) => text.Select(plain => "`" + plain.Replace('`', '\'') + "`");

    /// <summary>What is to be written, as far as a reason could say it.</summary>
    private static string[] Answers(QuestionVariant variant, GradedResponse graded) => variant switch
    {
        NumericVariant numeric => [new Value.Number(numeric.Answer).ToString()],
        ShortTextVariant text => [.. text.Matches.Answers],
        _ => graded.RightText?.Split('\n') ?? [],
    };

    // An author may have put the answer into a reason ("it is `CURRENT-OFFSET`"), to be read when all is told.
    private static bool Tells(LocalizedText why, string[] answers) => answers.Any(answer => Names(why.Ko, answer) || Names(why.En, answer));

    private static bool Names(string text, string answer) =>
        Plain(answer) is { Length: > 0 } sought
        && Regex.IsMatch(Plain(text), $@"(?<![A-Za-z0-9_.-]){Regex.Escape(sought)}(?![A-Za-z0-9_-]|\.[0-9])", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    // Without marks of code and digit grouping.
    private static string Plain(string text) => text.Replace("`", "", StringComparison.Ordinal).Replace(",", "", StringComparison.Ordinal).Trim(' ', '.');
}
