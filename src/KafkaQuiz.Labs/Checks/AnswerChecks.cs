using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The learner's answers. What is expected is not told: the answer itself would be.</summary>
internal static partial class AnswerChecks
{
    /// <summary>An answer may repeat these words of its question. They are never shown, so rewording a verdict changes no grade.</summary>
    private static readonly LocalizedText anyQuestion = new("정답을 입력해야 합니다.", "You must enter the correct answer.");

    public static Phrase Expected { get; } = new($"정답을 입력해{Must}", $"You {Must} enter the correct answer.");

    public static CheckVerdict Evaluate(AnswerGiven check, Scene scene)
    {
        var expected = Words.Text($"답을 입력해{Must}", $"You {Must} enter an answer.");
        return Find(check.Answer, scene) is { } answer
            ? CheckVerdict.Of(Judge(check, answer, true), expected, Said(answer, isAccepted: true), Source(answer))
            : NotAnswered(check.Answer, expected, scene);
    }

    public static CheckVerdict Evaluate(AnswerText check, Scene scene)
    {
        var expected = Expected;
        if (Find(check.Answer, scene) is not { } answer) return NotAnswered(check.Answer, expected, scene);
        if (Waits(answer, scene, expected) is { } waiting) return waiting;
        var holds = Readings(answer).Any(text => check.CaseMatters ? check.Text.Holds(text) : Lower(check.Text).Holds(text.ToLowerInvariant()));
        return CheckVerdict.Of(Judge(check, answer, holds), expected, Said(answer, holds), Source(answer));
    }

    public static CheckVerdict Evaluate(AnswerNumber check, Scene scene)
    {
        var expected = Expected;
        if (Find(check.Answer, scene) is not { } answer) return NotAnswered(check.Answer, expected, scene);
        if (Waits(answer, scene, expected) is { } waiting) return waiting;
        if (answer.Number is not { } number)
            return CheckVerdict.Of(Judge(check, answer, false), expected, NoNumber(answer), Source(answer));
        var holds = (check.EqualTo is not { } equal || Allows(check.Tolerance, equal, number))
            && (check.AtLeast is not { } least || number >= least)
            && (check.AtMost is not { } most || number <= most);
        return CheckVerdict.Of(Judge(check, answer, holds), expected, Said(answer, holds), Source(answer));
    }

    public static CheckVerdict Evaluate(AnswerFact check, Scene scene)
    {
        var expected = Expected;
        if (Find(check.Answer, scene) is not { } answer) return NotAnswered(check.Answer, expected, scene);
        if (Waits(answer, scene, expected) is { } waiting) return waiting;
        var earlier = EarlierFacts.List(check, scene).Select(value => Compare(check, answer, value)).ToList();
        if (earlier.Find(compared => compared.Outcome == CheckOutcome.Holds) is { } accepted) return accepted;
        if (FactReading.TryRead(check.Fact, scene, expected, out var fact, out var verdict)) return Compare(check, answer, fact);

        // If a later task has deleted the topic, the answer is what is wrong.
        return verdict.Outcome == CheckOutcome.Fails && earlier.Count > 0 ? earlier[0] : verdict;
    }

    private static CheckVerdict Compare(AnswerFact check, AnswerSeen answer, FactSeen fact)
    {
        var expected = Expected;
        if (fact.Number is not { } actual)
        {
            var isInOrder = fact.IsInOrder;
            var holds = fact.Texts.Any(text => Readings(answer).Any(said => isInOrder ? IsSameList(text, said) : ConfigValue.Same(text, said)));
            return CheckVerdict.Of(Judge(check, answer, holds), expected, Said(answer, holds), fact.Source);
        }
        // Where names are asked for, as of versions, a number may stand for one.
        if ((answer.Number ?? NumberReader.Read(answer.Text).Value) is not { } number)
            return CheckVerdict.Of(Judge(check, answer, false), expected, NoNumber(answer), fact.Source);
        bool isClose = Allows(check.Tolerance, actual, number);
        return CheckVerdict.Of(Judge(check, answer, isClose), expected, Said(answer, isClose), fact.Source);
    }

    /// <summary>What the learner answered, and whether that is accepted.</summary>
    public static Phrase Observed(string id, bool isAccepted, Scene scene) =>
        Find(id, scene) is { } answer ? Said(answer, isAccepted) : Words.NoAnswer;

