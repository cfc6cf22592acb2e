using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Cluster;

/// <summary>
/// What the Java client is to Kafka's tools: finds the cluster from bootstrap servers, keeps a connection per broker, retries what
/// is worth retrying. Every connection goes through the session's <see cref="KafkaClientOptions.Connect"/>.
/// </summary>
internal sealed class ClusterClient : IAsyncDisposable
{
    private static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(100);
    private readonly ToolContext _context;
    private readonly KafkaClientOptions _options;
    private readonly IReadOnlyList<HostPort> _bootstrap;
    private readonly string _logContext;
    private readonly Dictionary<int, KafkaConnection> _connections = [];
    private readonly SemaphoreSlim _connecting = new(1, 1);
    private readonly HashSet<string> _warned = [];
    private readonly ChangeConfirmation? _confirmation;
    private Dictionary<int, KafkaNode> _nodes = [];
    private int? _activeController;
    private bool _hasBeenAnswered;

    private ClusterClient(ToolContext context, KafkaClientOptions options, IReadOnlyList<HostPort> bootstrap, string logContext)
    {
        _context = context;
        _options = options;
        _bootstrap = bootstrap;
        _logContext = logContext;
        _confirmation = context.Session.Cluster.LabNames is { } labNames ? new ChangeConfirmation(context, labNames, this) : null;
    }

    /// <summary>It was given controllers (<c>--bootstrap-controller</c>) instead of brokers.</summary>
    public bool AsksControllers { get; init; }

    /// <summary>Key of the connection to the first bootstrap server that answers.</summary>
    private const int Any = int.MinValue;

    /// <summary>Default 60 s in the Java client; the session cuts it (<see cref="ConsoleLimits.Unreachable"/>).</summary>
    private TimeSpan Patience => _context.Session.Limits.Unreachable;

    /// <summary>Checks addresses as <c>ClientUtils.parseAndValidateAddresses</c> does; connects later.</summary>
    public static ClusterClient Create(ToolContext context, string bootstrapServers, IReadOnlyDictionary<string, string> properties, string clientId, string role, bool controllers = false)
    {
        var name = properties.GetValueOrDefault("client.id", clientId);
        var failure = role == "AdminClient" ? "Failed to create new KafkaAdminClient" : $"Failed to construct kafka {role.ToLowerInvariant()}";
        try
        {
            var options = ClientSecurity.Apply(context, properties);
            if (options.Sasl is { } login)
                context.Session.Passwords.Add(login.Password);
            string group = role == "Consumer" && properties.TryGetValue("group.id", out string? id) ? ", groupId=" + id : "";
            var addresses = Addresses(context, bootstrapServers);
            return new ClusterClient(context, options with { ClientId = name }, addresses, $"[{role} clientId={name}{group}]")
            {
                AsksControllers = controllers,
            };
        }
        catch (JavaException cause)
        {
            throw new JavaException("org.apache.kafka.common.KafkaException", failure, cause);
        }
    }

    /// <summary>A warning of the Java client's log.</summary>
    public void Warn(string message, string logger = "org.apache.kafka.clients.NetworkClient") => _context.Log("WARN", $"{_logContext} {message}", logger);

    /// <summary>An error of the Java client's log.</summary>
    public void LogError(string message, string logger) => _context.Log("ERROR", $"{_logContext} {message}", logger);

    /// <summary>Logs what a producer or consumer logs when the metadata of a topic is refused, and gives its exception.</summary>
    public JavaException DenyTopic(string topic)
    {
        LogError($"Topic authorization failed for topics [{topic}]", "org.apache.kafka.clients.Metadata");
        return KafkaErrors.TopicDenied(topic);
    }

    /// <summary>Asks any broker; among controllers the active one, which alone answers all.</summary>
    /// <param name="call">The Java client's name of the call, which its timeout names.</param>
    public async Task<TResponse> AskAsync<TResponse>(IRequest<TResponse> request, string call, CancellationToken cancel)
        where TResponse : class, IResponse
    {
        if (AsksControllers && request is not DescribeClusterRequest)
            _activeController ??= (await DescribeClusterAsync(cancel)).ControllerId;
        return await SendAsync(_activeController is { } id && _nodes.ContainsKey(id) ? id : Any, request, call, null, cancel);
    }

