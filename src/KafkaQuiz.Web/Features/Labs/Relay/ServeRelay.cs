using System.Data.Common;
using System.Net.WebSockets;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>Accepts a relay's WebSocket and serves it until it ends.</summary>
internal sealed class ServeRelay(
    KafkaQuizDbContext database,
    IDatabaseReader reader,
    RelayHub hub,
    RelayFollower follower,
    EvidenceTimeouts timeouts,
    TimeProvider time,
    IHostApplicationLifetime lifetime)
{
    private const string TokenPrefix = "KafkaQuiz-Relay ";

    /// <returns>The status with which the relay is refused; null after it was served.</returns>
    /// <remarks>An invalid token gets 410, which the relay can tell from a web filter's 403.</remarks>
    public async Task<int?> HandleAsync(HttpContext http)
    {
        if (await VerifyAsync(http) is not var (token, relayId)) return StatusCodes.Status410Gone;
        if (!http.WebSockets.IsWebSocketRequest) return StatusCodes.Status426UpgradeRequired;
        if (ClusterTarget.ParseBootstrap(http.Request.Query["bootstrap"], out _) is not { } bootstrap)
            return StatusCodes.Status400BadRequest;
        if (http.Request.Query["follows"] != "labs")
        {
            await AskToUpdateAsync(http);
            return null;
        }

        if (!hub.HasRoomFor(token.Learner)) return StatusCodes.Status503ServiceUnavailable;

        // A relay that gets no answer in time connects again. Its abandoned request must not replace the new one, which would end it.
        var connectionId = Guid.NewGuid();
        try
        {
            if (!await ClaimAsync(token, relayId, connectionId, http.RequestAborted)) return StatusCodes.Status410Gone;

            // Compression is dangerous where secrets share a stream with an attacker's text. Credentials never enter this one.
            using var socket = await http.WebSockets.AcceptWebSocketAsync(new WebSocketAcceptContext { DangerousEnableCompression = true });
            if (http.RequestAborted.IsCancellationRequested) return null;
            await using var stream = WebSocketStream.Create(socket, WebSocketMessageType.Binary, ownsWebSocket: false);
            var link = new RelayLink(stream, hub.Budget.ForRelay(), timeouts)
            {
                Containers = KafkaContainers.Parse(http.Request.Query["containers"]),
            };
            var connection = new RelayConnection(connectionId, link, bootstrap)
            {
                IsEngineDenied = http.Request.Query["engine"] == "denied",
            };
            await RunAsync(token, connection);
        }
        finally
        {
            await ReleaseAsync(token.Learner, connectionId);
        }

        return null;
    }

    /// <summary>An outdated relay would keep retrying after an HTTP error, but it prints the text of an exit frame and ends.</summary>
    private async Task AskToUpdateAsync(HttpContext http)
    {
        using var socket = await http.WebSockets.AcceptWebSocketAsync();
        await using var stream = WebSocketStream.Create(socket, WebSocketMessageType.Binary, ownsWebSocket: false);
        var link = new RelayLink(stream, hub.Budget.ForRelay(), timeouts);
        link.Exit(T(
            "이 릴레이는 오래된 버전입니다. 실습 화면의 명령을 다시 실행해 업데이트하세요.",
            "This relay is out of date. Please update it by running the command on the lab's page again."));
        await link.RunAsync(http.RequestAborted);
    }

    private async Task<(RelayToken Token, Guid RelayId)?> VerifyAsync(HttpContext http)
    {
        string header = http.Request.Headers.Authorization.ToString();
        if (!header.StartsWith(TokenPrefix, StringComparison.Ordinal) || RelayToken.Parse(header[TokenPrefix.Length..]) is not { } token)
            return null;
        var state = await reader.ReadLatestAsync(read => RelayReads.FindStateAsync(read, token.Learner), http.RequestAborted);
        return state is not null && token.IsValid(state, time.GetUtcNow()) ? (token, state.Id) : null;
    }

    private async Task RunAsync(RelayToken token, RelayConnection connection)
    {
        hub.Add(token.Learner, connection)?.Link.Exit(RelayFollower.Replaced);
        try
        {
            await Task.WhenAll(connection.Link.RunAsync(lifetime.ApplicationStopping), follower.RunAsync(token, connection));
        }
        finally
        {
            hub.Remove(token.Learner, connection);
        }
    }

    /// <returns>False if a relay that was downloaded later has connected.</returns>
    private async Task<bool> ClaimAsync(RelayToken token, Guid relayId, Guid connectionId, CancellationToken cancellationToken)
    {
        var node = hub.NodeId;
        var claimable = database.Set<LabRelay>()
            .Where(relay => relay.LearnerId == token.Learner && relay.Id == relayId)
            .Where(relay => relay.DownloadedAt == null || relay.DownloadedAt <= token.DownloadedAt);
        int claimed = await claimable.ExecuteUpdateAsync(
            set => set
                .SetProperty(relay => relay.DownloadedAt, token.DownloadedAt)
                .SetProperty(relay => relay.ConnectionId, connectionId)
                .SetProperty(relay => relay.NodeId, node),
            cancellationToken);
        return claimed == 1;
    }

    private async Task ReleaseAsync(Guid learner, Guid connectionId)
    {
        try
        {
            await database.Set<LabRelay>().Where(relay => relay.LearnerId == learner && relay.ConnectionId == connectionId)
                .ExecuteUpdateAsync(set => set
                    .SetProperty(relay => relay.ConnectionId, (Guid?)null)
                    .SetProperty(relay => relay.NodeId, (Guid?)null));
        }
        catch (Exception exception) when (exception is DbException or InvalidOperationException)
        {
            // The database is away or the server stops. Requests that still come here find no relay, and say so.
        }
    }
}
