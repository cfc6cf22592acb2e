using System.Threading.Channels;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// The writer of small durable writes on SQLite. SQLite has one writer at a time and a commit waits for the disk; here one thread takes
/// all work that waits, runs it in one transaction and acknowledges it after the commit's sync (group commit: DeWitt et al., 1984). While
/// it syncs, the next group gathers. Nothing is held back to make a group larger: a lone write commits at once.
/// </summary>
internal sealed class GroupCommit : IDurableWriter, IAsyncDisposable
{
    /// <summary>Work in one transaction at most: bounds how long other writers and the first in the group wait.</summary>
    internal const int LargestGroup = 256;

    private readonly Channel<WaitingWork> _waiting = Channel.CreateUnbounded<WaitingWork>(new UnboundedChannelOptions { SingleReader = true });
    private readonly string _connectionString;
    private readonly Thread _writer;
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TimeSpan _longestWait;
    private readonly WritePriority _priority;

    /// <param name="file">The database.</param>
    /// <param name="longestWait">How long a write waits for another process; null for as long as every other.</param>
    public GroupCommit(string file, TimeSpan? longestWait = null)
    {
        _longestWait = longestWait ?? DurableConnection.LongestWait;
        _priority = new WritePriority(file);
        // Its own handle, not one of the pool.
        _connectionString = SqliteOptions.ConnectionString(file, pooling: false);
        _writer = new Thread(Run) { IsBackground = true, Name = "group commit" };
        _writer.Start();
    }

    public Task<T> WriteAsync<T>(Func<IWriteTransaction, T> work, CancellationToken cancellationToken)
    {
        var waiting = new WaitingWork<T>(work, cancellationToken);
        return _waiting.Writer.TryWrite(waiting)
            ? waiting.Task
            : Task.FromException<T>(new ObjectDisposedException(nameof(GroupCommit), "The server is stopping."));
    }

    /// <summary>Commits what waits, then lets go of the database.</summary>
    public async ValueTask DisposeAsync()
    {
        _waiting.Writer.TryComplete();
        await _stopped.Task;
    }

    private void Run()
    {
        PreparedConnection? database = null;
        var line = new Queue<WaitingWork>();
        var group = new List<WaitingWork>();
        while (line.Count > 0 || Wait())
        {
            while (_waiting.Reader.TryRead(out var came)) line.Enqueue(came);
            group.Clear();
            try
            {
                if (database is null)
                {
                    database = new PreparedConnection(_connectionString);
                    database.PrepareForWriting();
                }

                _priority.Claim();
                if (!database.TryBeginWriting())
                {
                    // Another process writes. Each caller waits for its own time, however long that one takes.
                    while (line.TryPeek(out var first) && first.Waited >= _longestWait) line.Dequeue().Fail(DurableConnection.Busy());
                    if (line.Count == 0) _priority.Release();
                    continue;
                }

                _priority.Release();
                while (group.Count < LargestGroup && line.TryDequeue(out var work))
                    if (work.Begin()) group.Add(work);
                foreach (var work in group) database.RunApart(work);
                database.Commit();
                foreach (var work in group) work.Acknowledge();
            }
#pragma warning disable CA1031 // Whatever it was, nothing of the group is on disk: each of its callers must hear of it, and the next group goes on.
            catch (Exception fault)
#pragma warning restore CA1031
            {
                _priority.Release();
                // Before a group began, the database could not be opened: for none of those who wait.
                if (group.Count == 0) while (line.TryDequeue(out var work)) work.Fail(fault);
                foreach (var work in group) work.Fail(fault);
                database?.Dispose();
                database = null;
            }
        }

        database?.Dispose();
        _stopped.SetResult();
    }

    private bool Wait()
    {
        var more = _waiting.Reader.WaitToReadAsync();
        return more.IsCompletedSuccessfully ? more.Result : more.AsTask().GetAwaiter().GetResult();
    }
}
