using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>Access to practice clusters from other computers: the Kafka gateway and the tunnel.</summary>
internal static class RemoteSetup
{
    /// <summary>After the benches. Hosted services stop in reverse, so the gateway closes before the benches are suspended.</summary>
    public static void AddRemoteAccess(this IServiceCollection services, Settings settings)
    {
        if (settings.Database.Length > 0) services.AddSingleton<NodeRelay>();
        services.AddSingleton<LabCredentials>();
        services.AddSingleton<SessionHosts>();
        services.AddSingleton<RemoteConnections>();
        services.AddSingleton<DescribeConnection>();
        services.AddHostedSingleton<GatewayService>();
    }

    /// <summary>The password can change the cluster, so a token that may only read does not get it.</summary>
    public static void MapConnectionApi(this RouteGroupBuilder sessions) => sessions
        .MapGet("practice/connection", DescribeAsync)
        .WithMetadata(new TokenScope(TokenScope.Write))
        .WithSummary("Get the addresses and credentials for connecting your own programs to the practice cluster");

    private static async Task<Results<Ok<ConnectionDetails>, ProblemHttpResult>> DescribeAsync(
        HttpContext http, Guid session, LabSessions sessions, DescribeConnection describe, CancellationToken cancellationToken)
    {
        var run = await sessions.FindAsync(http.User.UserId(), session, cancellationToken);
        if (run is not null && describe.Handle(run, http.Request) is { } details) return TypedResults.Ok(details);
        return TypedResults.Problem(T("이 세션에는 연습 클러스터가 없습니다.", "This session has no practice cluster."), statusCode: 404);
    }
}
