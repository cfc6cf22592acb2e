namespace KafkaQuiz.Practice;

/// <summary>
/// Memory that machines have in common: records that they hold and, roughly, what their brokers remember of clients, beside each machine's own
/// cap. Machines that write at the same moment may each pass the cap by one request. Safe for concurrent use.
/// </summary>
/// <param name="limit">Hard cap of all machines that have it in <see cref="PracticeMachineOptions.Shared"/>, bytes.</param>
public sealed class PracticeMemory(long limit)
{
    private const long SmallMachine = 1024 * 1024;

    private long _used;

    /// <summary>Bytes.</summary>
    public long Limit { get; } = limit;

    /// <summary>Bytes; what a machine held is given back when it is disposed of.</summary>
    public long Used => Interlocked.Read(ref _used);

    /// <summary>The last bytes below <see cref="Limit"/>, which only machines that hold at most 1 MiB may use. Default 0.</summary>
    public long Reserve { get; init; }

    /// <param name="bytes">What a machine asks for.</param>
    /// <param name="held">What it has already.</param>
    internal bool CanTake(long bytes, long held) => Used + bytes <= (held + bytes <= SmallMachine ? Limit : Limit - Reserve);

    internal void Add(long bytes) => Interlocked.Add(ref _used, bytes);
}
