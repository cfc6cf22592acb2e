using System.Globalization;
using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Journals;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Security;
using KafkaQuiz.Practice.Topics;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Applications;

/// <summary>
/// The network side of one producer or consumer. It hands requests to the brokers' own handlers without a socket, but reaches only the
/// brokers that a real client would reach. Only on the loop.
/// </summary>
/// <param name="application">Whose client it is.</param>
/// <param name="id">Its <c>client.id</c>.</param>
/// <param name="logPrefix">What the Java client puts before its log lines.</param>
/// <param name="bootstrapServers">Its <c>bootstrap.servers</c>.</param>
internal sealed class SimulatedClient(Application application, string id, string logPrefix, IReadOnlyList<string> bootstrapServers)
{
    public const string Host = "127.0.0.1";

    private bool _isBootstrapped;

    /// <summary>Whom the authorizer takes it for. It does not log in.</summary>
    public string Principal { get; init; } = Session.Anonymous;

    public string Id => id;

    /// <summary>That of the last request.</summary>
    public int CorrelationId { get; private set; }

    private ClusterState Cluster => application.Simulation.Cluster;

    /// <summary>A broker as the Java client prints it.</summary>
    public static string Describe(Broker broker, int id)
    {
        var listener = broker.Listeners[0];
        return $"{listener.AdvertisedHost}:{listener.AdvertisedPort} (id: {id} rack: null isFenced: false)";
    }

    public void Log(KafkaMessage message, params ReadOnlySpan<object> arguments) =>
        application.Log.Write(message.Level, $"{logPrefix} {message.Format(arguments)}", message.Logger);

    /// <summary>Whether one of the bootstrap servers has answered since the client started.</summary>
    public bool Bootstrap()
    {
        _isBootstrapped = _isBootstrapped || bootstrapServers.Any(IsListening);
        if (!_isBootstrapped && application.Log.IsDue("bootstrap"))
            Log(KafkaMessages.BootstrapDisconnected, $"{string.Join(',', bootstrapServers.Take(1))} (id: -1 rack: null isFenced: false)");
        return _isBootstrapped;
    }

    /// <summary>The node of a broker, if its advertised address leads to it and it answers. Otherwise the failure is logged.</summary>
    public Node? Connect(int brokerId)
    {
        if (!Cluster.Brokers.TryGetValue(brokerId, out var broker))
            return null;
        if (IsReachable(broker))
            return broker.Node;
        if (application.Log.IsDue("connect", brokerId))
            LogUnreachable(broker);
        return null;
    }

    /// <summary>Looks a topic up. If it is missing, the metadata request makes the cluster create it, where that is enabled.</summary>
    public Topic? FindTopic(string name)
    {
        if (Cluster.Topics.TryGet(name, out var topic))
            return topic;
        if (Cluster.Brokers.Values.FirstOrDefault(IsReachable) is not { } broker)
            return null;

        var request = new MetadataRequest { Topics = [new() { Name = name }], AllowAutoTopicCreation = true };
        _ = SendAsync<MetadataResponse>(broker.Node, request, version: 9);
        if (application.Log.IsDue("metadata"))
            Log(KafkaMessages.MetadataIssue, CorrelationId, $"{{{name}=UNKNOWN_TOPIC_OR_PARTITION}}");
        if (Cluster.Topics.TryGet(name, out _))
            BrokerWatcher.Log(broker.Node, "", KafkaMessages.AutoCreation, $"Set({name})");
        return null;
    }

    /// <summary>The task is already complete unless the broker has to wait, as for a rebalance or for followers.</summary>
    public async Task<TResponse> SendAsync<TResponse>(Node node, IRequest request, short version)
        where TResponse : class, IResponse
    {
        ApiTable.TryGet(request.ApiKey, out var api);
        var listener = node.Config.BrokerListeners.First();
        var header = new RequestHeader(request.ApiKey, version, ++CorrelationId, id);
        var context = new RequestContext(node, listener, header, CancellationToken.None)
        {
            Prepared = api!.Prepare?.Invoke(request, version),
            Session = new Session(Principal, Host, id, listener),
        };
        Journal.AttributeTo(context);
        return (TResponse)(await api.AnswerAsync(context, request))!;
    }

    private bool IsListening(string server)
    {
        var colon = server.LastIndexOf(':');
        return colon > 0
            && int.TryParse(server.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var port)
            && Cluster.Brokers.Values.Any(broker => Answers(broker, server[..colon], port));
    }

    private bool IsReachable(Broker broker) => Answers(broker, broker.Listeners[0].AdvertisedHost, broker.Listeners[0].AdvertisedPort);

    private bool Answers(Broker broker, string host, int port) =>
        broker.IsRunning && !broker.Node.IsCutOffFromClients && Cluster.Machine.IsHere(host) && broker.Listeners[0].Port == port;

    private void LogUnreachable(Broker broker)
    {
        var listener = broker.Listeners[0];
        if (Cluster.Machine.IsHere(listener.AdvertisedHost))
        {
            Log(KafkaMessages.NotConnected, broker.Id, $"{listener.AdvertisedHost}/127.0.0.1:{listener.AdvertisedPort}");
            return;
        }

        var message = KafkaMessages.ConnectionError;
        var exception = $"java.net.UnknownHostException: {listener.AdvertisedHost}: Name or service not known";
        application.Log.Write(message.Level, $"{logPrefix} {message.Format(Describe(broker, broker.Id))}", message.Logger, exception);
    }
}
