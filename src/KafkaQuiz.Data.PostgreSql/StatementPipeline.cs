namespace KafkaQuiz.Data.PostgreSql;

/// <summary>Sends statements in one round trip, and reads their rows.</summary>
/// <param name="statements">In the order in which they run.</param>
/// <param name="holdsThread">Whether the caller blocks until the server answers.</param>
internal delegate Task StatementSender(List<Statement> statements, bool holdsThread);

/// <summary>
/// Sends the statements of one piece of work in the order in which they came, and all that wait in one round trip. A round trip begins
/// when the previous one has ended, somebody awaits a result, and nobody holds the pipeline.
/// </summary>
internal sealed class StatementPipeline(StatementSender send)
{
    private readonly Lock _gate = new();
    private List<Statement> _waiting = [];
    private int _holds;
    private bool _isSending;

    /// <summary>Fails all later statements too: the server would answer a COMMIT after it with a silent rollback.</summary>
    private Exception? _error;

    /// <summary>Whether anything has gone to the server.</summary>
    public bool HasSent { get; private set; }

    public void Add(Statement statement)
    {
        lock (_gate) _waiting.Add(statement);
        if (statement.IsAwaited) SendIfDue();
    }

    /// <summary>Sends a statement after those that wait, and holds the thread until the server answers.</summary>
    public T SendNow<T>(Statement<T> statement)
    {
        lock (_gate) _waiting.Add(statement);
        var statements = TakeIfDue() ?? throw new InvalidOperationException("The parts of a batch must await their statements.");
        RunAsync(statements, holdsThread: true).GetAwaiter().GetResult();
        return statement.Task.GetAwaiter().GetResult();
    }

    /// <summary>Gathers statements until <see cref="Release"/>.</summary>
    public void Hold()
    {
        lock (_gate) _holds++;
    }

    public void Release()
    {
        lock (_gate) _holds--;
        SendIfDue();
    }

    private void SendIfDue()
    {
        // It does not throw: errors go to those who await the statements.
        if (TakeIfDue() is { } statements) _ = RunAsync(statements, holdsThread: false);
    }

    private List<Statement>? TakeIfDue()
    {
        lock (_gate)
        {
            if (_isSending || _holds > 0 || !_waiting.Exists(statement => statement.IsAwaited)) return null;
            _isSending = true;
            var statements = _waiting;
            _waiting = [];
            return statements;
        }
    }

    private async Task RunAsync(List<Statement> statements, bool holdsThread)
    {
        try
        {
            HasSent = true;
            if (_error is null) await send(statements, holdsThread);
        }
#pragma warning disable CA1031 // Every error is passed on to those who await the statements.
        catch (Exception error)
#pragma warning restore CA1031
        {
            _error = error;
        }

        Finish(statements.FindAll(statement => statement.IsAwaited), _error);
    }

    /// <summary>Resumes the code that waits. What it sends next goes together again.</summary>
    private void Finish(List<Statement> awaited, Exception? error)
    {
        for (int i = 0; i < awaited.Count - 1; i++) awaited[i].Finish(error);
        bool othersWait;
        lock (_gate)
        {
            _isSending = false;
            // With nothing waiting, the last one may go on to the end of its request, and must find the pipeline free.
            othersWait = _waiting.Exists(statement => statement.IsAwaited);
            if (othersWait) _holds++;
        }

        awaited[^1].Finish(error);
        if (othersWait) Release();
    }
}
