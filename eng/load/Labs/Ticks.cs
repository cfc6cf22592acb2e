namespace KafkaQuiz.Load.Labs;

/// <summary>The ticks of one lab, or of several together.</summary>
/// <param name="Times">A tick that did not arrive counts with the time for which it was awaited.</param>
/// <param name="Missed">How many did not arrive.</param>
internal sealed record Ticks(Latencies Times, int Missed)
{
    public static Ticks Merge(IReadOnlyCollection<Ticks> labs) =>
        new(Latencies.Merge(labs.Select(lab => lab.Times)), labs.Sum(lab => lab.Missed));
}
