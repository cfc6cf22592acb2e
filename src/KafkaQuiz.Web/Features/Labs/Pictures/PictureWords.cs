using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Practice;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>The names and numbers that the drawing, its table and its sentences share.</summary>
internal static class PictureWords
{
    private const int MaxClientIdLength = 40;

    /// <summary>A number, or ? while a task asks for it.</summary>
    public static string Number(long number) => number == PracticePicture.Asked ? "?" : number.ToString(CultureInfo.InvariantCulture);

    public static bool IsIsrHidden(ClusterSnapshot.Partition partition) => partition.Isr.Contains(PracticePicture.Asked);

    /// <summary>From the log start offset to the high watermark. Only the leader knows them.</summary>
    public static string Offsets(ClusterSnapshot.Partition partition)
    {
        if (partition.HighWatermark == PracticePicture.Asked) return "?";
        return partition.Leader == -1 ? "–" : $"{partition.StartOffset}–{partition.HighWatermark}";
    }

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
