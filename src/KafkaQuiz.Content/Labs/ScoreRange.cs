using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>The score that a wrong attempt deserves, in percent of the lab's points. Both ends are included.</summary>
public sealed record ScoreRange(decimal From, decimal To)
{
    internal static Key Key { get; } = Key.Optional("score", new ListShape(NumberShape.Whole(0, 100), 2, 2));

    internal static ScoreRange? Read(YamlNode attempt) =>
        attempt["score"]?.Items is [var from, var to] ? new(ItemReader.Number(from, 0), ItemReader.Number(to, 0)) : null;

    /// <param name="wrongAttempts">A <c>wrong</c> list, if there is one.</param>
    /// <param name="faults">Where errors go.</param>
    internal static void Check(YamlNode? wrongAttempts, FaultList faults)
    {
        foreach (var attempt in wrongAttempts?.Items ?? [])
        {
            if (Read(attempt) is { } range && range.From > range.To)
                faults.Error(attempt["score"]!, "bad-range", "낮은 점수를 먼저 쓰세요.", "Write the lower score first.");
        }
    }

    public bool Contains(decimal percent) => From <= percent && percent <= To;

    public override string ToString() => FormattableString.Invariant($"{From:0}–{To:0}%");
}
