using System.Text.Json.Serialization;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>What the learner wrote down.</summary>
/// <param name="Text">As typed, or the value of the choice; empty where an answer was cleared.</param>
/// <param name="Number">The number that it was read as; null for the other kinds.</param>
/// <param name="At">When it was saved, UTC.</param>
public sealed record AnswerSeen(string Text, decimal? Number, DateTimeOffset At)
{
    /// <summary>Waits after the first change of an answer, the second, and so on: whoever tries one value after another is slower than who looks.</summary>
    private static readonly int[] waits = [5, 10, 20, 40, 60];

    /// <summary>How often it was changed; null where never.</summary>
    public int? Changes { get; init; }

    /// <summary>From when on it is judged; null for at once. Until then nobody learns whether it is right.</summary>
    public DateTimeOffset? CountsFrom { get; init; }

    /// <summary>The value that this one replaced, so that a correction takes no credit away; null if there was none.</summary>
    [JsonInclude]
    internal AnswerSeen? Previous { get; init; }

    /// <summary>The answer to keep after <paramref name="given"/> was written down, null for nothing, where <paramref name="before"/> stood.</summary>
    public static AnswerSeen? After(AnswerSeen? before, AnswerSeen? given)
    {
        if (before is null) return given;
        bool hasNewValue = before.Text.Length > 0 && (before.Number is null || before.Number != given?.Number);
        var previous = hasNewValue ? before with { Changes = null, Previous = null } : before.Previous;
        if (given is null) return before with { Text = "", Number = null, CountsFrom = null, Previous = previous };
        if (given.Text == before.Text) return before;
        var changed = given with { Changes = (before.Changes ?? 0) + 1, Previous = previous };
        return changed with { CountsFrom = changed.EndOfWait() };
    }

    /// <summary>When the wait after its last change ends; null if it was never changed.</summary>
    public DateTimeOffset? EndOfWait() => Changes is > 0 ? At.AddSeconds(waits[Math.Min(Changes.Value, waits.Length) - 1]) : null;
}
