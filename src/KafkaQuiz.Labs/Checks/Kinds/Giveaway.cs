namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>A fact that a kind of check observes, and that a task may ask for.</summary>
/// <param name="Fact">Its name, as in <c>answer-fact</c>.</param>
/// <param name="IsStatedBy">
/// Whether a check is about the same topic, group or setting as the question. An instructor's lab then withholds the whole observation.
/// Null if the evaluator uses <see cref="Slot.ForFact"/> instead, which every lab hides while any fact of that name is asked for.
/// </param>
internal sealed record Giveaway<TCheck>(string Fact, Func<TCheck, Fact, bool>? IsStatedBy = null);

internal static class Giveaway
{
    /// <summary>Whether a check of one partition, or of all for null, includes the partition that a question is about.</summary>
    public static bool Covers(string topic, int? partition, Fact fact) =>
        topic == fact.Topic && (partition is null || partition == fact.Partition);
}
