using KafkaQuiz.Basics;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Practice.Remote;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>Runs the Kafka gateway, if the operator has enabled it.</summary>
internal sealed class GatewayService(
    Settings settings,
    RemoteConnections connections,
    SessionHosts hosts,
    EgressPolicy egress,
    IDatabaseEngine engine,
    TimeProvider time,
    ILogger<GatewayService> log) : IHostedService, IAsyncDisposable
{
    private KafkaGateway? _gateway;

    /// <summary>The public host, which may be a wildcard, and the first port; null if the gateway is off.</summary>
    public HostPort? Bootstrap { get; private set; }

    /// <summary>The <c>bootstrap.servers</c> of a session's clients; null if the gateway is off.</summary>
    public HostPort? BootstrapOf(Guid session, string securityStamp) =>
        Bootstrap is { } shared ? Own(shared, session, securityStamp) : null;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Gateway is not { } gateway) return Task.CompletedTask;
        _gateway = Listen(gateway);
        Bootstrap = _gateway.Bootstrap;
        var ports = Enumerable.Range(_gateway.FirstPort, RemotePort.Count).ToList();
        ports.ForEach(egress.DenyOwnPort);
        log.LogInformation(
            "The Kafka gateway listens on ports {First} to {Last}; clients connect to {Bootstrap}", ports[0], ports[^1], Bootstrap);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken) => await DisposeAsync();

    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _gateway, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private HostPort Own(HostPort shared, Guid session, string securityStamp) =>
        settings.Gateway!.HasWildcard ? shared with { Host = SessionHosts.LabelOf(session, securityStamp) + shared.Host[1..] } : shared;

    private KafkaGateway Listen(GatewaySettings gateway)
    {
        try
        {
            return KafkaGateway.Start(new KafkaGatewayOptions
            {
                Listen = gateway.Listen,
                PublicHost = gateway.PublicHost,
                PublicPort = gateway.PublicPort,
                Certificate = new GatewayCertificate(gateway, time, log).Current,
                Authenticate = AuthenticateAsync,
                IsBrokerStopped = gateway.HasWildcard ? IsBrokerStoppedAsync : null,
                MaxUnauthenticatedConnections = ProcessLimits.Current.UnauthenticatedConnections,
                OnError = LogError,
                Time = time,
            });
        }
        catch (PortRangeException exception)
        {
            throw new UnusableSettingException(
                GatewaySettings.ListenSetting,
                $"{exception.Port}번 포트를 열 수 없습니다. 이 컴퓨터의 주소와, 연속한 {RemotePort.Count}개가 비어 있는 첫 포트를 지정하세요.",
                $"port {exception.Port} cannot be opened. Specify an address of this machine and the first of {RemotePort.Count} free ports.",
                exception);
        }
    }

    private async Task<bool> IsBrokerStoppedAsync(string host, int index, CancellationToken cancellationToken) =>
        await hosts.FindSessionAsync(host, cancellationToken) is { } session
        && await connections.IsStoppedAsync(session, index, isRelayed: false, cancellationToken);

    private async Task<GatewayRoute?> AuthenticateAsync(string user, string password, CancellationToken cancellationToken)
    {
        if (!Guid.TryParse(user, out var session)) return null;
        if (await connections.AuthenticateAsync(session, password, cancellationToken) is not { } access) return null;
        return (stream, port, stopping) => connections.ServeAsync(
            new RemoteClient(access, port with { Bootstrap = Own(port.Bootstrap, session, access.SecurityStamp) }, IsRelayed: false),
            async broker => await GatewayStream.WaitForBrokerAsync(stream, broker, stopping) ? stream : null,
            stopping);
    }

    private void LogError(Exception exception)
    {
        if (engine.FaultOf(exception) is null) log.LogError(exception, "A connection to the Kafka gateway failed");
        else log.LogWarning("A connection to the Kafka gateway was closed, because the database does not respond");
    }
}
