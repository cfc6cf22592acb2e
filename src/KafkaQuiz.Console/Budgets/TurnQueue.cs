namespace KafkaQuiz.Console.Budgets;

/// <summary>
/// The turns that wait on one <see cref="CommandLoop"/>, and which of them runs next. A pause holds back long computations only.
/// Otherwise every step of a short command would wait out a pause of the runaway in the other terminal. Not thread-safe.
/// </summary>
/// <param name="costSoFar">What a turn's command line or job has cost until now.</param>
internal sealed class TurnQueue<TTurn>(Func<TTurn, TimeSpan> costSoFar)
{
    /// <summary>What short commands may use during pauses, so that a long computation gains little by being cut into many.</summary>
    public static readonly TimeSpan Allowance = TimeSpan.FromMilliseconds(500);

    /// <summary>The allowance comes back at this share of real time.</summary>
    private const double RefillRate = 0.01;

    private readonly LinkedList<TTurn> _turns = [];

    /// <summary>When the allowance is whole again.</summary>
    private TimeSpan _refilledAt;

    public bool IsPaused { get; set; }

    public void Add(TTurn turn) => _turns.AddLast(turn);

    /// <summary>Takes the oldest turn that may run now.</summary>
    public bool TryTake(TimeSpan now, out TTurn turn)
    {
        var next = IsPaused ? FindShort(now) : _turns.First;
        if (next is null)
        {
            turn = default!;
            return false;
        }

        turn = next.Value;
        _turns.Remove(next);
        return true;
    }

    /// <summary>Charges a turn that has run during a pause to the allowance.</summary>
    public void ChargeAllowance(TimeSpan used, TimeSpan now) => _refilledAt = (_refilledAt > now ? _refilledAt : now) + (used / RefillRate);

    private LinkedListNode<TTurn>? FindShort(TimeSpan now)
    {
        if ((_refilledAt - now) * RefillRate >= Allowance)
            return null;
        var node = _turns.First;
        while (node is not null && costSoFar(node.Value) >= DemandMeter.ShortCommand)
            node = node.Next;
        return node;
    }
}
