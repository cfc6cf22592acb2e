namespace KafkaQuiz.Load.Features;

/// <summary>What the rows need to know of a <see cref="SeededClass"/>.</summary>
/// <param name="Placeholders">What each placeholder of an address stands for.</param>
/// <param name="Members">The learners.</param>
/// <param name="Assignments">The 40 in which they have results.</param>
internal sealed record ClassIds(
    IReadOnlyDictionary<string, string> Placeholders, IReadOnlyList<Guid> Members, IReadOnlyList<Guid> Assignments)
{
    public string Fill(string address) =>
        Placeholders.Aggregate(address, (text, id) => text.Replace($"{{{id.Key}}}", id.Value, StringComparison.Ordinal));
}
