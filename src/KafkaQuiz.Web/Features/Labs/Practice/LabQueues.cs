namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>The live updates of lab pages. On a busy server they wait, and one update then covers several changes.</summary>
internal sealed class LabQueues : IDisposable
{
    private const int OverloadThreshold = 50;

    public LowPriorityQueue Gradings { get; } = new(2 * Environment.ProcessorCount);

    /// <summary>A picture matters less than a tick, so fewer of them start.</summary>
    public LowPriorityQueue Pictures { get; } = new(Math.Max(1, Environment.ProcessorCount / 2));

    public bool IsOverloaded => Gradings.Waiting + Pictures.Waiting > OverloadThreshold;

    public void Dispose()
    {
        Gradings.Dispose();
        Pictures.Dispose();
    }
}
