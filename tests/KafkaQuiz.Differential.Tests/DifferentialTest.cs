using System.Runtime.CompilerServices;
using KafkaQuiz.Differential.Tests.Allowed;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Recording;

namespace KafkaQuiz.Differential.Tests;

/// <summary>Scenarios of one category. All share the two clusters and run one after the other; a class says in which collection.</summary>
// The second try of ./test would pass a difference that does not come back.
[Trait("Retry", "never")]
public abstract class DifferentialTest(ClusterPair clusters)
{
    /// <summary>Runs the scenario on both clusters and fails with every difference that is not allowed; see <see cref="Reruns"/>.</summary>
    internal Task CompareAsync(Func<Conversation, Task> scenario, [CallerMemberName] string name = "")
    {
        var category = GetType().Name.Replace("Scenarios", "", StringComparison.Ordinal);
        Assert.SkipWhen(clusters.Gone is not null, $"Not compared: {category}.{name}, for {clusters.Gone}");
        return Reruns.CompareAsync(
            $"{category}.{name}", () => RunOnBothAsync(scenario, category, name), clusters.TryRenewAsync, TestContext.Current.AddWarning);
    }

    private async Task<FailedRun?> RunOnBothAsync(Func<Conversation, Task> scenario, string category, string name)
    {
        var own = $"{category}-{name.Replace('_', '-')}";
        IReadOnlyList<Step> kafka, practice;
        try
        {
            kafka = await RunAsync(clusters.Real, scenario, own);
        }
        catch (Exception fault)
        {
            return new($"kafka: {fault}", Reruns.IsTimeout(fault) ? fault.Message.Split('\n')[0] : clusters.KafkaTimeout);
        }

        try
        {
            practice = await RunAsync(clusters.Practice, scenario, own);
        }
        catch (Exception fault)
        {
            return new($"practice: {fault}", KafkaTimeout: null);
        }

        AllowedDifferences.Ran(category, name);
        var differences = Difference.Between($"{category}.{name}", kafka, practice)
            .Where(difference => !AllowedDifferences.Allows(difference))
            .ToList();
        if (differences.Count == 0)
            return null;
        var timedOut = differences.Find(difference => difference.IsKafkaTimeout);
        return new(
            $"{differences.Count} differences between Kafka and the practice cluster:\n    {string.Join("\n    ", differences)}",
            timedOut is null ? clusters.KafkaTimeout : $"{timedOut.Step}: {timedOut.Kafka}");
    }

    /// <summary>Where DIFFERENTIAL_TRANSCRIPTS names a folder, each run is written there whole, for a diff.</summary>
    private static async Task WriteAsync(string own, string cluster, IReadOnlyList<Step> steps)
    {
        if (Environment.GetEnvironmentVariable("DIFFERENTIAL_TRANSCRIPTS") is { Length: > 0 } folder)
            await File.WriteAllLinesAsync(Path.Combine(Directory.CreateDirectory(folder).FullName, $"{own}.{cluster}.txt"), steps.SelectMany(s => s.Fields.Select(f => $"  {f.Key} = {f.Value}").Prepend(s.Label)));
    }

    private async Task<IReadOnlyList<Step>> RunAsync(IDifferentialCluster cluster, Func<Conversation, Task> scenario, string own)
    {
        await using var conversation = new Conversation(cluster, new Symbols(clusters.NamesOf(cluster)), own);
        try
        {
            await scenario(conversation);
        }
        finally
        {
            await WriteAsync(own, cluster.Name, conversation.Steps);
        }
        cluster.AssertSound();
        return conversation.Steps;
    }
}
