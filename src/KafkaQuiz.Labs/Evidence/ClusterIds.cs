using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>Which of the ids in evidence identify a cluster.</summary>
public static partial class ClusterIds
{
    /// <summary>Ids that many clusters have, because people copy them.</summary>
    private static readonly string[] Copied =
    [
        "5L6g3nShT-eMCtK--X86sw", // the default of the apache/kafka image
        "4L6g3nShT-eMCtK--X86sw", // widespread in examples
        "MkU3OEVBNTcwNTJENDM2Qk", // widespread in examples
        "c1VzdGVyVHdvVHdvVHdvMg", // labs/ch08/compose.yaml
    ];

    /// <summary>False for a well-known or made-up id. Any other may be copied too, so only topic ids identify a cluster.</summary>
    public static bool IsUnique(string clusterId) => IsGenerated(clusterId) && !Copied.Contains(clusterId, StringComparer.Ordinal);

    /// <summary>The ids of the lab's topics and of the sample of other topics. Kafka generates them at random.</summary>
    public static IEnumerable<string> TopicIdsIn(ClusterEvidence evidence)
    {
        // Evidence that a learner uploaded may have null entries.
        var ofLab = evidence.Topics.Values.Select(reading => reading?.Value).OfType<TopicSeen>().Where(topic => topic.HasId);
        return ofLab.Select(topic => topic.Id).Concat(evidence.Cluster.Value?.TopicIds ?? []).Where(IsGenerated);
    }

    private static bool IsGenerated(string? id) => id is not null && Base64Uuid().IsMatch(id);

    [GeneratedRegex(@"^[A-Za-z0-9_-]{22}\z")]
    private static partial Regex Base64Uuid();
}