    /// <summary>Asks one broker.</summary>
    public Task<TResponse> AskAsync<TResponse>(int node, IRequest<TResponse> request, string call, CancellationToken cancel, short? version = null)
        where TResponse : class, IResponse => SendAsync(node, request, call, version, cancel);

    /// <summary>Sends what a broker does not answer: a Produce request with acks=0.</summary>
    public async Task TellAsync<TResponse>(int node, IRequest<TResponse> request, short version, CancellationToken cancel)
        where TResponse : class, IResponse
    {
        var connection = await ConnectionAsync(node, "produce", cancel);
        var sent = connection.SendAsync(request, version, cancel);
        // An ask on the same connection comes back only after the broker has taken what was told before it.
        await connection.SendAsync(new ApiVersionsRequest { ClientSoftwareName = "kafkaquiz", ClientSoftwareVersion = "1" }, (short)3, cancel);
        _ = sent.ContinueWith(task => task.Exception, CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    /// <summary>The highest version of an API that a broker and this client share.</summary>
    public async Task<short?> VersionAsync(int? node, ApiKey api, string call, CancellationToken cancel) =>
        (await ConnectionAsync(node ?? Any, call, cancel)).CommonRange(api)?.Max;

    /// <summary>What a broker serves, and the cluster's features.</summary>
    public async Task<ApiVersionsResponse> VersionsAsync(int? node, string call, CancellationToken cancel) => (await ConnectionAsync(node ?? Any, call, cancel)).Versions;

    /// <summary>Live brokers, and remembers where they are.</summary>
    public async Task<DescribeClusterResponse> DescribeClusterAsync(CancellationToken cancel, string call = "listNodes", bool includeFenced = false)
    {
        var cluster = await AskAsync(new DescribeClusterRequest { EndpointType = AsksControllers ? (sbyte)2 : (sbyte)1, IncludeFencedBrokers = includeFenced }, call, cancel);
        if (cluster.ErrorCode != ErrorCode.None)
            throw JavaException.Execution(KafkaErrors.Exception(cluster.ErrorCode, cluster.ErrorMessage));
        _nodes = cluster.Brokers.ToDictionary(b => b.BrokerId, b => new KafkaNode(b.BrokerId, b.Host, b.Port, b.Rack));
        return cluster;
    }

    /// <summary>Metadata of topics, all when null.</summary>
    public async Task<MetadataResponse> MetadataAsync(IEnumerable<string>? topics, bool autoCreate, string call, CancellationToken cancel)
    {
        var request = new MetadataRequest
        {
            Topics = topics is null ? null : [.. topics.Select(t => new MetadataRequest.MetadataRequestTopic { Name = t })],
            AllowAutoTopicCreation = autoCreate,
        };
        var metadata = await AskAsync(request, call, cancel);
        _nodes = metadata.Brokers.ToDictionary(b => b.NodeId, b => new KafkaNode(b.NodeId, b.Host, b.Port, b.Rack));
        return metadata;
    }

    public IReadOnlyDictionary<int, KafkaNode> Nodes => _nodes;

    /// <summary>A partition's leader; waits while there is none, or no such partition, as the Java client does.</summary>
    /// <param name="call">The Java client's name of the call, which its timeout names.</param>
    public async Task<int> LeaderAsync(TopicPartition partition, string call, CancellationToken cancel)
    {
        var start = _context.Session.Time.GetTimestamp();
        for (var tries = 1; ; tries++)
        {
            var topic = (await MetadataAsync([partition.Topic], false, $"{call}(api=METADATA)", cancel)).Topics.FirstOrDefault();
            if (topic?.Partitions.FirstOrDefault(p => p.PartitionIndex == partition.Partition)?.LeaderId is >= 0 and var leader)
                return leader;
            if (_context.Session.Time.GetElapsedTime(start) >= Patience)
                throw TimedOut($"{call}(api=METADATA)", tries);
            await PauseAsync(cancel);
        }
    }

    /// <summary>What the Java client says of a call that it tried until its time was over.</summary>
    public JavaException TimedOut(string call, int tries)
    {
        var now = _context.Milliseconds;
        return JavaException.Kafka("TimeoutException", $"Call(callName={call}, deadlineMs={now}, tries={tries}, nextAllowedTryMs={now + 100}) timed out at {now} after {tries} attempt(s)");
    }

    /// <summary>The coordinator of a group (0) or a transactional id (1); waits while the coordinator's topic is being created.</summary>
    public async Task<KafkaNode> CoordinatorAsync(string key, sbyte type, CancellationToken cancel)
    {
        var deadline = Deadline();
        while (true)
        {
            var request = new FindCoordinatorRequest { KeyType = type, Key = key, CoordinatorKeys = [key] };
            var response = await AskAsync(request, "findCoordinator", cancel);
            // Before version 4 (Kafka 3.0), a request names one key, and the response has no list.
            var found = response.Coordinators.FirstOrDefault() ?? new()
            {
                NodeId = response.NodeId,
                Host = response.Host,
                Port = response.Port,
                ErrorCode = response.ErrorCode,
                ErrorMessage = response.ErrorMessage,
            };
            if (found.ErrorCode == ErrorCode.None)
            {
                var node = new KafkaNode(found.NodeId, found.Host, found.Port, null);
                _nodes = new Dictionary<int, KafkaNode>(_nodes) { [node.Id] = node };
                return node;
            }
            if (found.ErrorCode == ErrorCode.GroupAuthorizationFailed)
                throw KafkaErrors.GroupDenied(key);
            if (!KafkaErrors.IsRetriable(found.ErrorCode) || IsOver(deadline))
                throw KafkaErrors.Exception(found.ErrorCode, found.ErrorMessage);
            await PauseAsync(cancel);
        }
    }

    /// <summary>Time until which retriable errors are tried again.</summary>
    public long Deadline() => _context.Session.Time.GetTimestamp() + (long)(Math.Max(Patience.TotalSeconds, 15) * _context.Session.Time.TimestampFrequency);

    public bool IsOver(long deadline) => _context.Session.Time.GetTimestamp() >= deadline;

    public static Task PauseAsync(CancellationToken cancel) => Task.Delay(Backoff, cancel);

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values)
            await connection.DisposeAsync();
        _connections.Clear();
        _connecting.Dispose();
    }

