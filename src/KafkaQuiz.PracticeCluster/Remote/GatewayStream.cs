using System.Net.Security;
using System.Security.Cryptography;

namespace KafkaQuiz.Practice.Remote;

/// <summary>
/// A client's connection to the gateway. A shared port can neither refuse nor ignore a connection. Instead, SASL completes only once the
/// route uses this stream, so that a client does not take a stopped or hung broker for a working one and send it records.
/// </summary>
public sealed class GatewayStream : SslStream
{
    /// <summary>How long a slow route may delay the end of SASL. Clients give a login about ten seconds.</summary>
    private static readonly TimeSpan MaxConfirmationDelay = TimeSpan.FromSeconds(5);

    /// <summary>How long librdkafka waits for a broker's first response: its default <c>api.version.request.timeout.ms</c>.</summary>
    private static readonly TimeSpan MaxBrokerSilence = TimeSpan.FromSeconds(10);

    private readonly GatewayTransport _transport;
    private readonly TimeProvider _time;
    private byte[]? _versionsRequest;
    private ITimer? _overdue;

    internal GatewayStream(GatewayTransport transport, TimeProvider time)
        : base(transport) => (_transport, _time) = (transport, time);

    /// <summary>
    /// Locally, a client sends a broker nothing else until it has answered ApiVersions. The gateway has answered that request itself, so
    /// this passes it on and waits in the client's place. A route calls it before it uses the client's stream.
    /// </summary>
    /// <param name="client">The stream that the gateway gave the route.</param>
    /// <param name="broker">The connection that the broker has accepted.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <returns>False if the broker stays silent or closes. The route then refuses the connection.</returns>
    public static async Task<bool> WaitForBrokerAsync(Stream client, Stream broker, CancellationToken cancel)
    {
        if (client is not GatewayStream { _versionsRequest: { } request } gateway)
            return true;

        gateway._overdue?.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        using var timeout = new CancellationTokenSource(MaxBrokerSilence, gateway._time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        try
        {
            await broker.WriteAsync(request, limit.Token);
            await GatewaySasl.ReadFrameAsync(broker, limit.Token);
            return true;
        }
        catch (Exception exception) when (StreamRelay.IsDisconnect(exception) || exception is NotSupportedException)
        {
            // The latter is from an aborted WebSocket to another node.
            return false;
        }
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _transport.Decryption.ReadAsync(() => base.ReadAsync(buffer, cancellationToken));

    /// <summary>Closes the sending direction. It may be called while <see cref="ReadAsync"/> is running.</summary>
    /// <exception cref="IOException">The connection is broken, for example by a record that did not decrypt.</exception>
    public override async Task ShutdownAsync()
    {
        try
        {
            await _transport.Decryption.ShutdownAsync(base.ShutdownAsync);
        }
        catch (CryptographicException exception)
        {
            throw new IOException("The TLS connection is broken.", exception);
        }
    }

    internal async Task RouteAsync(GatewayLogin login, RemotePort port, CancellationToken stopping)
    {
        _versionsRequest = login.VersionsRequest;
        _transport.HoldNextWrite();
        await WriteAsync(login.Confirmation, stopping);
        try
        {
            await using (_overdue = _time.CreateTimer(_ => _transport.Release(), null, MaxConfirmationDelay, Timeout.InfiniteTimeSpan))
                await login.Route(this, port, stopping);
        }
        finally
        {
            if (_transport.IsHolding && !login.MayCloseUnconfirmed)
            {
                // The confirmation and the close arrive together, so librdkafka reads both before it sends anything.
                _transport.HoldNextWrite();
                await ShutdownAsync();
                _transport.Release();
            }
        }
    }
}
