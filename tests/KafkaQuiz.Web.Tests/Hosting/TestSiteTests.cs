using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Hosting;

public sealed class TestSiteTests
{
    [Fact]
    public async Task A_stopped_host_leaves_no_rate_limiter_running()
    {
        var site = new TestSite();
        var limiters = site.Services.GetServices<IStartupFilter>().OfType<RateLimiterCleanup>().Single().Limiters;

        await site.DisposeAsync();

        // The global limiter, and that of the endpoints' policies.
        Assert.Equal(2, limiters.Count);
        Assert.All(limiters, limiter => Assert.Throws<ObjectDisposedException>(() => limiter.AttemptAcquire(new DefaultHttpContext())));
    }
}
