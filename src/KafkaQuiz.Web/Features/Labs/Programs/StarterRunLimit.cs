using System.Threading.RateLimiting;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>
/// Limits the runs that a learner's starters prepare. <see cref="RateLimits.Costly"/> would count them by address, because nobody is
/// signed in, and a whole class may share one.
/// </summary>
internal sealed class StarterRunLimit(Settings settings) : IDisposable
{
    private const int RunsPerMinute = 30;

    private readonly PartitionedRateLimiter<Guid> _limiter = PartitionedRateLimiter.Create<Guid, Guid>(learner =>
        RateLimitPartition.GetFixedWindowLimiter(learner, _ => new() { PermitLimit = RunsPerMinute, Window = TimeSpan.FromMinutes(1) }));

    public bool TryAcquire(Guid learner)
    {
        using var lease = _limiter.AttemptAcquire(learner);
        return lease.IsAcquired || settings.RateLimit == 0;
    }

    public void Dispose() => _limiter.Dispose();
}
