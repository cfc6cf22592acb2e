namespace KafkaQuiz.Practice.Journals;

/// <summary>The group member that a fetch is attributed to.</summary>
internal readonly record struct ReadingMember(string Group, string Id)
{
    /// <summary>For a client that reads outside any group.</summary>
    public static ReadingMember None { get; } = new("", "");
}
