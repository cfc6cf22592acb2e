using System.Diagnostics;
using System.Net;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Platform.Host.Nodes;
using Yarp.ReverseProxy.Forwarder;

namespace KafkaQuiz.Web.Features.Labs.Practice.Sharing;

/// <summary>
/// Whichever node answers reaches a learner's practice cluster: a request that is about one goes to the node that runs it, whole, with its body and for as long as its answer goes on. Where
/// that node cannot be reached, the request waits until this one may wake the cluster: a living node puts it to sleep when it is asked, a dead one is found out. Addresses are dialled that
/// nodes themselves wrote into the database, and no others.
/// </summary>
internal sealed class BenchForwarding(
    NodeBeat beat, PracticeBenches benches, SharedBenches shared, NodePass passes, IHttpForwarder forwarder, IDatabaseReader reader, IHostApplicationLifetime lifetime,
    RelayHub relays, ILogger<BenchForwarding> log, NodeTransport? transport = null) : IDisposable
{
    /// <summary>How often a request looks who has the cluster: for longer than it takes to find out that a node is gone.</summary>
    private const int MostLooks = 100;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(250);

    private static readonly ForwarderRequestConfig Plain = new() { Version = HttpVersion.Version11 };

    private readonly Stamped _stamped = new(passes);

    private readonly HttpMessageInvoker _http = new(transport?.Invoke() ?? new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseCookies = false,
        UseProxy = false,
        ActivityHeadersPropagator = new ReverseProxyPropagator(DistributedContextPropagator.Current),
        ConnectTimeout = TimeSpan.FromSeconds(3),
    });

    /// <summary>Sends requests to other nodes.</summary>
    public HttpMessageInvoker Http => _http;

    public async Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        var passed = http.Features.Get<PassedOn>();
        var learner = http.User.FindUserId();
        if (passed is not null && passed.User != learner)
        {
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return;
        }
        var marks = http.GetEndpoint()?.Metadata.GetOrderedMetadata<AtBench>() ?? [];
        if (marks.Any(mark => mark.IsLook))
        {
            // Whether they may look the endpoint asks, here or there.
            if (passed is null && await SeenAtAsync(http) is { Url: { } seenAt } && await TrySendAsync(http, seenAt, marks.Any(mark => mark.IsStream))) return;
            await next(http);
            return;
        }
        if (marks.Count == 0 || learner is null || await SessionAsync(http, learner.Value) is not { } session)
        {
            await next(http);
            return;
        }

        // A relay cannot be handed over. If its node is out of reach, this one answers with the verdicts that the other has stored.
        if (passed is null && !benches.IsAwake(session)
            && await relays.FindOtherNodeAsync(session, http.RequestAborted) is { Url: { } relayAt }
            && await TrySendAsync(http, relayAt, marks.Any(mark => mark.IsStream)))
        {
            return;
        }

        Guid? asked = null;
        for (var look = 0; look < MostLooks; look++)
        {
            if (await HolderAsync(session, http.RequestAborted) is not { } holder)
            {
                try
                {
                    await next(http);
                    return;
                }
                catch (BenchElsewhereException) when (!http.Response.HasStarted)
                {
                    // Another node was faster by a moment. What has a body was read here and cannot be passed on.
                    if (!HttpMethods.IsGet(http.Request.Method)) break;
                    continue;
                }
            }
            // Never twice: the node that passed it on asks anew.
            if (passed is not null) break;
            if (asked != holder.Id)
            {
                if (holder.Url is { } url && await TrySendAsync(http, url, marks.Any(mark => mark.IsStream))) return;
                await shared.AskForAsync(session, holder.Id, http.RequestAborted);
                asked = holder.Id;
            }
            if (lifetime.ApplicationStopping.IsCancellationRequested) break;
            await Task.Delay(BetweenLooks, http.RequestAborted);
        }
        // With Retry-After, as every 503 has it.
        http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
    }

    public void Dispose() => _http.Dispose();

    /// <summary>The learner's session that the address names, or their session of the lab that it names; null where they have none.</summary>
    private async ValueTask<Guid?> SessionAsync(HttpContext http, Guid learner)
    {
        var isNamed = Guid.TryParse(http.Request.RouteValues["session"]?.ToString(), out var named);
        // Whose it is the endpoint asks anyway.
        if (isNamed && benches.IsAwake(named)) return named;
        if (isNamed)
        {
            var isOpen = await reader.ReadAsync(state => LabLookups.IsOpenSessionAsync(state, learner, named), http.RequestAborted);
            return isOpen ? named : null;
        }

        string? lab = http.Request.RouteValues["lab"]?.ToString() ?? http.GetEndpoint()?.Metadata.GetMetadata<AtBench>()?.Lab;
        if (lab is null) return null;
        if (http.GetEndpoint()?.Metadata.GetMetadata<AtBench>() is { IsRecording: true })
            return await reader.ReadAsync(state => LabLookups.FindRecordingSessionAsync(state, learner, lab), http.RequestAborted);
        return await reader.ReadAsync(state => LabLookups.FindOpenSessionAsync(state, learner, lab), http.RequestAborted);
    }

    /// <summary>The other node that has the cluster at which somebody else looks; null where none has.</summary>
    private async ValueTask<WebNode?> SeenAtAsync(HttpContext http)
    {
        if (!Guid.TryParse(http.Request.RouteValues["session"]?.ToString(), out var session)) return null;
        if (await HolderAsync(session, http.RequestAborted) is { } holder) return holder;
        return benches.IsAwake(session) ? null : await relays.FindOtherNodeAsync(session, http.RequestAborted);
    }

    /// <summary>The other node that has the session's cluster; null where this one has it, or may wake it.</summary>
    public async ValueTask<WebNode?> HolderAsync(Guid session, CancellationToken cancellationToken)
    {
        if (benches.IsAwake(session)) await beat.ConfirmAsync(cancellationToken);
        return benches.IsAwake(session) ? null : await shared.HolderAsync(session, cancellationToken);
    }

    /// <returns>False where the request did not reach the node and may be sent again.</returns>
    private async Task<bool> TrySendAsync(HttpContext http, string url, bool isStream)
    {
        // A stream would keep this node from stopping.
        var error = await forwarder.SendAsync(http, url, _http, Plain, _stamped, isStream ? lifetime.ApplicationStopping : CancellationToken.None);
        var response = http.Response;
        if (error == ForwarderError.None || response.HasStarted || http.RequestAborted.IsCancellationRequested) return true;
        if (response.StatusCode is not (StatusCodes.Status502BadGateway or StatusCodes.Status504GatewayTimeout)) return true;
        var fault = http.Features.Get<IForwarderErrorFeature>()?.Exception;
        log.LogWarning("The node at {Url} did not answer: {Fault}", url, fault?.GetBaseException().Message);
        var mayBeSentAgain = HttpMethods.IsGet(http.Request.Method)
            || fault is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError }
            // No connection in time.
            || fault is OperationCanceledException { InnerException: TimeoutException };
        response.StatusCode = mayBeSentAgain ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        return !mayBeSentAgain;
    }

    /// <summary>Adds this node's pass to what it passes on.</summary>
    private sealed class Stamped(NodePass passes) : HttpTransformer
    {
        public override async ValueTask TransformRequestAsync(HttpContext httpContext, HttpRequestMessage proxyRequest, string destinationPrefix, CancellationToken cancellationToken)
        {
            await base.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);
            if (httpContext.WantsNoBody()) proxyRequest.Method = HttpMethod.Head;
            // The node is called by its own name, which its certificate has; the one that the browser used is in the pass.
            proxyRequest.Headers.Host = null;
            proxyRequest.Headers.TryAddWithoutValidation(NodePass.Header, passes.Write(httpContext));
        }
    }
}
