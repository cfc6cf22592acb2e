using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A condition on a number. The comparison is a key of the lab format, or <c>between</c> the two numbers.</summary>
internal sealed record Amount(string Comparison, long Number, long? UpTo = null)
{
    public const string Range = "between";

    public static IReadOnlyDictionary<string, LocalizedText> Words { get; } = new Dictionary<string, LocalizedText>
    {
        ["equals"] = new("정확히", "exactly"),
        ["at-least"] = new("최소", "at least"),
        ["at-most"] = new("최대", "at most"),
        [Range] = new("범위", "between"),
    };

    public long Min => Comparison == "at-most" ? 0 : Number;

    public long Max => Comparison == "at-least" ? long.MaxValue : UpTo ?? Number;

    public LocalizedText Phrase => Comparison == Range
        ? new($"{Number}~{Max}", $"between {Number} and {Max}")
        : Words[Comparison].Select(word => $"{word} {Number}");

    public static Amount Exactly(long number) => new("equals", number);

    public static Amount AtLeast(long number) => new("at-least", number);

    public static Amount AtMost(long number) => new("at-most", number);

    /// <summary>The simplest condition with these bounds; a missing one is open.</summary>
    public static Amount Between(long? min, long? max) => (min, max) switch
    {
        (_, null) => AtLeast(min ?? 0),
        (null, { } high) => AtMost(high),
        ({ } low, { } high) => low == high ? Exactly(low) : new(Range, low, high),
    };

    public bool Allows(long value) => value >= Min && value <= Max;

    /// <summary>The narrowest condition that also allows a value.</summary>
    public Amount Including(long value)
    {
        long max = Math.Max(Max, value);
        return Between(Comparison == "at-most" ? null : Math.Min(Min, value), max == long.MaxValue ? null : max);
    }

    /// <summary>The check with this as its number. Of a record's size it is that size, and of a setting its value.</summary>
    public Check ApplyTo(Check check)
    {
        NumberCondition number = Comparison switch
        {
            "equals" => new(EqualTo: Number),
            "at-least" => new(AtLeast: Number),
            "at-most" => new(AtMost: Number),
            _ => new(AtLeast: Number, AtMost: Max),
        };
        var value = number.EqualTo is null ? null : CheckParts.EqualTo($"{Number}");
        var range = number.EqualTo is null ? number : null;
        return check switch
        {
            TopicConfig one => one with { Value = value, Range = range },
            BrokerConfig one => one with { Value = value, Range = range },
            BrokerCount one => one with { Count = number },
            ClientQuota one => one with { Rate = number },
            TopicPartitions one => one with { Count = number },
            ReplicationFactor one => one with { Count = number },
            InSyncReplicas one => one with { Count = number },
            ReplicasOnBroker one => one with { Count = number },
            EndOffset one => one with { Offset = number },
            EarliestOffset one => one with { Offset = number },
            RecordCount { ValueBytes: not null } one => one with { ValueBytes = number },
            RecordCount one => one with { Count = number },
            RecordsSent one => one with { Count = number },
            CompactedRecords one => one with { Count = number },
            GroupRead one => one with { Records = number },
            GroupMembers one => one with { Count = number },
            GroupLag one => one with { Lag = number },
            CommittedOffset one => one with { Offset = number },
            SubjectVersions one => one with { Count = number },
            _ => throw new ArgumentException($"{check.GetType().Name} has no number.", nameof(check)),
        };
    }
}
