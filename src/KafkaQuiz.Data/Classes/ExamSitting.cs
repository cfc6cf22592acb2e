using System.Text.Json.Serialization;

namespace KafkaQuiz.Data.Classes;

/// <summary>A later time at which some sections or learners take an exam. It is stored in <see cref="Assignment.Sittings"/>.</summary>
/// <param name="Id">Unique within the exam.</param>
/// <param name="OpensAt">When its learners can start.</param>
/// <param name="ClosesAt">When it is planned to close.</param>
public sealed record ExamSitting(Guid Id, DateTimeOffset OpensAt, DateTimeOffset ClosesAt)
{
    /// <summary>Empty to use the exam's code.</summary>
    public string AccessCode { get; init; } = "";

    /// <summary>The names of its sections.</summary>
    public IReadOnlyList<string> Groups { get; init; } = [];

    /// <summary>The members who take it whatever their section is, as in a make-up exam.</summary>
    public IReadOnlyList<Guid> Members { get; init; } = [];

    /// <summary>The retakes that were granted to its members.</summary>
    public IReadOnlyList<ExamRetake> Retakes { get; init; } = [];

    /// <summary>When an instructor chose "Close now" during it; null if nobody did.</summary>
    public DateTimeOffset? ClosedEarlyAt { get; init; }

    /// <summary>The closing time in force.</summary>
    [JsonIgnore]
    public DateTimeOffset EndsAt => ClosedEarlyAt ?? ClosesAt;

    /// <summary>Whether its learners can start now.</summary>
    public bool IsOpen(DateTimeOffset now) => OpensAt <= now && now < EndsAt;
}
