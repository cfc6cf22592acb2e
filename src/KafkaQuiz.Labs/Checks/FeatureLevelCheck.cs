using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class FeatureLevelCheck
{
    public static CheckVerdict Evaluate(FeatureLevel check, Scene scene)
    {
        var wanted = Words.Condition(check.Level);
        var subject = Words.Text($"{check.Feature}의 확정된 레벨", $"the finalized level of {check.Feature}");
        var expected = Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Features, "features", expected, out var reading, out var unknown)) return unknown;
        var level = reading.Value?.Finalized.GetValueOrDefault(check.Feature) ?? 0;
        var observed = Words.Sentence($"{subject.Ko}은 {level}입니다.", $"{subject.En} is {level}.");
        var measured = new Subject(SubjectKind.Cluster, check.Feature).Number(Quantities.FeatureLevel, level, check.Level);
        return CheckVerdict.Of(measured, expected, Words.Withheld(check, observed, subject), reading.Source);
    }
}
