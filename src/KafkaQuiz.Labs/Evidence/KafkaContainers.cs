using System.Text.Json;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>A Kafka node in a container.</summary>
/// <param name="Name">The container's name.</param>
/// <param name="Id">The node's id; null if its configuration has none.</param>
/// <param name="Address">The broker's address for tools inside the containers; null for a controller.</param>
public sealed record ContainerNode(string Name, int? Id, string? Address);

/// <summary>The containers in which a relay has found the learner's cluster. Pages name them in commands; no check reads them.</summary>
/// <param name="Engine"><c>docker</c> or <c>podman</c>.</param>
/// <param name="TopicsTool">The path of <c>kafka-topics.sh</c> in the image; null if it has no tools.</param>
/// <param name="Nodes">In order of name.</param>
public sealed partial record KafkaContainers(string Engine, string? TopicsTool, IReadOnlyList<ContainerNode> Nodes)
{
    /// <summary><c>routing.py</c> has the same limit.</summary>
    private const int MaxNodes = 12;

    /// <summary>Reads a relay's description.</summary>
    /// <returns>Null if there is none, or if a value would not stay one plain word in a shell and in Markdown.</returns>
    public static KafkaContainers? Parse(string? json)
    {
        if (string.IsNullOrEmpty(json)) return null;
        try
        {
            var containers = JsonSerializer.Deserialize<KafkaContainers>(json, EvidenceJson.Options);
            bool isValid = containers is { Engine: "docker" or "podman", Nodes.Count: > 0 and <= MaxNodes }
                && IsWordOrNull(containers.TopicsTool)
                && containers.Nodes.All(node => node is { Name: not null } && IsWordOrNull(node.Name) && IsWordOrNull(node.Address));
            return isValid ? containers : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsWordOrNull(string? value) => value is null || Word().IsMatch(value);

    [GeneratedRegex(@"\A[A-Za-z0-9/][A-Za-z0-9/_.:-]{0,200}\z")]
    private static partial Regex Word();
}