    /// <summary>The same for answers that are graded together and not accepted. It does not say which is wrong.</summary>
    public static Phrase ObservedTogether(IEnumerable<string> ids, Scene scene) => ids.Any(id => Find(id, scene) is null)
        ? Words.Text("아직 답하지 않은 질문이 있습니다.", "You have not answered all of this task's questions yet.")
        : Words.Text(
            "틀린 답이 있습니다. 이 단계의 답은 모두 맞아야 인정됩니다.",
            "At least one answer is wrong. They count only when all of them are correct.");

    // In plain characters: an answer that looks like the right one is the right one.
    private static AnswerSeen? Find(string id, Scene scene) =>
        scene.Now.Answers.GetValueOrDefault(id) is { } answer && TypedText.Plain(answer.Text) is var text && !string.IsNullOrWhiteSpace(text) ? answer with { Text = text } : null;

    private static CheckVerdict? Waits(AnswerSeen answer, Scene scene, Phrase expected) => answer.CountsFrom is { } from && from > scene.Now.TakenAt
        ? CheckVerdict.Unknown(new NotGradable(NotGradableCause.AnswerWaits, $"{(from - answer.At).TotalSeconds:0}"), expected, Source(answer))
        : null;

    private static CheckVerdict NotAnswered(string id, Phrase expected, Scene scene) =>
        CheckVerdict.Of(Subject.OfAnswer(id).Missing(Quantities.Answer), expected, Words.NoAnswer, new("Answer", "", scene.Now.TakenAt));

    /// <summary>The key stays out of the requirement, because many spellings match it.</summary>
    private static Measurement Judge(Check check, AnswerSeen answer, bool isRight) =>
        Subject.OfAnswer(check.Answers[0]).Condition(Quantities.Answer, answer.Text.Trim(), isRight);

    private static Source Source(AnswerSeen answer) => new("Answer", "", answer.At);

    private static Phrase Said(AnswerSeen answer, bool isAccepted) => isAccepted
        ? Words.Text($"입력한 답은 '{answer.Text.Trim()}'입니다.", $"You answered '{answer.Text.Trim()}'.")
        : Words.Text($"입력한 답 '{answer.Text.Trim()}'은 정답이 아닙니다.", $"Your answer '{answer.Text.Trim()}' is not correct.");

    private static Phrase NoNumber(AnswerSeen answer) =>
        Words.Text($"입력한 답 '{answer.Text.Trim()}'은 숫자가 아닙니다.", $"Your answer '{answer.Text.Trim()}' is not a number.");

    /// <summary>
    /// An answer as it was typed, without the quotes around it, without the label that a tool shows before it (<c>ClusterId: …</c>), and
    /// without the wording that any answer may have (<c>…입니다.</c>).
    /// </summary>
    private static IEnumerable<string> Readings(AnswerSeen answer)
    {
        var text = answer.Text.Trim();
        string withoutLabel = text[(text.LastIndexOf(": ", StringComparison.Ordinal) + 1)..];
        return new[] { text, withoutLabel }
            .SelectMany(form => new[] { form.Trim(), form.Trim(' ', '`', '"', '\'') })
            .Concat(WithoutWording(text));
    }

    /// <summary>An iterator, so that an answer that is right as it stands is not parsed at every snapshot.</summary>
    private static IEnumerable<string> WithoutWording(string text)
    {
        yield return new TextReading(text, new(() => QuestionContext.For(anyQuestion))).Core;
    }

    /// <summary>
    /// Ignores whatever stands between the items. Also accepts words around the ids (<c>broker 2, broker 3</c>, <c>2번, 3번</c>), and the
    /// partition before each (<c>0:2, 1:3</c>).
    /// </summary>
    private static bool IsSameList(string list, string said)
    {
        if (string.Equals(Joined(list), Joined(said), StringComparison.OrdinalIgnoreCase)) return true;
        string[] items = list.Split(',');
        var numbers = Digits().Matches(said).Select(match => match.Value).ToList();
        return numbers.SequenceEqual(items) || numbers.SequenceEqual(items.SelectMany((item, index) => new[] { $"{index}", item }));
    }

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();

    private static string Joined(string list) => string.Concat(list.Where(char.IsLetterOrDigit));

    private static bool Allows(Tolerance tolerance, decimal answer, decimal given)
    {
        try
        {
            return tolerance.Allows(answer, given);
        }
        catch (OverflowException)
        {
            return false;
        }
    }

    private static TextCondition Lower(TextCondition condition) => new(
        condition.EqualTo?.ToLowerInvariant(),
        condition.OneOf?.Select(one => one.ToLowerInvariant()).ToList(),
        condition.Contains?.ToLowerInvariant(),
        condition.Not?.ToLowerInvariant());
}
