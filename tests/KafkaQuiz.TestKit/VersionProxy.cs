using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.TestKit;

/// <summary>
/// Makes today's brokers offer only the API versions of an older release, and closes a connection that uses another, as that release
/// would. Their behaviour and settings stay today's. Give <see cref="ConnectAsync"/> to a client as its way to open connections.
/// </summary>
/// <param name="release">One of <see cref="OlderApiVersions"/>.</param>
public sealed class VersionProxy(string release)
{
    private const int SizeBytes = 4;

    private readonly ConcurrentDictionary<(ApiKey Key, short Version), bool> _wasServed = new();

    /// <summary>The API versions that clients have used.</summary>
    public IEnumerable<(ApiKey Key, short Version)> Asked => _wasServed.Keys;

    /// <summary>Those that the release lacks, apart from the negotiation itself.</summary>
    public IEnumerable<(ApiKey Key, short Version)> Refused => Asked.Where(api => !_wasServed[api] && api.Key != ApiKey.ApiVersions);

    /// <summary>The connection is forwarded until either side closes it.</summary>
    public async ValueTask<Stream> ConnectAsync(IPEndPoint address, CancellationToken cancel)
    {
        var broker = await KafkaClientOptions.ConnectDirectly(address, cancel);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var connection = await KafkaClientOptions.ConnectDirectly((IPEndPoint)listener.LocalEndpoint, CancellationToken.None);
        var accepted = await listener.AcceptSocketAsync(CancellationToken.None);
        accepted.NoDelay = true;
        _ = ForwardAsync(new NetworkStream(accepted, ownsSocket: true), broker);
        return connection;
    }

    private async Task ForwardAsync(Stream client, Stream broker)
    {
        // The versions of pending ApiVersions requests, by correlation id.
        var negotiations = new ConcurrentDictionary<int, short>();
        Task[] directions = [ForwardRequestsAsync(client, broker, negotiations), ForwardResponsesAsync(broker, client, negotiations)];
        await Task.WhenAny(directions);
        await client.DisposeAsync();
        await broker.DisposeAsync();
        await Task.WhenAll(directions).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ForwardRequestsAsync(Stream client, Stream broker, ConcurrentDictionary<int, short> negotiations)
    {
        while (true)
        {
            byte[] frame = await ReadFrameAsync(client);
            var header = new MessageReader(frame.AsMemory(SizeBytes));
            var (key, version, correlation) = ((ApiKey)header.ReadInt16(), header.ReadInt16(), header.ReadInt32());
            bool isServed = _wasServed[(key, version)] = version <= OlderApiVersions.Find(release, key);
            if (key == ApiKey.ApiVersions) negotiations[correlation] = version;
            else if (!isServed) return;
            await broker.WriteAsync(frame);
        }
    }

    private async Task ForwardResponsesAsync(Stream broker, Stream client, ConcurrentDictionary<int, short> negotiations)
    {
        while (true)
        {
            byte[] frame = await ReadFrameAsync(broker);
            int correlation = BinaryPrimitives.ReadInt32BigEndian(frame.AsSpan(SizeBytes));
            await client.WriteAsync(negotiations.TryRemove(correlation, out short version) ? LimitVersions(frame, version) : frame);
        }
    }

    private byte[] LimitVersions(byte[] frame, short version)
    {
        var api = Api.Of(ApiKey.ApiVersions);
        var reader = new MessageReader(frame.AsMemory(SizeBytes));
        int correlation = Frame.ReadResponseHeader(ref reader, api, version);
        var response = (ApiVersionsResponse)api.ReadResponse(ref reader, version);
        foreach (var offered in response.ApiKeys)
            offered.MaxVersion = Math.Min(offered.MaxVersion, OlderApiVersions.Find(release, (ApiKey)offered.ApiKey) ?? (short)-1);
        response.ApiKeys.RemoveAll(offered => offered.MaxVersion < offered.MinVersion);
        response.FinalizedFeatures.RemoveAll(feature => !HasFeature(feature.Name));
        response.SupportedFeatures.RemoveAll(feature => !HasFeature(feature.Name));

        // A version of ApiVersions that the broker does not know is refused in version 0 (KIP-511).
        if (!_wasServed[(ApiKey.ApiVersions, version)])
        {
            response.ApiKeys.RemoveAll(offered => offered.ApiKey != (short)ApiKey.ApiVersions);
            (response.ErrorCode, version) = (ErrorCode.UnsupportedVersion, 0);
        }

        using var writer = Frame.Write(response, version, correlation);
        return writer.ToArray();
    }

    private bool HasFeature(string name) => name switch
    {
        "metadata.version" or "kraft.version" => release != "2.8",
        "group.version" or "transaction.version" or "eligible.leader.replicas.version" => release == "4.0",
        _ => false,
    };

    private static async Task<byte[]> ReadFrameAsync(Stream stream)
    {
        byte[] frame = new byte[SizeBytes];
        await stream.ReadExactlyAsync(frame);
        Array.Resize(ref frame, SizeBytes + BinaryPrimitives.ReadInt32BigEndian(frame));
        await stream.ReadExactlyAsync(frame.AsMemory(SizeBytes));
        return frame;
    }
}
