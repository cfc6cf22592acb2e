using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// Reports stuck and unsaved labs as degraded. Were it unhealthy, one learner's lab would make a load balancer drop the node with
/// everybody's exams.
/// </summary>
internal sealed class LabsHealth(PracticeBenches benches) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var status = benches.GetStatus();
        return Task.FromResult(status is { Stuck: 0, Unsaved: 0 }
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded($"Stuck labs: {status.Stuck}. Labs that could not be saved: {status.Unsaved}"));
    }
}
