using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>
/// <c>/health/live</c>: the process answers. <c>/health/ready</c>: it can do its work; checks are registered with the tag
/// <see cref="Ready"/>, and a server told to stop is no longer ready.
/// </summary>
internal static class Health
{
    public const string Ready = "ready";

    public static void AddHealth(this IServiceCollection services)
    {
        services.AddSingleton<WriteProbe>();
        services.AddHealthChecks()
            .AddCheck<DatabaseHealth>("database", tags: [Ready])
            .AddCheck<ShutdownHealth>("shutdown", tags: [Ready]);
    }

    public static void MapHealth(this IEndpointRouteBuilder routes)
    {
        routes.MapHealthChecks("/health/live", new() { Predicate = _ => false }).DisableRateLimiting();
        routes.MapHealthChecks("/health/ready", new() { Predicate = check => check.Tags.Contains(Ready) }).DisableRateLimiting();
    }

    /// <summary>Answers at once, also while the database does not: a server whose database is silent for three seconds is not ready.</summary>
    private sealed class DatabaseHealth(WriteProbe probe, IDatabaseEngine engine, Settings settings, TimeProvider time) : IHealthCheck
    {
        /// <summary>Room for the largest thing that a learner may send, the evidence of a lab. A small write still finds a place when there is none.</summary>
        private const long LeastRoom = 4 * 1024 * 1024;

        private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

        public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            if (!Directory.Exists(settings.Data)) return HealthCheckResult.Unhealthy("The data folder is missing");
            if (DiskSpace.Read(settings.Data) is { Free: < LeastRoom }) return HealthCheckResult.Unhealthy("The disk is full");
            try
            {
                await probe.WriteAsync().WaitAsync(Patience, time, cancellationToken);
                return HealthCheckResult.Healthy();
            }
            catch (Exception fault) when (fault is TimeoutException || engine.FaultOf(fault) is not null)
            {
                // Without the exception, whose trace would go to the log at every look.
                return HealthCheckResult.Unhealthy(engine.FaultOf(fault) switch
                {
                    StorageFault.Full => "The disk is full",
                    StorageFault.Unreachable => "The database server does not answer",
                    _ => "Another process writes the database",
                });
            }
        }
    }

    private sealed class ShutdownHealth(IHostApplicationLifetime lifetime) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(lifetime.ApplicationStopping.IsCancellationRequested
                ? HealthCheckResult.Unhealthy()
                : HealthCheckResult.Healthy());
    }
}