    private async Task<TResponse> SendAsync<TResponse>(int node, IRequest<TResponse> request, string call, short? version, CancellationToken cancel)
        where TResponse : class, IResponse
    {
        await _context.WhileRunningAsync(cancel);
        if (_confirmation is not null)
            await _confirmation.RequireAsync(request, cancel);
        var deadline = Deadline();
        long start = _context.Session.Time.GetTimestamp();
        while (true)
        {
            var connection = await ConnectionAsync(node, call, cancel);
            RequireVersion(connection, request);
            try
            {
                var response = await connection.SendAsync(request, version, cancel);
                _hasBeenAnswered = true;
                return response;
            }
            catch (KafkaClientException e)
            {
                await ForgetAsync(node, connection);
                if (SeemsToNeedLogin(request, e, start))
                {
                    _context.Session.Advise(_context.Session.Text(
                        "브로커가 연결을 계속 끊습니다. SASL 리스너라면 --command-config로 로그인 설정 파일을 지정하세요.\n",
                        "The broker keeps closing the connection. If its listener uses SASL, pass a login with --command-config.\n"));
                    throw Unreachable(Any, call);
                }
                if (IsOver(deadline))
                    throw JavaException.Execution(JavaException.Kafka("TimeoutException", $"Call(callName={call}) timed out.", JavaException.Kafka("DisconnectException", e.Message)));
                await PauseAsync(cancel);
            }
        }
    }

