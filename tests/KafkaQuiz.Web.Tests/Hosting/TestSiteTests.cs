using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Hosting;

public sealed class TestSiteTests
{
    [Fact]
    public async Task A_stopped_host_leaves_no_rate_limiter_running()
    {
        var site = new TestSite { Pool = null };
        var limiters = site.Services.GetServices<IStartupFilter>().OfType<RateLimiterCleanup>().Single().Limiters;

        await site.DisposeAsync();

        // The global limiter, and that of the endpoints' policies.
        Assert.Equal(2, limiters.Count);
        Assert.All(limiters, limiter => Assert.Throws<ObjectDisposedException>(() => limiter.AttemptAcquire(new DefaultHttpContext())));
    }

    /// <summary>An option that differs between hosts would make EF Core build both again for each host, which takes seconds.</summary>
    [Fact]
    public async Task Hosts_share_the_database_model_and_the_compiled_queries()
    {
        await using var first = new TestSite();
        await using var second = new TestSite();

        Assert.Same(await ReadModelAsync(first), await ReadModelAsync(second));
        Assert.Same(await ReadQueryCacheAsync(first), await ReadQueryCacheAsync(second));
    }

    private static Task<object> ReadModelAsync(TestSite site) => site.DatabaseAsync(database => Task.FromResult<object>(database.Model));

    private static Task<IMemoryCache> ReadQueryCacheAsync(TestSite site) =>
        site.DatabaseAsync(database => Task.FromResult(database.GetService<IMemoryCache>()));
}
