namespace KafkaQuiz.Content.Labs.Steps;

/// <summary><c>interrupt: 2</c>: Ctrl+C for a background command, once the consumers have read all there is.</summary>
/// <param name="Number">1 for the first background step of the attempt.</param>
public sealed record Interrupt(int Number) : LabStep
{
    internal static StepForm Form { get; } = new("interrupt", NumberShape.Whole(1, 100), node => new Interrupt(LabShapes.Int(node) ?? 1));
}
