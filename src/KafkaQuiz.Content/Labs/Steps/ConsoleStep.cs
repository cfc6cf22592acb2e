using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>
/// <c>console: kafka-topics …</c>, or <c>console: { run, input, background, seconds }</c>: one of Kafka's command-line tools. The runner adds
/// <c>--bootstrap-server</c> where it is not there.
/// </summary>
/// <param name="Run">The tool and its options, quoted as in a shell; no shell runs it.</param>
/// <param name="Input">What it reads from its standard input, or null.</param>
/// <param name="Background">Whether it keeps running while the next steps and the grading go on.</param>
/// <param name="Seconds">It is stopped after so many seconds, 1 to 120. Default 30; for a background tool the end of the attempt.</param>
public sealed record ConsoleStep(string Run, string? Input, bool Background, int Seconds) : LabStep
{
    /// <summary>
    /// <c>until: idle</c>: the step ends when its consumer has read all there is. Unless it is in the background, it is then interrupted.
    /// </summary>
    public bool UntilIdle { get; init; }

    /// <summary><c>may-fail: true</c>: any exit code is accepted, unless an overloaded server has stopped the command.</summary>
    public bool MayFail { get; init; }

    internal static StepForm Form { get; } = new(
        "console",
        AnyOfShape.ScalarOr(TextShape.Any, new MapShape(
            Key.Required("run", TextShape.Any),
            Key.Optional("input", TextShape.Any),
            Key.Optional("background", TruthShape.Any),
            Key.Optional("until", new EnumShape("idle")),
            Key.Optional("may-fail", TruthShape.Any),
            Key.Optional("seconds", NumberShape.Whole(1, 120)))),
        node => node is YamlScalar
            ? new ConsoleStep(node.Text, null, false, 30)
            : new ConsoleStep(
                node["run"]!.Text, node["input"]?.Text, LabShapes.Truth(node["background"]), LabShapes.Int(node["seconds"]) ?? 30)
            {
                UntilIdle = node["until"] is not null,
                MayFail = LabShapes.Truth(node["may-fail"]),
            });
}
