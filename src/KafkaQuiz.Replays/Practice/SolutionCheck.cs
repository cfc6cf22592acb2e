using KafkaQuiz.Console;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Replays.Practice;

/// <summary>
/// Replays the solution of an instructor's lab on a practice cluster. It starts no process, and reaches no other cluster.
/// </summary>
public static class SolutionCheck
{
    // One of the seeds with which the lab was validated.
    private const ulong Seed = 1;

    /// <summary>Runs the setup and the solution, and grades the result as a learner's.</summary>
    /// <param name="lab">A lab that <see cref="OwnLab.Read"/> accepted.</param>
    /// <param name="timeouts">Of the grader.</param>
    /// <param name="cancel">Ends it. A client that is in the middle of a request may take longer to notice.</param>
    /// <returns>Why the solution does not pass; empty if it does.</returns>
    public static async Task<IReadOnlyList<LocalizedText>> RunAsync(LabDefinition lab, EvidenceTimeouts timeouts, CancellationToken cancel)
    {
        if (!OwnLab.IsOwn(lab.Id)) throw new ArgumentException("Only an instructor's lab is known to keep the limits.", nameof(lab));

        ReplayResult result;
        try
        {
            result = await new LabReplay(new ConfinedHost(timeouts)).RunAsync(lab, Seed, attempt => attempt == LabReplay.Solution, cancel);
        }
        catch (Exception error) when (error is StepFailedException or InvalidOperationException or NotGradableException)
        {
            cancel.ThrowIfCancellationRequested();
            return [DescribeFailedStep(error.Message.Replace(lab.Id + "/", "", StringComparison.Ordinal))];
        }

        if (result.SolutionAccepted) return [];
        return result.Solution is { } verdict ? DescribeOpenTasks(verdict) : [LocalizedText.Same(result.NotRun!)];
    }

    /// <summary>A console that cannot start a server. One could advertise another host, and librdkafka would connect to it.</summary>
    internal static ConsoleSession CreateConfinedConsole(LabEnvironment bench, Lab lab)
    {
        var terminal = bench.Terminal.Session;
        return new ConsoleSession(terminal.Cluster)
        {
            Files = terminal.Files,
            Budget = terminal.Budget,
            Time = bench.Time,
            Language = ConsoleLanguage.English,
            Random = new Random((int)lab.Seed),
        };
    }

    internal static LocalizedText DescribeFailedStep(string reason) => new($"실행하지 못한 단계가 있습니다: {reason}", $"A step failed: {reason}");

    internal static IReadOnlyList<LocalizedText> DescribeOpenTasks(LabVerdict verdict)
    {
        if (verdict.Fault is { } fault) return [fault.Message];
        return [.. verdict.Tasks.Where(task => task.State != TaskState.Done).Select(Describe)];
    }

    private static LocalizedText Describe(TaskVerdict task)
    {
        string name = NameTask(task.Id);

        // Its check may depend on the result of the earlier task, and then has nothing to expect yet.
        if (task.WaitsFor.Count > 0)
        {
            string earlier = string.Join(", ", task.WaitsFor.Select(NameTask));
            return new($"완료되지 않은 단계: {name}. 먼저 완료해야 하는 단계: {earlier}", $"Task {name} is not done. It is waiting for: {earlier}");
        }

        return new(
            $"완료되지 않은 단계: {name}. 기대한 상태: {task.Check.Expected.Ko} / 확인한 상태: {task.Check.Observed.Ko}",
            $"Task {name} is not done. Expected: {task.Check.Expected.En} / observed: {task.Check.Observed.En}");
    }

    /// <summary>The author of a recorded lab knows <c>task-2</c> only by its number.</summary>
    private static string NameTask(string id) => id.Split('-') is ["task", var number] ? number : id;

    private sealed class ConfinedHost(EvidenceTimeouts timeouts) : IReplayHost
    {
        public string Name => "practice";

        public string? WhyNot(Lab lab) => null;

        public async Task<IReplayCluster> OpenAsync(Lab lab, CancellationToken cancel)
        {
            var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab.Definition.Cluster), cancel);
            return new PracticeReplayCluster(bench, lab) { SeparateConsole = CreateConfinedConsole(bench, lab), Timeouts = timeouts };
        }
    }
}
