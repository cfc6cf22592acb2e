using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Console.Jobs;
using KafkaQuiz.Content.Scenes;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>The command lines of the playground. They work on a real Kafka too, once <c>BROKERS</c> is set.</summary>
internal static partial class PlaygroundCommands
{
    public const string Topic = "orders";

    private const string Target = $"--bootstrap-server $BROKERS --topic {Topic}";

    // In this order their hashes go to partitions 0, 1, 2, 0, 1, 2 of three.
    private static readonly string[] Customers = ["kang", "yoon", "kim", "lim", "han", "park"];

    /// <summary>Assigns the replicas itself, so that a scene can say which broker leads a partition.</summary>
    public static string CreateTopic(SceneSetup setup)
    {
        var assignment = Enumerable.Range(0, setup.Partitions).Select(partition =>
            string.Join(':', Enumerable.Range(partition, SceneAction.Brokers).Select(index => (index % SceneAction.Brokers) + 1)));
        var config = setup.Config.Select(setting => $" --config {setting.Key}={setting.Value}");
        return $"kafka-topics.sh {Target} --create --replica-assignment {string.Join(',', assignment)}{string.Concat(config)}";
    }

    /// <summary>The orders are numbered on from <paramref name="sentBefore"/>.</summary>
    public static string Send(SceneAction.Send send, long sentBefore)
    {
        var records = Enumerable.Range(0, send.Records)
            .Select(index => sentBefore + index)
            .Select(number => $"{send.Key ?? Customers[number % Customers.Length]}:order-{number + 1}");
        return $@"printf '%s\n' {string.Join(' ', records)} | kafka-console-producer.sh {Target}"
            + " --reader-property parse.key=true --reader-property key.separator=:";
    }

    public static string AddConsumer(string group, IReadOnlyList<ConsoleJob> jobs)
    {
        int number = FindConsumers(group, jobs).Select(job => ReadClientNumber(job.Command)).DefaultIfEmpty(0).Max() + 1;
        return $"kafka-console-consumer.sh {Target} --group {group} --from-beginning --command-property client.id={group}-{number} &";
    }

    /// <returns>Null if no consumer of the group runs in the background.</returns>
    public static string? RemoveConsumer(string group, IReadOnlyList<ConsoleJob> jobs) =>
        FindConsumers(group, jobs).LastOrDefault() is { } job ? $"kill %{job.Number}; wait %{job.Number}" : null;

    public static int CountConsumers(IReadOnlyList<ConsoleJob> jobs) =>
        jobs.Count(job => job.State == ConsoleJobState.Running && ConsumerGroup().IsMatch(job.Command));

    /// <summary>The same with those that lack <c>--group</c>: they join a group of their own, or fail.</summary>
    internal static int CountSubscribingConsumers(IReadOnlyList<ConsoleJob> jobs) =>
        jobs.Count(job => job.State == ConsoleJobState.Running && SubscribingConsumer().IsMatch(job.Command));

    public static string StopBroker(int broker) => $"kafka-server-stop.sh --node-id={broker}";

    public static string StartBroker(int broker) => $"kafka-server-start.sh -daemon {NodeProperties.PathOf(broker)}";

    private static IEnumerable<ConsoleJob> FindConsumers(string group, IReadOnlyList<ConsoleJob> jobs) =>
        jobs.Where(job => job.State == ConsoleJobState.Running && ConsumerGroup().Match(job.Command).Groups[1].Value == group);

    private static int ReadClientNumber(string command) =>
        ClientNumber().Match(command) is { Success: true } match ? int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(@"kafka-console-consumer.* --group[ =](\S+)")]
    private static partial Regex ConsumerGroup();

    [GeneratedRegex("kafka-console-consumer(?!.* --partition[ =])")]
    private static partial Regex SubscribingConsumer();

    [GeneratedRegex(@"client\.id=\S*-([0-9]{1,6})(\s|$)")]
    private static partial Regex ClientNumber();
}