    private void RequireVersion(KafkaConnection connection, IRequest request)
    {
        int required = RequiredVersion.Find(request);
        if (connection.CommonRange(request.ApiKey)?.Max >= required)
            return;

        // Controllers and practice clusters lack some APIs, whatever their version.
        bool mayBeOlder = !AsksControllers && _context.Session.Machine is null;
        if (mayBeOlder && KafkaReleases.FirstServing(request.ApiKey, required) is { } release)
        {
            _context.Session.Advise(_context.Session.Text(
                $"이 명령이나 옵션은 Kafka {release} 이상의 브로커가 필요합니다.\n",
                $"This command or option needs brokers of Kafka {release} or later.\n"));
        }

        string api = JavaName(request.ApiKey) + (required > 0 ? $" version {required}" : "");
        throw JavaException.Execution(JavaException.Kafka("UnsupportedVersionException", $"The node does not support {api}"));
    }

    private async Task<KafkaConnection> ConnectionAsync(int node, string call, CancellationToken cancel)
    {
        await _connecting.WaitAsync(cancel);
        try
        {
            if (_connections.TryGetValue(node, out var open))
                return open;
            var patience = _context.Session.Time.GetTimestamp();
            while (true)
            {
                if (await TryConnectAsync(node, cancel) is { } connection)
                {
                    if (!AsksControllers && connection.CommonRange(ApiKey.Metadata) is null)
                    {
                        await connection.DisposeAsync();
                        throw JavaException.Execution(JavaException.Kafka("UnsupportedVersionException", "The node does not support METADATA"));
                    }
                    return _connections[node] = connection;
                }
                if (_context.Session.Time.GetElapsedTime(patience) >= Patience)
                    throw Unreachable(node, call);
                await PauseAsync(cancel);
            }
        }
        finally
        {
            _connecting.Release();
        }
    }

    private static JavaException Unreachable(int node, string call) => JavaException.Execution(
        new("org.apache.kafka.common.errors.TimeoutException", "Timed out waiting for a node assignment. Call: " + call)
        {
            IsBrokerUnreachable = node != Any,
        });

    private async Task<KafkaConnection?> TryConnectAsync(int node, CancellationToken cancel)
    {
        if (node != Any)
            return _nodes.TryGetValue(node, out var known) ? await TryConnectAsync(known.Id, new HostPort(known.Host, known.Port), cancel) : null;
        for (var i = 0; i < _bootstrap.Count; i++)
        {
            var typed = _bootstrap[i];
            foreach (var address in (await _context.Session.Cluster.RewriteAsync(typed, cancel))?.Split(',') ?? [])
            {
                if (HostPort.ReadAsKafka(address) is { } real && await TryConnectAsync(-1 - i, real, cancel) is { } connection)
                    return connection;
            }
            WarnOnce(-1 - i, typed);
        }

        // A client that has found the cluster no longer depends on its bootstrap servers.
        foreach (int id in _nodes.Keys.Where(id => id >= 0))
        {
            if (await TryConnectAsync(id, cancel) is { } connection)
                return connection;
        }
        return null;
    }

    private async Task<KafkaConnection?> TryConnectAsync(int id, HostPort address, CancellationToken cancel)
    {
        var connect = _context.Session.Cluster.Connect;
        // A relay carries all of its connections over one socket.
        if (connect is null)
            RequireRoomForSocket();
        var options = connect is null
            ? _options
            : _options with { Connect = async (_, limit) => await connect(address, limit), Tls = null, Sasl = null };
        try
        {
            foreach (var ip in connect is null ? await ResolveAsync(address.Host, cancel) : [IPAddress.None])
            {
                try
                {
                    return await KafkaConnection.OpenAsync(new IPEndPoint(ip, address.Port), options, cancel);
                }
                catch (KafkaClientException e) when (e.Fault == KafkaClientFault.AuthenticationFailed)
                {
                    throw FailLogin(id, address, e.Message);
                }
                catch (KafkaClientException)
                {
                    // The next address of the same name.
                }
            }
        }
        catch (SocketException)
        {
            // A name that no longer resolves is an address where nobody listens.
        }
        if (id >= 0)
            WarnOnce(id, address);
        return null;
    }

