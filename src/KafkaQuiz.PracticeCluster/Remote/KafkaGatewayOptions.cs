using System.Net;
using System.Net.Security;

namespace KafkaQuiz.Practice.Remote;

/// <summary>Checks a client's credentials.</summary>
/// <returns>What serves its connection, or null if the credentials are wrong.</returns>
public delegate Task<GatewayRoute?> GatewayAuthenticator(string user, string password, CancellationToken cancel);

/// <summary>Serves an authenticated connection until it ends. The gateway closes the stream afterwards.</summary>
/// <remarks>
/// The client's login completes with the first asynchronous read or write. A route refuses the connection by returning without one.
/// </remarks>
public delegate Task GatewayRoute(Stream client, RemotePort port, CancellationToken stopping);

/// <summary>Says, before TLS is set up, whether the broker that a client dials is known to be stopped.</summary>
/// <param name="host">The name in the client's TLS greeting (SNI), or an empty text. The client has proved nothing yet.</param>
/// <param name="index">That of <see cref="RemotePort"/>. It is never the bootstrap port's.</param>
/// <param name="cancel">Ends the client's time to authenticate.</param>
public delegate Task<bool> GatewayBrokerCheck(string host, int index, CancellationToken cancel);

/// <summary>The settings of a <see cref="KafkaGateway"/>.</summary>
public sealed record KafkaGatewayOptions
{
    public const int DefaultMaxUnauthenticatedConnections = 512;

    /// <summary>The address and the first port to listen on. Port 0 chooses free ports.</summary>
    public required IPEndPoint Listen { get; init; }

    /// <summary>The name at which clients reach the gateway.</summary>
    public required string PublicHost { get; init; }

    /// <summary>The first port as clients see it. Default: the one that the gateway listens on.</summary>
    public int? PublicPort { get; init; }

    /// <summary>Called for every connection, so that a renewed certificate needs no restart.</summary>
    public required Func<SslStreamCertificateContext> Certificate { get; init; }

    public required GatewayAuthenticator Authenticate { get; init; }

    /// <summary>Where it says yes, the connection is reset during the TLS handshake. By default, only routes refuse connections.</summary>
    public GatewayBrokerCheck? IsBrokerStopped { get; init; }

    /// <summary>Receives the exception that ended a connection, unless the client caused it.</summary>
    public required Action<Exception> OnError { get; init; }

    /// <summary>The time for the TLS handshake and SASL together. Default 10 seconds.</summary>
    public TimeSpan AuthenticationTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Bytes that a client may send before it has authenticated, including TLS. Default 32 KiB.</summary>
    public int MaxUnauthenticatedBytes { get; init; } = 32 * 1024;

    /// <summary>Connections that have not authenticated yet, on all ports together.</summary>
    public int MaxUnauthenticatedConnections { get; init; } = DefaultMaxUnauthenticatedConnections;

    public TimeProvider Time { get; init; } = TimeProvider.System;
}
