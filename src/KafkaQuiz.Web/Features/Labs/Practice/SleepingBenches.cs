using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Practice.Sleep;
using PracticeBackup = KafkaQuiz.Operations.PracticeBackup;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What a bench is beside what it holds.</summary>
/// <param name="Learner">Whose it is.</param>
/// <param name="Servers">host:port as the learner's servers are to be called; empty for the brokers of the cluster.</param>
/// <param name="English">Language of its console.</param>
internal sealed record BenchRecord(Guid Learner, IReadOnlyList<string> Servers, bool English)
{
    /// <summary>Of the <see cref="Data.Labs.PracticeLease"/> under which this node wrote it; null where there is one node alone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Generation { get; init; }

    /// <inheritdoc cref="ClusterNeed.CatchUpTime"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan CatchUpTime { get; init; }

    /// <summary>Set in a single node's file until the bench is suspended. Found when it wakes, it means that the server crashed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRunning { get; init; }

    public ConsoleLanguage Language => English ? ConsoleLanguage.English : ConsoleLanguage.Korean;

    public static BenchRecord For(Guid learner, Lab lab, bool english) =>
        new(learner, lab.Servers, english) { CatchUpTime = lab.Definition.Cluster.CatchUpTime };
}

/// <summary>
/// The files of benches in the data folder: practice/LEARNER/SESSION, SESSION.terminal and SESSION.json. Those of one that is awake are of when it was saved last.
/// A learner has one for each lab at most, because a lab has one session in use; <see cref="ForgottenBenches"/> deletes them.
/// </summary>
internal sealed class SleepingBenches : IKeptBenches
{
    private static readonly string[] Endings = ["", ".terminal", ".json"];

    private readonly string _data;
    private readonly string _folder;
    private readonly string _checkpoints;
    private readonly ConcurrentDictionary<Guid, string> _paths = new();

    /// <summary>A learner's sessions share a folder, which one must not delete while another is about to use it.</summary>
    private readonly Lock _folders = new();

    private long _restoreMark = -1;

    public SleepingBenches(Settings settings)
    {
        _data = settings.Data;
        _folder = PracticeBackup.GetFolder(_data);
        _checkpoints = Checkpoints.FolderOf(settings);
        ScanIfRestored();

        // Of a cluster that was lost before its first save.
        foreach (var path in ListFiles(_checkpoints))
        {
            if (Guid.TryParse(Path.GetFileName(path).Split('.')[0], out var session) && !_paths.ContainsKey(session))
                WholeFile.Delete(path);
        }
    }

    /// <summary>Sessions that have files.</summary>
    public ICollection<Guid> Sessions => _paths.Keys;

    /// <summary>Where a session's bench is saved; null where it is not.</summary>
    public string? Find(Guid session) => _paths.GetValueOrDefault(session);

    /// <summary>When it was saved.</summary>
    public DateTimeOffset SavedAt(Guid session) =>
        Find(session) is { } path ? File.GetLastWriteTimeUtc(WholeFile.Locate(path)) : DateTimeOffset.MinValue;

    /// <summary>Where a bench is to be saved, with what it is written there.</summary>
    /// <exception cref="IOException">Nothing can be written.</exception>
    public async Task<string> PrepareAsync(Guid session, BenchRecord record)
    {
        if (Find(session) is { } known) return known;
        var folder = Path.Combine(_folder, record.Learner.ToString("D"));
        var path = Path.Combine(folder, session.ToString("D"));
        lock (_folders)
        {
            if (OperatingSystem.IsWindows()) Directory.CreateDirectory(folder);
            else Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            File.WriteAllBytes(path + ".json", []);
        }

        await WriteAsync(path, record);
        return _paths[session] = path;
    }

    /// <exception cref="IOException">Nothing can be written.</exception>
    public static Task WriteAsync(string path, BenchRecord record) => WholeFile.WriteAsync(path + ".json", file => JsonSerializer.SerializeAsync(file, record));

