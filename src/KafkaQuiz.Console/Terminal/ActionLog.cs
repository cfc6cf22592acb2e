namespace KafkaQuiz.Console.Terminal;

/// <summary>What a <see cref="UserAction"/> is, and what its text holds.</summary>
public enum UserActionKind
{
    /// <summary>A command line or a background job began. The text is the command.</summary>
    Started,

    /// <summary>The running command read a typed line.</summary>
    Input,

    /// <summary>A command or job ended. The number is its exit code.</summary>
    Ended,

    /// <summary>The text, such as <c>stop</c>, was done to the broker with that number.</summary>
    Broker,

    /// <summary>The clock was advanced by that number of seconds.</summary>
    Advanced,

    /// <summary>The text was saved as a file, outside the terminal.</summary>
    Saved,
}

/// <summary>One thing that a user did in a workspace.</summary>
public sealed record UserAction(UserActionKind Kind, string Text = "", int Number = 0)
{
    /// <summary>The exit code after Ctrl+C.</summary>
    public const int Interrupted = 130;

    /// <summary>Of a command: the index of its terminal.</summary>
    public int Terminal { get; init; }

    /// <summary>Of a command: its job number, or 0 in the foreground.</summary>
    public int Job { get; init; }

    /// <summary>Of a saved file: its full path.</summary>
    public string? Path { get; init; }
}

/// <summary>The actions in all terminals of a workspace, in one order, while a lab is recorded. Safe for concurrent use.</summary>
public sealed class ActionLog
{
    private const int MaxSize = 512 * 1024;
    private const int SizeOfAction = 100;

    private readonly List<UserAction> _actions = [];
    private readonly Lock _lock = new();
    private int _size;

    /// <summary>Continues a saved log. The commands that were running then have ended since.</summary>
    public ActionLog(IReadOnlyList<UserAction> earlier)
    {
        foreach (var action in earlier) Add(action);
        foreach (var start in Running) Add(start with { Kind = UserActionKind.Ended, Text = "", Number = UserAction.Interrupted });
    }

    /// <summary>Whether further actions are dropped.</summary>
    public bool IsFull => Volatile.Read(ref _size) > MaxSize;

    public IReadOnlyList<UserAction> Actions
    {
        get
        {
            lock (_lock) return [.. _actions];
        }
    }

    /// <summary>The starts of the commands and jobs that have not ended.</summary>
    public IReadOnlyList<UserAction> Running =>
    [
        .. Actions.Where(action => action.Kind is UserActionKind.Started or UserActionKind.Ended)
            .GroupBy(action => (action.Terminal, action.Job), (_, actions) => actions.Last())
            .Where(action => action.Kind == UserActionKind.Started),
    ];

    public void Add(UserAction action)
    {
        lock (_lock)
        {
            if (IsFull) return;
            _actions.Add(action);
            _size += SizeOfAction + action.Text.Length;
        }
    }
}
