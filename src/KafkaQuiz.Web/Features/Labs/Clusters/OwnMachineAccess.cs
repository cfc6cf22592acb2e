namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>
/// Decides whether labs may connect to a Kafka on the server's own machine. By default they may only while nobody else can use the site:
/// <c>localhost</c> is then the learner's own computer. A proxy or a tunnel can publish a site without any setting, so the first request
/// from outside ends that too, until the next start. Practice clusters and relays are not affected.
/// </summary>
internal sealed partial class OwnMachineAccess(Settings settings, IConfiguration configuration, ILogger<OwnMachineAccess> logger)
{
    /// <summary>systemd sets it for a unit with a state directory, such as <c>deploy/kafkaquiz.service</c>.</summary>
    private const string ServiceVariable = "STATE_DIRECTORY";

    private readonly bool _operatorDecides = !string.IsNullOrEmpty(configuration[Settings.LabNetworksAllowed.Variable]);
    private volatile bool _isShared = IsSetUpForOthers(settings) || !string.IsNullOrEmpty(configuration[ServiceVariable]);

    /// <summary>Where it is true, the networks that are allowed still apply.</summary>
    public bool IsAllowed => _operatorDecides || !_isShared;

    /// <summary>Comes before the middleware that reads and removes a proxy's headers.</summary>
    public Task ObserveAsync(HttpContext http, RequestDelegate next)
    {
        if (!_operatorDecides && !_isShared && LocalRequest.IsFromOutside(http))
        {
            _isShared = true;
            LogClosed(logger);
        }

        return next(http);
    }

    private static bool IsSetUpForOthers(Settings settings) => !LocalRequest.ListensOnlyOnLoopback(settings)
        || (settings.PublicUrl is { } url && !LocalRequest.IsLoopback(url.Host))
        || settings.TrustedProxies.Count > 0
        || settings.NodeUrl is not null;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "A request came through a proxy or from another machine, so labs no longer connect to this machine by address.")]
    private static partial void LogClosed(ILogger logger);
}