    private JavaException FailLogin(int id, HostPort address, string reason)
    {
        LogError(
            $"Connection to node {id} ({Describe(address)}) failed authentication due to: {reason}",
            "org.apache.kafka.clients.NetworkClient");
        bool isRefused = reason.StartsWith("Authentication failed", StringComparison.Ordinal);
        if (isRefused && _options.Sasl is { } login && LoginAdvice.Find(_context.Session, login) is { } advice)
            _context.Session.Advise(advice);
        var failure = JavaException.Kafka(_options.Tls is null ? "SaslAuthenticationException" : "SslAuthenticationException", reason);

        // Only the admin client answers through futures.
        return _logContext.StartsWith("[AdminClient", StringComparison.Ordinal) ? JavaException.Execution(failure) : failure;
    }

    /// <summary>
    /// A SASL listener closes the connection of a client that has not logged in, without a reason. Kafka's tools then only time out.
    /// </summary>
    private bool SeemsToNeedLogin(IRequest request, KafkaClientException fault, long start) =>
        fault.Fault == KafkaClientFault.Closed
        && _options.Sasl is null
        && !_hasBeenAnswered
        && request.ApiKey != ApiKey.Produce
        && _context.Session.Machine is not null
        && _context.Session.Time.GetElapsedTime(start) >= Patience;

    private static string Describe(HostPort address) =>
        (IPAddress.TryParse(address.Host, out _) ? "/" : address.Host + "/")
        + (address.Host == "localhost" ? "127.0.0.1" : address.Host) + ":" + address.Port;

    private void RequireRoomForSocket()
    {
        if (_context.Session.Budget.AllowsConnection())
            return;

        // This may be a tool's background task, whose exception alone would not end the command.
        var reason = BudgetExceededException.ForServerConnections();
        _context.Process?.Kill(reason);
        throw reason;
    }

    private void WarnOnce(int id, HostPort address)
    {
        var shown = Describe(address);
        if (_warned.Add(shown))
            Warn($"Connection to node {id} ({shown}) could not be established. Node may not be available.");
    }

    private async Task ForgetAsync(int node, KafkaConnection connection)
    {
        if (_connections.TryGetValue(node, out var current) && ReferenceEquals(current, connection))
            _connections.Remove(node);
        await connection.DisposeAsync();
    }

    /// <summary>DescribeLogDirs as Java's constant: DESCRIBE_LOG_DIRS.</summary>
    private static string JavaName(ApiKey api) =>
        string.Concat(api.ToString().Select((c, i) => i > 0 && char.IsUpper(c) ? "_" + c : char.ToUpperInvariant(c).ToString()));

    private async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancel) =>
        IPAddress.TryParse(host, out var ip) ? [ip]
        : host == "localhost" ? [IPAddress.Loopback, IPAddress.IPv6Loopback]
        : _context.Session.Cluster.UsesDns ? await Dns.GetHostAddressesAsync(host, cancel) : [];

    private static List<HostPort> Addresses(ToolContext context, string servers)
    {
        var addresses = new List<HostPort>();
        foreach (var text in servers.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var address = HostPort.ReadAsKafka(text) ?? throw Config("Invalid url in bootstrap.servers: " + text);
            if (!context.Session.Cluster.Knows(address) && !IPAddress.TryParse(address.Host, out _) && address.Host != "localhost")
                context.Log("WARN", $"Couldn't resolve server {text} from bootstrap.servers as DNS resolution failed for {address.Host}", "org.apache.kafka.clients.ClientUtils");
            else
                addresses.Add(address);
        }
        return addresses.Count > 0 ? addresses : throw Config("No resolvable bootstrap urls given in bootstrap.servers");
    }

    private static JavaException Config(string message) => new("org.apache.kafka.common.config.ConfigException", message);
}
