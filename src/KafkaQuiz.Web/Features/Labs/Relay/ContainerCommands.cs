using System.Text.RegularExpressions;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>Fits a lab's texts to the containers in which the relay has found the learner's cluster.</summary>
internal static partial class ContainerCommands
{
    /// <summary>A tool that inherited these would try to take the broker's JMX, agent or debugger port, or a heap of its size.</summary>
    private const string BrokerVariables = "JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS KAFKA_HEAP_OPTS KAFKA_DEBUG";

    /// <summary>Of <c>labs/ch08/compose.yaml</c>, from outside and from inside its containers.</summary>
    private static readonly (string Outside, string Inside) OurComposeServers =
        ("localhost:9092,localhost:9094,localhost:9096", "kafka-1:19092,kafka-2:19092,kafka-3:19092");

    /// <summary>Confluent's images have the tools without <c>.sh</c>. The browser's terminal takes both names.</summary>
    public static string FitToolNames(string markdown, KafkaContainers containers) =>
        containers.TopicsTool?.EndsWith(".sh", StringComparison.Ordinal) == false ? ToolSuffix().Replace(markdown, "") : markdown;

    /// <summary>Replaces the story's instructions for our Compose files, if it has any, with those for the learner's containers.</summary>
    /// <param name="story">Markdown.</param>
    /// <param name="containers">As the relay has described them.</param>
    /// <param name="servers">The address in the story's commands.</param>
    public static string FitStory(string story, KafkaContainers containers, string servers)
    {
        var brokers = containers.Nodes.Where(node => node.Address is not null).ToList();
        if (brokers.Count == 0) return story;
        string inside = string.Join(',', brokers.Select(node => node.Address));
        bool hasComposeSteps = ComposeSteps().IsMatch(story);
        // That file has a container for the tools, in which the commands work unchanged.
        if (hasComposeSteps && (servers, inside) == OurComposeServers) return story;

        List<string> paragraphs = [ComposeSteps().Replace(story, "").TrimEnd(), ExplainTools(containers, brokers[0])];
        bool isSameInside = servers is "localhost:9092" or "127.0.0.1:9092" || servers.Split(',').All(inside.Split(',').Contains);
        if (containers.TopicsTool is not null && !isSameInside)
        {
            paragraphs.Add(T(
                $"컨테이너 안에서는 주소를 `{inside}`로 바꿔 씁니다.", $"Inside a container, change the address to `{inside}`."));
        }

        if (containers.Nodes.Count > 1) paragraphs.Add(ExplainNodes(containers));
        return string.Join("\n\n", paragraphs);
    }

    private static string ExplainTools(KafkaContainers containers, ContainerNode broker)
    {
        if (containers.TopicsTool is not { } tool)
        {
            return T(
                $"`{broker.Name}` 컨테이너에는 Kafka 도구가 없으므로 명령은 이 화면의 터미널에서 실행하세요.",
                $"The container `{broker.Name}` has none of Kafka's tools, so use the terminal on this page.");
        }

        // In a shell, pipes and files work as printed. The image's user may write to /tmp.
        string folder = tool[..Math.Max(tool.LastIndexOf('/'), 0)];
        string shell = $"{containers.Engine} exec -it -w /tmp {broker.Name} bash -c 'unset {BrokerVariables}; PATH={folder}:$PATH bash'";
        string introduction = T(
            "명령은 이 화면의 터미널이나 내 컨테이너의 셸에서 실행합니다. 셸은 내 컴퓨터에서 다음 명령으로 열고 `exit`로 나옵니다.",
            "Run the commands in the terminal on this page, or in your container. On your computer, this opens a shell there, "
                + "and `exit` leaves it.");
        return $"{introduction}\n\n```bash\n{shell}\n```";
    }

    private static string ExplainNodes(KafkaContainers containers)
    {
        string introduction = T(
            "노드를 멈추고 다시 실행할 때는 내 컴퓨터에서 아래 명령을 씁니다. 셸은 멈추지 않을 노드에서 여세요. "
                + "`rm`이나 `compose down`을 쓰면 데이터가 지워질 수 있습니다.",
            "To stop a node and start it again, use these commands on your computer, and open the shell on a node that stays up. "
                + "`rm` and `compose down` may delete the data.");
        var rows = containers.Nodes.OrderBy(node => node.Id).Select(node =>
        {
            string label = node.Id is { } id ? T($"노드 {id}: ", $"Node {id}: ") : "";
            return $"- {label}`{containers.Engine} stop {node.Name}`, `{containers.Engine} start {node.Name}`";
        });
        return $"{introduction}\n\n{string.Join('\n', rows)}";
    }

    /// <summary>The code block that downloads one of our Compose files, with the paragraphs before and after it.</summary>
    [GeneratedRegex(@"^.+(\r?\n){2}```bash[^`]*/labs/compose/[^`]*```\s+.*`docker exec .*\s*", RegexOptions.Multiline)]
    private static partial Regex ComposeSteps();

    [GeneratedRegex(@"(?<=\bkafka-[a-z-]+)\.sh\b")]
    private static partial Regex ToolSuffix();
}
