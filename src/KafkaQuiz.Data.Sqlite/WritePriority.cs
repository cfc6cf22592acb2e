using System.Collections.Concurrent;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// Lets a waiting <see cref="GroupCommit"/> go before EF Core's next write in this process. SQLite's writers poll for the lock, so a job
/// that runs one transaction after another would otherwise keep an exam's saves waiting until they fail.
/// </summary>
internal sealed class WritePriority(string file)
{
    /// <summary>By the database's path, because contexts and the writer are configured independently.</summary>
    private static readonly ConcurrentDictionary<string, TaskCompletionSource> Claims = new(StringComparer.Ordinal);

    private readonly string _path = Path.GetFullPath(file);

    /// <summary>Completes when the group that is waiting now has the lock or has given up. Later groups do not prolong it.</summary>
    public Task Released => Claims.TryGetValue(_path, out var claim) ? claim.Task : Task.CompletedTask;

    public void Claim() => Claims.GetOrAdd(_path, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    public void Release()
    {
        if (Claims.TryRemove(_path, out var claim)) claim.SetResult();
    }
}
