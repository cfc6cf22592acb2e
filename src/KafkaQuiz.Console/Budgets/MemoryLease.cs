namespace KafkaQuiz.Console.Budgets;

/// <summary>
/// Memory that one command holds, charged to the learner's budget until the lease is disposed of. Growing past the budget throws
/// <see cref="BudgetExceededException"/>. Use it only on the <see cref="CommandLoop"/>.
/// </summary>
internal sealed class MemoryLease(ConsoleBudget budget) : IDisposable
{
    /// <summary>A string's header, and its slot in a list that grows by doubling.</summary>
    private const int StringOverhead = 40;

    public long Bytes { get; private set; }

    public static long SizeOf(string text) => StringOverhead + (2L * text.Length);

    public void Add(long bytes)
    {
        if (bytes == 0)
            return;
        budget.AddMemory(bytes, isSmall: Bytes + bytes <= ConsoleBudget.SmallReserve);
        Bytes += bytes;
    }

    public void Resize(long bytes) => Add(bytes - Bytes);

    /// <returns>The same text.</returns>
    public string Hold(string text)
    {
        Add(SizeOf(text));
        return text;
    }

    /// <returns>The same text.</returns>
    public string Release(string text)
    {
        Add(-SizeOf(text));
        return text;
    }

    public void Dispose() => Resize(0);
}
