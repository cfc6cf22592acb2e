using KafkaQuiz.Labs.Checks.Kinds;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Evaluates a check of any kind.</summary>
internal static class CheckGrading
{
    /// <summary>The result withholds nothing. Only <see cref="Verdicts.Rendering.VerdictRenderer"/> makes it fit for a learner.</summary>
    public static CheckVerdict Evaluate(Check check, Scene scene) => CheckKinds.For(check).Evaluate(check, scene);

    /// <summary>What the check and all its parts measure. A part that cannot be graded measures nothing.</summary>
    public static IReadOnlyList<Measurement> Measure(Check check, Scene scene) => [.. Evaluate(check, scene).ListAllMeasurements()];
}
