using System.Buffers.Binary;
using System.Text;
using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Network;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Remote;

/// <summary>A client whose credentials are right, and which has not been told so yet.</summary>
/// <param name="Route">What serves it.</param>
/// <param name="Confirmation">The frame that completes SASL.</param>
/// <param name="MayCloseUnconfirmed">Whether it takes a close before that frame for a connection error rather than a failed login.</param>
/// <param name="VersionsRequest">The ApiVersions frame that the gateway answered, unless the client repeats it.</param>
internal sealed record GatewayLogin(GatewayRoute Route, byte[] Confirmation, bool MayCloseUnconfirmed, byte[]? VersionsRequest);

/// <summary>
/// The requests before the gateway knows a client's cluster: ApiVersions, SaslHandshake and one SASL/PLAIN token (RFC 4616). Nothing
/// beyond the token is read, so the stream can be handed on as it is.
/// </summary>
internal static class GatewaySasl
{
    private const string Mechanism = "PLAIN";
    private const int MaxFrameSize = 4096;

    /// <summary>A client whose first request has an unsupported version sends a second one (KIP-511).</summary>
    private const int MaxApiVersionsRequests = 2;

    private const string WrongCredentials =
        "Authentication failed: Invalid username or password. Copy them from the lab's page again; they change when the lab is restarted.";

    private static readonly Listener Listener = new("GATEWAY", "SASL_SSL", "", 0, isController: false);

    /// <returns>Null if the client was refused.</returns>
    /// <exception cref="MalformedMessageException">A request is malformed, too large or out of turn.</exception>
    public static async Task<GatewayLogin?> AuthenticateAsync(
        Stream stream, Func<string, string, Task<GatewayRoute?>> verify, CancellationToken cancel)
    {
        var (handshake, versions) = await ReadHandshakeAsync(stream, cancel);
        var isPlain = ((SaslHandshakeRequest)handshake.Request!).Mechanism == Mechanism;
        var error = isPlain ? ErrorCode.None : ErrorCode.UnsupportedSaslMechanism;
        await RespondAsync(stream, handshake.Header, new SaslHandshakeResponse { ErrorCode = error, Mechanisms = [Mechanism] }, cancel);
        if (!isPlain)
            return null;

        var frame = await ReadFrameAsync(stream, cancel);
        // After version 0, which kafka-python uses, tokens have no header. An empty one means success.
        if (handshake.Header.Version == 0)
            return await VerifyAsync(frame, new byte[sizeof(int)], versions, verify);

        var request = RequestFrame.Read(frame, Listener, key => key == ApiKey.SaslAuthenticate);
        var confirmation = Serialize(request.Header, new SaslAuthenticateResponse { ErrorMessage = "" });
        if (await VerifyAsync(((SaslAuthenticateRequest)request.Request!).AuthBytes, confirmation, versions, verify) is { } login)
            return login;
        var refusal = new SaslAuthenticateResponse { ErrorCode = ErrorCode.SaslAuthenticationFailed, ErrorMessage = WrongCredentials };
        await RespondAsync(stream, request.Header, refusal, cancel);
        return null;
    }

    private static async Task<(RequestFrame Handshake, byte[]? VersionsRequest)> ReadHandshakeAsync(Stream stream, CancellationToken cancel)
    {
        byte[]? versions = null;
        for (var answered = 0; ; answered++)
        {
            var mayAskVersions = answered < MaxApiVersionsRequests;
            var frame = await ReadFrameAsync(stream, cancel);
            var request = RequestFrame.Read(
                frame, Listener, key => key == ApiKey.SaslHandshake || (key == ApiKey.ApiVersions && mayAskVersions));
            if (request.Request is SaslHandshakeRequest)
                return (request, versions);

            // Java uses version 0 here. It asks again after SASL, and so waits for the broker by itself.
            if (request.Request is not null && request.Header.Version > 0)
            {
                using var copy = Frame.Write(request.Header, request.Request);
                versions = copy.Written.ToArray();
            }

            // Feature levels belong to a cluster. The Java client, which uses them, asks again after it has authenticated.
            if (request.Request is null)
                await RespondAsync(stream, request.Header with { Version = 0 }, ApiTable.UnsupportedApiVersions(), cancel);
            else
                await RespondAsync(stream, request.Header, new ApiVersionsResponse { ApiKeys = Api18ApiVersions.Keys(false) }, cancel);
        }
    }

    private static async Task<GatewayLogin?> VerifyAsync(
        ReadOnlyMemory<byte> token, byte[] confirmation, byte[]? versions, Func<string, string, Task<GatewayRoute?>> verify)
    {
        if (Encoding.UTF8.GetString(token.Span).Split('\0') is not [var identity, var user, var password])
            return null;
        if ((identity.Length > 0 && identity != user) || await verify(user, password) is not { } route)
            return null;

        // KafkaJS's own PLAIN gives up if the connection ends during SASL, and librdkafka reports an authentication error. Both leave the
        // optional identity empty. kafka-python and the KafkaJS configuration on the lab's page fill it in, and both retry.
        return new GatewayLogin(route, confirmation, MayCloseUnconfirmed: identity.Length > 0, versions);
    }

    public static async Task<byte[]> ReadFrameAsync(Stream stream, CancellationToken cancel)
    {
        var prefix = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(prefix, cancel);
        var size = BinaryPrimitives.ReadInt32BigEndian(prefix);
        if (size is < 0 or > MaxFrameSize)
            throw new MalformedMessageException($"A frame of {size} bytes before authentication; the maximum is {MaxFrameSize}.");
        var frame = new byte[size];
        await stream.ReadExactlyAsync(frame, cancel);
        return frame;
    }

    private static ValueTask RespondAsync(Stream stream, RequestHeader header, IResponse response, CancellationToken cancel) =>
        stream.WriteAsync(Serialize(header, response), cancel);

    private static byte[] Serialize(RequestHeader header, IResponse response)
    {
        using var frame = Frame.Write(response, header.Version, header.CorrelationId);
        return frame.Written.ToArray();
    }
}
