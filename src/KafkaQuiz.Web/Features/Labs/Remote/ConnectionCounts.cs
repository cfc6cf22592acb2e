namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>The number of open connections for each key. Safe for concurrent use.</summary>
internal sealed class ConnectionCounts<TKey>
    where TKey : notnull
{
    private readonly Dictionary<TKey, int> _counts = [];

    public List<TKey> ListKeys()
    {
        lock (_counts) return [.. _counts.Keys];
    }

    public bool Contains(TKey key)
    {
        lock (_counts) return _counts.ContainsKey(key);
    }

    /// <returns>The number before this one was added.</returns>
    public int Add(TKey key)
    {
        lock (_counts)
        {
            int before = _counts.GetValueOrDefault(key);
            _counts[key] = before + 1;
            return before;
        }
    }

    public void Remove(TKey key)
    {
        lock (_counts)
        {
            if (--_counts[key] == 0) _counts.Remove(key);
        }
    }
}
