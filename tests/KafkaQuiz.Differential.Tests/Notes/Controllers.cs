using System.Net;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Up to five controllers with a static list of voters, in the JVM of the tools and without brokers.</summary>
internal sealed class Controllers(KafkaTools tools) : IAsyncDisposable
{
    private const sbyte BrokerResource = 4;

    private readonly List<SingleNode> _nodes = SingleNode.Several(tools.Folder, 5);
    private readonly List<SingleNode> _unreachable = SingleNode.Several(tools.Folder, 5);
    private readonly List<int> _running = [];
    private readonly string _name = $"controller-{Guid.NewGuid():N}";
    private int _retention = 1_000_000;

    /// <summary>Starts controllers that reach only each other: for all other voters they get addresses at which nothing listens.</summary>
    public async Task StartAsync(int[] side, int voters)
    {
        var list = Enumerable.Range(1, voters).Select(id => $"{id}@{(side.Contains(id) ? _nodes : _unreachable)[id - 1].Controller}");
        foreach (int id in side)
        {
            var node = _nodes[id - 1];
            node.Write(
                FileOf(id), "process.roles=controller", $"node.id={id}", $"listeners=CONTROLLER://{node.Controller}",
                "controller.quorum.bootstrap.servers=", $"controller.quorum.voters={string.Join(',', list)}");
            await tools.SucceedAsync(["kafka-storage", "format", "--ignore-formatted", "-t", ToolSteps.ClusterId, "-c", FileOf(id)]);
            await tools.StartAsync(FileOf(id), ["kafka-server-start", FileOf(id)]);
            _running.Add(id);
        }
    }

    public async Task StopAsync(params int[] ids)
    {
        foreach (int id in ids)
        {
            _running.Remove(id);
            await tools.EndAsync(FileOf(id));
        }
    }

    /// <summary>Waits until one of these controllers has made a change, and returns its id.</summary>
    public async Task<int> ChangeAsync(params int[] side)
    {
        int active = 0;
        await Patience.UntilAsync(
            async () =>
            {
                active = side[(Array.IndexOf(side, active) + 1) % side.Length];
                return await TryChangeAsync(active) == ErrorCode.None;
            },
            "a controller makes a change");
        return active;
    }

    /// <summary>Waits until a controller answers with the latest change. It describes settings from the metadata in its memory.</summary>
    public async Task KnowsLatestChangeAsync(int id)
    {
        var request = new DescribeConfigsRequest { Resources = [new() { ResourceType = BrokerResource, ResourceName = "" }] };
        await Patience.UntilAsync(
            async () => (await TrySendAsync(id, request))?.Results[0].Configs.Exists(config => config.Value == $"{_retention}") == true,
            $"controller {id} knows the latest change");
    }

    /// <summary>An active controller without a majority holds the request until it resigns, and then refuses it like the others.</summary>
    public async Task AssertRefuseAsync(params int[] side)
    {
        foreach (int id in side)
        {
            ErrorCode? answer = null;
            await Patience.UntilAsync(async () => (answer = await TryChangeAsync(id)) is not null, $"controller {id} answers");
            Assert.Equal(ErrorCode.NotController, answer);
        }
    }

    public ValueTask DisposeAsync() => new(StopAsync([.. _running]));

    /// <returns>Null if the controller does not listen yet.</returns>
    private async Task<ErrorCode?> TryChangeAsync(int id)
    {
        var request = new IncrementalAlterConfigsRequest
        {
            Resources =
            [
                new()
                {
                    ResourceType = BrokerResource,
                    ResourceName = "",
                    Configs = [new() { Name = "log.retention.ms", Value = $"{++_retention}" }],
                },
            ],
        };
        return (await TrySendAsync(id, request))?.Responses[0].ErrorCode;
    }

    private async Task<TResponse?> TrySendAsync<TResponse>(int id, IRequest<TResponse> request)
        where TResponse : class, IResponse
    {
        try
        {
            var address = IPEndPoint.Parse(_nodes[id - 1].Controller);
            await using var connection = await KafkaConnection.OpenAsync(address, new() { Timeout = Patience.Limit });
            return await connection.SendAsync(request);
        }
        catch (KafkaClientException)
        {
            return null;
        }
    }

    private string FileOf(int id) => $"{_name}-{id}.properties";
}