    /// <exception cref="IOException">There is nothing, or it is damaged.</exception>
    public static async Task<BenchRecord> ReadAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            await using var file = WholeFile.OpenRead(path + ".json");
            return await JsonSerializer.DeserializeAsync<BenchRecord>(file, cancellationToken: cancellationToken)
                ?? throw new IOException($"{path}.json is empty.");
        }
        catch (JsonException fault)
        {
            throw new IOException($"{path}.json is damaged.", fault);
        }
    }

    public void Delete(Guid session)
    {
        DeleteCheckpoint(session);
        lock (_folders)
        {
            if (!_paths.TryRemove(session, out var path)) return;
            foreach (var ending in Endings) WholeFile.Delete(path + ending);
            var folder = Path.GetDirectoryName(path)!;
            if (Directory.Exists(folder) && !Directory.EnumerateFileSystemEntries(folder).Any()) Directory.Delete(folder);
        }
    }

    /// <summary>Keeps a node's damaged copy for whoever looks into it. The session continues from the database's.</summary>
    public void SetAside(Guid session)
    {
        DeleteCheckpoint(session);
        lock (_folders)
        {
            if (!_paths.TryRemove(session, out var path)) return;
            foreach (var ending in Endings.Where(ending => File.Exists(path + ending)))
            {
                File.Move(WholeFile.Locate(path + ending), path + ".damaged" + ending, overwrite: true);
                WholeFile.Delete(path + ending);
            }
        }
    }

    public ValueTask<bool> HasAsync(Guid session, CancellationToken cancellationToken) => new(FindOrScan(session) is not null);

    public async ValueTask<KeptBench?> FindAsync(Guid session, CancellationToken cancellationToken)
    {
        if (FindOrScan(session) is not { } path) return null;
        var record = await ReadAsync(path, cancellationToken);
        return new KeptBench(session, record) { RestoredFrom = record.IsRunning ? SavedAt(session) : null };
    }

    public async ValueTask<string?> OpenAsync(KeptBench bench, CancellationToken cancellationToken)
    {
        await TryUpdateAsync(bench.Session, bench.Record with { IsRunning = true });
        return Find(bench.Session);
    }

    public Task PutBackAsync(KeptBench bench) => TryUpdateAsync(bench.Session, bench.Record);

    public async Task<bool> KeepAsync(Guid session, BenchRecord record, Func<string, Task> write, bool sleeps)
    {
        await write(await PrepareAsync(session, record with { IsRunning = true }));
        if (sleeps) await TryUpdateAsync(session, record with { IsRunning = false });
        return true;
    }

    public Task DeleteAsync(Guid session)
    {
        Delete(session);
        return Task.CompletedTask;
    }

    public Task<Dictionary<Guid, DateTimeOffset>> ListAsync(CancellationToken cancellationToken) => Task.FromResult(_paths.Keys.ToDictionary(session => session, session => SavedAt(session)));

    private static string[] ListFiles(string folder) =>
        Directory.Exists(folder) ? Directory.GetFiles(folder, "*", SearchOption.AllDirectories) : [];

    private string? FindOrScan(Guid session)
    {
        if (!_paths.ContainsKey(session)) ScanIfRestored();
        return Find(session);
    }

    /// <summary>A restore adds files while the server runs. Unnoticed, they would be overwritten by a new, empty cluster.</summary>
    private void ScanIfRestored()
    {
        long mark = PracticeBackup.ReadRestoreMark(_data);
        if (mark == Volatile.Read(ref _restoreMark)) return;
        lock (_folders)
        {
            if (mark == _restoreMark) return;
            foreach (var path in ListFiles(_folder))
            {
                if (Guid.TryParseExact(Path.GetFileName(path), "D", out var session)) _paths.TryAdd(session, path);
            }

            Volatile.Write(ref _restoreMark, mark);
        }
    }

    private async Task TryUpdateAsync(Guid session, BenchRecord record)
    {
        try
        {
            if (Find(session) is { } path) await WriteAsync(path, record);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Only the notice after a crash depends on it. The bench itself is whole, and must wake on a full disk too.
        }
    }

    private void DeleteCheckpoint(Guid session)
    {
        var paths = Checkpoints.Endings.Select(ending => Path.Combine(_checkpoints, session.ToString("D") + ending));
        foreach (var path in paths) WholeFile.Delete(path);
    }
}
