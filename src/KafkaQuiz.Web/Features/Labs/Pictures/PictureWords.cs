using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>The names and numbers that the drawing, its table and its sentences share.</summary>
internal static class PictureWords
{
    private const int MaxClientIdLength = 40;

    /// <summary>A number, or ? while a task asks for it.</summary>
    public static string Number(long number) => number == PracticePicture.Asked ? "?" : number.ToString(CultureInfo.InvariantCulture);

    public static bool IsIsrHidden(ClusterSnapshot.Partition partition) => partition.Isr.Contains(PracticePicture.Asked);

    /// <summary>The offsets of the first and the last record. Only the leader knows them.</summary>
    public static string Offsets(ClusterSnapshot.Partition partition)
    {
        if (partition.EndOffset == PracticePicture.Asked) return "?";
        if (partition.Leader == -1) return "–";
        return (partition.EndOffset - partition.StartOffset) switch
        {
            > 1 => $"{partition.StartOffset}–{partition.EndOffset - 1}",
            1 => Number(partition.StartOffset),
            _ when partition.EndOffset == 0 => T("비어 있음", "empty"),
            _ => T($"비어 있음, 다음 {partition.EndOffset}", $"empty, next {partition.EndOffset}"),
        };
    }

    /// <summary>Whether the leader has records past the high watermark, which consumers cannot read yet.</summary>
    public static bool HoldsRecordsBack(ClusterSnapshot.Partition partition) => partition.HighWatermark < partition.EndOffset;

    /// <summary>How many offsets a replica is behind the leader or, without a leader, behind the longest log.</summary>
    public static long Missing(ClusterSnapshot.Partition partition, long replicaEnd) =>
        Math.Max(0, (partition.Leader == -1 ? partition.ReplicaEnds.Max() : partition.EndOffset) - replicaEnd);

    public static bool IsRebalancing(ClusterSnapshot.Group group) => group.State is not ("Stable" or "Empty");

    public static string TotalLag(IReadOnlyCollection<ClusterSnapshot.Committed> commits) =>
        commits.Any(commit => commit.Lag == PracticePicture.Asked) ? "?" : Number(commits.Sum(commit => commit.Lag ?? 0));

    public static LocalizedText NodeName(ClusterSnapshot.Node node)
    {
        if (node.Roles.HasFlag(NodeRoles.Broker)) return new($"브로커 {node.Id}", $"Broker {node.Id}");
        if (node.Roles.HasFlag(NodeRoles.Controller)) return new($"컨트롤러 {node.Id}", $"Controller {node.Id}");
        return new($"노드 {node.Id}", $"Node {node.Id}");
    }

    public static string MemberName(ClusterSnapshot.Group group, ClusterSnapshot.Member member) =>
        ClientName(member) + MemberSuffix(group, member);

    public static string ClientName(ClusterSnapshot.Member member) =>
        member.ClientId.Length > MaxClientIdLength ? member.ClientId[..MaxClientIdLength] + "…" : member.ClientId;

    /// <summary>Consumers often share a client id. The end of the member id, which Kafka's tools print too, tells them apart.</summary>
    public static string MemberSuffix(ClusterSnapshot.Group group, ClusterSnapshot.Member member)
    {
        bool isUnique = member.ClientId.Length is > 0 and <= MaxClientIdLength
            && group.Members.Count(other => other.ClientId == member.ClientId) == 1;
        return isUnique ? "" : "#" + member.Id[Math.Max(0, member.Id.Length - 4)..];
    }
}
