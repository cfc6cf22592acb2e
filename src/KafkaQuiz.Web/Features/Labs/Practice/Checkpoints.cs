using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Practice.Sleep;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What the session's row held when its cluster was copied.</summary>
internal sealed record Checkpoint(string? Baseline, string Memory)
{
    /// <summary>Puts it back into the session's row.</summary>
    public Task RestoreRowAsync(KafkaQuizDbContext database, Guid session) =>
        database.Set<LabSession>().Where(row => row.Id == session).ExecuteUpdateAsync(set => set
            .SetProperty(row => row.Baseline, Baseline)
            .SetProperty(row => row.Memory, Memory)
            .SetProperty(row => row.Revision, row => row.Revision + 1));
}

/// <summary>
/// The copy of each practice cluster that <see cref="UndoTask"/> and <see cref="RecoverPractice"/> go back to: undo/SESSION and
/// SESSION.json in this node's data folder. It is deleted with the cluster's own files. With several nodes, it goes into the database when
/// the cluster is suspended.
/// </summary>
internal sealed class Checkpoints(Settings settings, ILogger<Checkpoints> log)
{
    /// <summary>Of the files of one checkpoint, in the order in which they are written.</summary>
    public static readonly string[] Endings = ["", ".json"];

    /// <summary>A programming lab starts each run afresh, and in an incident the damage done is what is graded.</summary>
    public static bool AreKeptFor(LabRun run) => run.Lab.Definition.Kind == LabKind.Standard;

    /// <summary>An exam has checkpoints only in case its cluster is damaged.</summary>
    public static bool AllowsUndo(LabRun run) => run.CanRestart && AreKeptFor(run);

    public bool CanUndo(LabRun run) => run.Cluster.CanUndo && AllowsUndo(run) && Has(run.Session.Id);

    public static string FolderOf(Settings settings) => Path.Combine(settings.Data, "undo");

    /// <summary>The copy of the machine.</summary>
    public string PathOf(Guid session) => Path.Combine(FolderOf(settings), session.ToString("D"));

    public bool Has(Guid session) => File.Exists(PathOf(session) + ".json");

    /// <summary>Replaces the session's checkpoint. A failure costs only the undo.</summary>
    public async Task SaveAsync(PracticeBench bench, Checkpoint checkpoint)
    {
        string path = PathOf(bench.Session);
        try
        {
            Directory.CreateDirectory(FolderOf(settings));
            // The record comes last, so that it never stands beside the machine of another moment.
            File.Delete(path + ".json");
            await bench.Bench.SaveMachineAsync(path, CancellationToken.None);
            await WholeFile.WriteAsync(path + ".json", file => JsonSerializer.SerializeAsync(file, checkpoint));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            log.LogWarning("No checkpoint of lab session {Session} was saved: {Fault}", bench.Session, fault.Message);
        }
    }

    /// <returns>Null if there is none, or it cannot be read.</returns>
    public async Task<Checkpoint?> FindAsync(Guid session, CancellationToken cancellationToken)
    {
        try
        {
            return JsonSerializer.Deserialize<Checkpoint>(await File.ReadAllTextAsync(PathOf(session) + ".json", cancellationToken));
        }
        catch (Exception fault) when (fault is IOException or JsonException)
        {
            return null;
        }
    }
}
