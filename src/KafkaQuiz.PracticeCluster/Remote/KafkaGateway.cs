using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace KafkaQuiz.Practice.Remote;

/// <summary>
/// Kafka ports that many practice machines share. The gateway terminates TLS and SASL, and hands each authenticated connection to the
/// route that its credentials select. It does not read the requests that follow.
/// </summary>
public sealed class KafkaGateway : IAsyncDisposable
{
    private readonly KafkaGatewayOptions _options;
    private readonly PortRange _ports;
    private readonly UnauthenticatedConnections _unauthenticated;

    private KafkaGateway(KafkaGatewayOptions options)
    {
        _options = options;
        _unauthenticated = new UnauthenticatedConnections(options.MaxUnauthenticatedConnections);
        _ports = PortRange.Listen([options.Listen.Address], options.Listen.Port);
        Bootstrap = new HostPort(options.PublicHost, options.PublicPort ?? _ports.FirstPort);
    }

    /// <summary>The <c>bootstrap.servers</c> of clients.</summary>
    public HostPort Bootstrap { get; }

    /// <summary>The first port that it listens on.</summary>
    public int FirstPort => _ports.FirstPort;

    /// <exception cref="PortRangeException">A port is taken or not permitted.</exception>
    public static KafkaGateway Start(KafkaGatewayOptions options)
    {
        var gateway = new KafkaGateway(options);
        gateway._ports.Start(gateway.ServeAsync);
        return gateway;
    }

    public ValueTask DisposeAsync() => _ports.DisposeAsync();

    [SuppressMessage("Design", "CA1031", Justification = "An error ends its connection and nothing else.")]
    private async Task ServeAsync(Socket socket, int index, CancellationToken stopping)
    {
        try
        {
            socket.NoDelay = true;
            // A hung broker never closes idle connections, so only this detects a client that has vanished.
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            var transport = new GatewayTransport(socket) { RemainingBytes = _options.MaxUnauthenticatedBytes };
            await using var tls = new GatewayStream(transport, _options.Time);
            if (await AuthenticateAsync(tls, socket, index, stopping) is not { } login)
                return;
            transport.RemainingBytes = long.MaxValue;
            await tls.RouteAsync(login, new RemotePort(Bootstrap, index), stopping);
        }
        catch (Exception exception)
        {
            if (!StreamRelay.IsDisconnect(exception) && exception is not (AuthenticationException or MalformedMessageException))
                _options.OnError(exception);
        }
        finally
        {
            socket.Dispose();
        }
    }

    private async Task<GatewayLogin?> AuthenticateAsync(SslStream tls, Socket socket, int index, CancellationToken stopping)
    {
        using var timeout = new CancellationTokenSource(_options.AuthenticationTimeout, _options.Time);
        using var entry = _unauthenticated.Add(((IPEndPoint)socket.RemoteEndPoint!).Address);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, entry.Evicted, stopping);
        await tls.AuthenticateAsServerAsync(
            (_, hello, _, cancel) => GreetAsync(socket, hello.ServerName, index, cancel), state: null, limit.Token);
        return await GatewaySasl.AuthenticateAsync(
            tls, (user, password) => _options.Authenticate(user, password, limit.Token), limit.Token);
    }

    private async ValueTask<SslServerAuthenticationOptions> GreetAsync(Socket socket, string host, int index, CancellationToken cancel)
    {
        if (index > 0 && _options.IsBrokerStopped is { } isStopped && await isStopped(host, index, cancel))
        {
            // A reset, which clients treat like a refusal. After an orderly close, librdkafka would report a TLS error.
            socket.Close(timeout: 0);
            throw new IOException("The broker is stopped.");
        }

        return new SslServerAuthenticationOptions { ServerCertificateContext = _options.Certificate(), AllowRenegotiation = false };
    }
}
