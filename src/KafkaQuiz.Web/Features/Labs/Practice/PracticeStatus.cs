namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>The practice clusters of this node.</summary>
/// <param name="Open">Clusters that run.</param>
/// <param name="MaxOpen">How many may.</param>
/// <param name="MemoryUsed">Bytes that they hold.</param>
/// <param name="MemoryLimit">How many they may.</param>
/// <param name="Stuck">Commands that did not stop when asked, and clusters whose start or save hangs.</param>
/// <param name="Unsaved">Running clusters whose last save failed.</param>
/// <param name="IsFull">Whether a new cluster would be refused, unless an idle one can be suspended.</param>
/// <param name="IsMemoryFull">Whether memory is a reason for that.</param>
internal sealed record PracticeStatus(
    int Open, int MaxOpen, long MemoryUsed, long MemoryLimit, int Stuck, int Unsaved, bool IsFull, bool IsMemoryFull);
