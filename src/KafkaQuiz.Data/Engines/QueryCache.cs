using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Data.Engines;

/// <summary>
/// EF Core's cache of compiled queries, with room for all of the product's. The default limit of 10,240 holds about 500 queries, since
/// each takes 10 units and its SQL another 10. Beyond that, queries are evicted and compiled again.
/// </summary>
public sealed class QueryCache() : MemoryCache(new MemoryCacheOptions { SizeLimit = MaxQueries * UnitsPerQuery })
{
    private const int MaxQueries = 4_000;
    private const int UnitsPerQuery = 20;
}
