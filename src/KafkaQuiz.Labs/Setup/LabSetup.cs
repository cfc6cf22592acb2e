using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;

namespace KafkaQuiz.Labs.Setup;

/// <summary>What came of a setup.</summary>
/// <param name="Done">True where everything is there now, by this run or an earlier one.</param>
/// <param name="Problem">Why not, and what to do; null where done.</param>
public sealed record SetupResult(bool Done, LocalizedText? Problem)
{
    internal static readonly SetupResult Ready = new(true, null);
}

/// <summary>
/// Prepares a learner's cluster for a lab. Only run when the learner asked for it.
/// Its connections let through creating topics, producing and committing offsets, nothing more.
/// Running it twice changes nothing the second time.
/// </summary>
public static class LabSetup
{
    /// <summary>How long one request may take: a cluster that is just starting is slow.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>The same steps as commands that a learner may run instead, without <c>--bootstrap-server</c>; empty where a lab needs no setup.</summary>
    public static IReadOnlyList<string> Commands(Lab lab, string bootstrapServers)
    {
        if (lab.HasScriptedSetup || lab.Setup.Count == 0) return [];

        // An instructor's questions often ask for a setting or an offset of the setup, and a recorded lab marks none of them as secret.
        bool mayShowAnswers = OwnLab.IsOwn(lab.Definition.Id) && lab.Answers.Count > 0;
        return mayShowAnswers ? [SetupCommands.UseButtonForAll] : SetupCommands.Of(lab.Setup, bootstrapServers);
    }

    /// <summary>The command that creates a file of the setup in the learner's own shell.</summary>
    public static string FileCommand(WriteFile file) => SetupCommands.CreateFile(file);

    /// <summary>Runs the setup of <paramref name="lab"/> on the cluster. Files are left to whoever has the learner's terminal.</summary>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public static Task<SetupResult> RunAsync(Lab lab, ClusterTarget target, EgressPolicy policy, CancellationToken cancel) =>
        lab.HasScriptedSetup
            ? throw new InvalidOperationException($"The setup of {lab.Definition.Id} needs a practice cluster.")
            : RunAsync(lab, target, policy, _ => Task.CompletedTask, TimeProvider.System, cancel);

    /// <summary>The same with <c>runLocally</c> for the steps that are no Kafka requests: files, commands, brokers and time.</summary>
    /// <remarks>Records get their timestamps from the cluster's <c>clock</c>, which those steps may advance.</remarks>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public static async Task<SetupResult> RunAsync(
        Lab lab, ClusterTarget target, EgressPolicy policy, Func<LabStep, Task> runLocally, TimeProvider clock, CancellationToken cancel)
    {
        await using var links = new BrokerLinks(new EgressSession(policy), target, LinkMode.Setup, Patience);
        var writer = new SetupWriter(links, clock, cancel);
        try
        {
            foreach (var step in lab.Setup)
            {
                if (await RunAsync(step, lab, writer, runLocally) is { } problem) return new SetupResult(false, problem);
            }

            // A script may have deleted a topic, or stopped its leader, on purpose.
            if (!lab.HasScriptedSetup) await writer.SettleAsync([.. lab.Setup.OfType<CreateTopic>().Select(step => step.Topic)]);
            return SetupResult.Ready;
        }
        catch (SetupRefusedException refused)
        {
            return new SetupResult(false, Refused(refused.Message));
        }
    }

    private static async Task<LocalizedText?> RunAsync(LabStep step, Lab lab, SetupWriter writer, Func<LabStep, Task> runLocally)
    {
        switch (step)
        {
            case CreateTopic create:
                // From an earlier press of the button it may be there; what it holds is judged by the next step.
                await writer.CreateAsync(create);
                return null;
            case Produce produce:
                var end = await writer.EndAsync(produce.Topic);
                var writes = lab.Setup.OfType<Produce>().Where(other => other.Topic == produce.Topic).ToList();
                var before = writes.TakeWhile(other => !ReferenceEquals(other, produce)).Sum(earlier => (long)earlier.Records);
                // A script runs once, on a new cluster, and its commands may have written records too.
                if (end == before || lab.HasScriptedSetup) await writer.ProduceAsync(produce);
                // From an earlier press of the button: the topic ends where this step or a later one left it, or somebody else wrote.
                else if (end < before || !EndsOf(writes).Contains(end)) return Touched(produce.Topic);
                return null;
            case CommitOffset commit:
                await writer.CommitAsync(commit, keepsExisting: !lab.HasScriptedSetup);
                return null;
            default:
                await runLocally(step);
                return null;
        }
    }

    /// <summary>Records in a topic after each of the steps that write to it.</summary>
    private static IEnumerable<long> EndsOf(IReadOnlyList<Produce> writes)
    {
        long end = 0;
        return writes.Select(write => end += write.Records);
    }

    private static LocalizedText Touched(string topic) => new(
        $"{topic} 토픽에 이미 다른 레코드가 있어 준비를 멈췄습니다. 실습을 다시 시작하면 새 이름으로 준비할 수 있습니다.",
        $"The topic {topic} already holds other records, so nothing was changed. Restart the lab to get new topic names.");

    private static LocalizedText Refused(string reason) => new(
        $"클러스터가 준비 작업을 거부했습니다: {reason}. 권한과 브로커 수를 확인하거나 아래 명령을 직접 실행하세요.",
        $"The cluster refused the setup: {reason}. Check permissions and the number of brokers, or run the commands below yourself.");
}
