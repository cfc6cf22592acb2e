using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>Gives a learner the addresses and credentials of a session's practice cluster.</summary>
internal sealed class DescribeConnection(Settings settings, LabCredentials credentials, GatewayService gateway)
{
    /// <param name="run">A session of the learner who sent the request.</param>
    /// <param name="request">Supplies the sign-in or token, and the site's address if no public URL is set.</param>
    /// <returns>Null if the session does not use a practice cluster.</returns>
    public ConnectionDetails? Handle(LabRun run, HttpRequest request) => run.Cluster.IsHosted ? Handle(run.Session.Id, request) : null;

    /// <summary>The same for any session on a practice cluster. The caller has checked that it is the user's.</summary>
    public ConnectionDetails Handle(Guid session, HttpRequest request)
    {
        string user = LabCredentials.UserName(session);
        string password = credentials.IssuePassword(session, request.HttpContext.User);
        string tunnelUrl = PublicAddress.Of(settings, request, TunnelEndpoint.PathOf(session));
        var config = gateway.BootstrapOf(session, credentials.StampOf(request.HttpContext.User)) is { } bootstrap
            ? GatewayConfig.Create(bootstrap.ToString(), user, password, settings.Gateway!.HasWildcard)
            : null;
        string relayUrl = RelayScript.DownloadAddress(credentials.IssueCode(session, request.HttpContext.User), settings, request);
        return new ConnectionDetails(user, password, tunnelUrl, config, relayUrl);
    }
}
