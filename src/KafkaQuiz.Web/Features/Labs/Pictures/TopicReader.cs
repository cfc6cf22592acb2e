using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>A consumer group as the drawing of one topic shows it.</summary>
/// <param name="Symbol">Marks its name, its committed offsets and its consumers.</param>
/// <param name="Owners">By partition.</param>
/// <param name="Commits">By partition.</param>
public sealed record TopicReader(
    ClusterSnapshot.Group Group,
    string Symbol,
    IReadOnlyDictionary<int, ClusterSnapshot.Member> Owners,
    IReadOnlyDictionary<int, ClusterSnapshot.Committed> Commits)
{
    /// <summary>By partition: how far its running consumer has fetched. A commit tells that only seconds later, if at all.</summary>
    public IReadOnlyDictionary<int, long> Positions { get; init; } = new Dictionary<int, long>();

    /// <summary>One for each group that a topic has room for; the table lists the others.</summary>
    private static readonly string[] Symbols = ["▲", "◆", "■"];

    /// <summary>The groups that own or have committed a partition of the topic. Those with members come first if not all fit.</summary>
    internal static List<TopicReader> Find(ClusterSnapshot cluster, string topic)
    {
        var groups = cluster.Groups.Where(group => group.Offsets.Any(commit => commit.Topic == topic) || OwnersOf(group, topic).Any())
            .OrderBy(group => group.Members.Count == 0)
            .Take(Symbols.Length)
            .OrderBy(group => group.Id, StringComparer.Ordinal);
        return [.. groups.Zip(Symbols, (group, symbol) => From(group, symbol, topic).WithPositions(cluster, topic))];
    }

    private TopicReader WithPositions(ClusterSnapshot cluster, string topic) => this with
    {
        Positions = cluster.Reads.Where(read => read.Group == Group.Id && read.Topic == topic && Owners.ContainsKey(read.Partition))
            .ToDictionary(read => read.Partition, read => read.NextOffset),
    };

    private static TopicReader From(ClusterSnapshot.Group group, string symbol, string topic) => new(
        group,
        symbol,
        // During a rebalance two members may claim a partition.
        OwnersOf(group, topic).DistinctBy(owner => owner.Partition).ToDictionary(owner => owner.Partition, owner => owner.Member),
        group.Offsets.Where(commit => commit.Topic == topic).ToDictionary(commit => commit.Partition));

    private static IEnumerable<(int Partition, ClusterSnapshot.Member Member)> OwnersOf(ClusterSnapshot.Group group, string topic) =>
        group.Members.SelectMany(member => member.Assigned.Where(owned => owned.Topic == topic).Select(owned => (owned.Partition, member)));
}
