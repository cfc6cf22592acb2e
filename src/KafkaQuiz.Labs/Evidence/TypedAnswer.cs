using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>Reads what a learner wrote down for a lab's question. Pages, the API, the command line and replays read alike, so that they judge alike.</summary>
public static partial class TypedAnswer
{
    /// <summary>Longest answer, characters.</summary>
    public const int Longest = 500;

    /// <returns>Why it cannot be kept, or null. Nothing but space is no answer: <paramref name="answer"/> is null then.</returns>
    public static LocalizedText? Read(LabAnswer asked, string typed, DateTimeOffset now, out AnswerSeen? answer)
    {
        answer = null;
        var text = typed.Trim();
        if (text.Length == 0) return null;
        if (text.Length > Longest) return new($"{Longest}자 이내로 입력하세요.", $"Enter at most {Longest} characters.");
        decimal? number = null;
        switch (asked.Kind)
        {
            case AnswerKind.Number:
                var reading = new NumberAnswer(new(() => QuestionContext.For(asked.Ask)), asked.Unit, null).Read(text);
                number = reading.Value ?? NumberReader.Read(Label().Replace(text, ""), asked.Unit).Value;
                if (number is null) return reading.Problem;
                if (reading.Value is null && CountedThings.FindProblem(text, QuestionContext.For(asked.Ask)) is { } other) return other;
                break;
            case AnswerKind.Choice when asked.Choices.All(choice => choice.Value != text):
                return new("보기 중에서 고르세요.", "Choose one of the options.");
        }
        answer = new AnswerSeen(text, number, now);
        return null;
    }

    /// <summary>What tools and people write around an id or a count: <c>LeaderEpoch: 37</c>, <c>broker 2</c>, <c>2번 브로커</c>.</summary>
    /// <remarks>Unlike in a quiz, the question need not use these words, because the answer is copied from a tool's output.</remarks>
    [GeneratedRegex(
        """
        ^( "?[a-z][a-z_-]*"?\s*[:=]\s*
         | (broker|node|controller|partition|offset|epoch|level)(\s+id)?\s+
         | (브로커|노드|컨트롤러|파티션|오프셋|에포크|레벨)\s* )(?=[0-9])
        | (?<=[0-9])\s*번(\s*(브로커|노드|컨트롤러|파티션))?$
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Label();
}
