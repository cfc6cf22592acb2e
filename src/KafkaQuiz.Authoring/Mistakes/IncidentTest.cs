using KafkaQuiz.Replays.Practice;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>The test before an instructor's incident is published. It reports as <see cref="MistakeTest"/> does for other labs.</summary>
internal static class IncidentTest
{
    public static async Task<MistakeReport> RunAsync(LabDefinition incident, MistakeTestOptions options, CancellationToken cancel)
    {
        options.OnProgress?.Invoke(0, 1);
        var failures = await OwnIncidentTest.RunAsync(
            incident, bench => bench with { Budget = options.Budget, Shared = options.Memory }, cancel);
        return new MistakeReport { Failures = failures, Seeds = OwnIncidentTest.Seeds };
    }
}
