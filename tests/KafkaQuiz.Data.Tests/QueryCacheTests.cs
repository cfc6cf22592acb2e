using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Data.Tests;

public sealed class QueryCacheTests
{
    [Fact]
    public void The_query_cache_holds_more_than_the_default_limit_of_EF_Core()
    {
        using var context = TemporaryDatabase.Open(Path.Combine(Path.GetTempPath(), "never-opened.db"));
        var cache = context.GetService<IMemoryCache>();

        cache.Set(this, "2,000 queries", new MemoryCacheEntryOptions { Size = 40_000 });

        Assert.Equal("2,000 queries", cache.Get(this));
        cache.Remove(this);
    }
}
