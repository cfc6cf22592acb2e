namespace KafkaQuiz.Practice.Logs;

/// <summary>Bytes of batches that a machine holds, each counted once however many replicas share it.</summary>
/// <param name="limit">Hard cap, bytes.</param>
/// <param name="shared">A further one, of several machines.</param>
/// <param name="refused">Told whenever there is no room.</param>
internal sealed class MemoryBudget(long limit, PracticeMemory? shared = null, Action? refused = null)
{
    private bool _closed;
    private bool _isSharedFull;

    public long Limit { get; } = limit;

    public long Used { get; private set; }

    public bool CanTake(long bytes)
    {
        if (Used + bytes <= Limit && shared?.CanTake(bytes, Used) != false)
            return true;
        _isSharedFull = Used + bytes <= Limit;
        refused?.Invoke();
        return false;
    }

    /// <summary>Why the last request was refused.</summary>
    public string Full => shared is null || !_isSharedFull
        ? $"The practice cluster holds at most {Limit} bytes of records: delete a topic or lower its retention."
        : $"Practice clusters hold at most {shared.Limit} bytes together: try again in a while.";

    public void Hold(Batch batch)
    {
        if (batch.Holders++ == 0)
            Add(batch.Size);
    }

    public void Release(Batch batch)
    {
        if (--batch.Holders == 0)
            Add(-batch.Size);
    }

    /// <summary>The machine is over: what it shared with others is theirs.</summary>
    public void Close()
    {
        if (!_closed)
            shared?.Add(-Used);
        _closed = true;
    }

    private void Add(long bytes)
    {
        Used += bytes;
        if (!_closed)
            shared?.Add(bytes);
    }
}
