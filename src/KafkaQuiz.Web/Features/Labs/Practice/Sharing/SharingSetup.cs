using KafkaQuiz.Web.Platform.Host.Nodes;

namespace KafkaQuiz.Web.Features.Labs.Practice.Sharing;

/// <summary>Practice clusters of several web nodes on one database server. A server with a database file is alone and has nothing of this.</summary>
internal static class SharingSetup
{
    /// <summary>Before <see cref="PracticeBenches"/> among the hosted services: those stop in reverse, so that this node counts as living while its benches go to sleep.</summary>
    public static void AddSharedBenches(this IServiceCollection services)
    {
        services.AddHttpForwarder();
        services.AddSingleton<WebNodes>();
        services.AddSingleton<NodePass>();
        services.AddSingleton<SharedBenches>();
        services.AddSingletonFrom<SharedBenches, IKeptBenches>(shared => shared);
        services.AddHostedSingleton<NodeBeat>();
        services.AddSingleton<BenchForwarding>();
    }

    /// <summary>Before anything that asks who sent a request, from where and how: nodes tell each other.</summary>
    public static void UseNodePasses(this WebApplication app)
    {
        if (app.Services.GetService<NodePass>() is { } passes) app.Use((http, next) => passes.InvokeAsync(http, next));
    }

    /// <summary>Once it is known who sent a request, and before its body is read: it goes to the node that runs the practice cluster.</summary>
    public static void UseBenchForwarding(this WebApplication app)
    {
        if (app.Services.GetService<BenchForwarding>() is { } forwarding) app.Use((http, next) => forwarding.InvokeAsync(http, next));
    }
}
