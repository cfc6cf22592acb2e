using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>
/// The practice clusters in a backup, each as it was last saved. For both engines they are stored as the files that a server on SQLite
/// has in <c>practice</c>: <c>LEARNER/SESSION</c>, and the same with endings.
/// </summary>
public static partial class PracticeBackup
{
    private const int PieceSize = 1 << 20;

    /// <summary>A save that could not replace its file, because that was open on Windows, waits beside it with this ending.</summary>
    private const string PendingEnding = ".new";

    /// <summary>In the data folder. Each restore appends a line.</summary>
    private const string RestoreLog = "restored-labs.log";

    public static string GetFolder(string dataFolder) => Path.Combine(dataFolder, "practice");

    /// <summary>A number that changes whenever a restore may have added files. It is cheap enough to read in a request.</summary>
    public static long ReadRestoreMark(string dataFolder) =>
        new FileInfo(Path.Combine(dataFolder, RestoreLog)) is { Exists: true } log ? log.Length : 0;

    /// <summary>
    /// Writes the clusters that the server lacks to its data folder, and on PostgreSQL from there to the database. A running server finds
    /// them at once. A cluster that it still has is newer than the backup's, and stays.
    /// </summary>
    /// <returns>How many were written.</returns>
    public static async Task<int> RestoreAsync(IDatabaseEngine engine, string backup, string dataFolder, CancellationToken cancellationToken)
    {
        using var attachments = BackupAttachments.OpenRead(backup);
        var clusters = attachments.ListNames().Where(name => FileName().IsMatch(name)).ToLookup(name => name.Split('.')[0]);
        var shared = engine is SqliteEngine ? [] : await ReadSharedSessionsAsync(engine, cancellationToken);
        int restored = 0;
        try
        {
            foreach (var files in clusters.Where(files => files.Contains(files.Key)))
            {
                string machine = Path.Combine(GetFolder(dataFolder), files.Key);
                if (shared.Contains(Guid.Parse(Path.GetFileName(machine)))) continue;
                bool isMissing = !File.Exists(machine);
                if (isMissing)
                {
                    OwnerOnly.CreateFolder(Path.GetDirectoryName(machine)!);
                    // The file without an ending marks a cluster as present, so it comes last.
                    foreach (string name in files.OrderByDescending(name => name.Length)) Extract(attachments, name, GetFolder(dataFolder));
                }

                if (engine is SqliteEngine ? isMissing : await ShareAsync(engine, machine, cancellationToken)) restored++;
            }
        }
        finally
        {
            // Also if none was missing: an earlier restore may have been killed before this line.
            if (engine is SqliteEngine && clusters.Count > 0)
                await File.AppendAllLinesAsync(Path.Combine(dataFolder, RestoreLog), [$"{restored} from {backup}"], CancellationToken.None);
        }

        return restored;
    }

    /// <summary>The server replaces each file atomically, so it can be copied at any time.</summary>
    internal static void AddFiles(string backup, string dataFolder, CancellationToken cancellationToken)
    {
        string folder = GetFolder(dataFolder);
        if (!Directory.Exists(folder)) return;
        using var attachments = BackupAttachments.Create(backup);
        foreach (string path in Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Distinct())
        {
            cancellationToken.ThrowIfCancellationRequested();
            string name = Path.GetRelativePath(folder, path).Replace('\\', '/');
            if (!FileName().IsMatch(name)) continue;
            try
            {
                using var file = OpenLatest(path);
                attachments.Add(name, file);
            }
            catch (IOException fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
            {
                // Its lab has just ended.
            }
        }
    }

    internal static async Task AddSharedAsync(string backup, IDatabaseEngine server, CancellationToken cancellationToken)
    {
        using var attachments = BackupAttachments.Create(backup);
        if (!attachments.HasTable(PracticeWrites.Leases.Table)) return;
        await using var database = DatabaseMove.Open(server);
        var leases = database.Set<PracticeLease>().Where(lease => lease.Save != null);
        foreach (var cluster in await leases.Select(lease => new { lease.SessionId, lease.Record }).ToListAsync(cancellationToken))
        {
            // One statement, because the next save deletes these pieces.
            var pieces = await database.Set<PracticePiece>().AsNoTracking()
                .Where(piece => leases.Any(lease => lease.SessionId == cluster.SessionId && lease.Save == piece.Save))
                .ToListAsync(cancellationToken);
            using var record = JsonDocument.Parse(cluster.Record);
            string name = $"{record.RootElement.GetProperty("Learner").GetGuid()}/{cluster.SessionId}";
            attachments.AddPiece(name + ".json", 0, Encoding.UTF8.GetBytes(cluster.Record));
            // A save may also hold the checkpoint for undo. Restored into the clusters' folder, it would never be read or deleted.
            foreach (var piece in pieces.Where(piece => FileName().IsMatch(name + piece.Ending)))
                attachments.AddPiece(name + piece.Ending, piece.Number, piece.Bytes);
        }
    }

    private static async Task<HashSet<Guid>> ReadSharedSessionsAsync(IDatabaseEngine server, CancellationToken cancellationToken)
    {
        await using var database = DatabaseMove.Open(server);
        return await database.Set<PracticeLease>().Select(lease => lease.SessionId).ToHashSetAsync(cancellationToken);
    }

    /// <summary>Puts a cluster's files into the database as a suspended cluster, which any node may wake.</summary>
    /// <returns>False if its files are incomplete, or a node has started it meanwhile.</returns>
    private static async Task<bool> ShareAsync(IDatabaseEngine server, string machine, CancellationToken cancellationToken)
    {
        if (!File.Exists(machine + ".json") || !File.Exists(machine + ".terminal")) return false;
        var (session, save) = (Guid.Parse(Path.GetFileName(machine)), Guid.NewGuid());
        await using var database = DatabaseMove.Open(server);
        using var record = new StreamReader(OpenLatest(machine + ".json"));
        database.Add(new PracticeLease
        {
            SessionId = session,
            Generation = 1,
            Record = await record.ReadToEndAsync(cancellationToken),
            Save = save,
            // Later than the files, which the node therefore deletes at its next start.
            SavedAt = TimeProvider.System.GetUtcNow(),
        });
        var buffer = new byte[PieceSize];
        foreach (string ending in (string[])[".terminal", ""])
        {
            await using var file = OpenLatest(machine + ending);
            for (int number = 0; file.Position < file.Length; number++)
            {
                int length = await file.ReadAtLeastAsync(buffer, PieceSize, throwOnEndOfStream: false, cancellationToken);
                byte[] bytes = buffer[..length];
                database.Add(new PracticePiece { Save = save, Ending = ending, Number = number, SessionId = session, Bytes = bytes });
            }
        }

        try
        {
            await database.SaveChangesAsync(cancellationToken);
            return true;
        }
        catch (DbUpdateException error)
        {
            if (server.IsDuplicate(error)) return false;
            throw new IOException(error.GetBaseException().Message, error);
        }
    }

    private static FileStream OpenLatest(string path)
    {
        try
        {
            return Open(File.Exists(path + PendingEnding) ? path + PendingEnding : path);
        }
        catch (FileNotFoundException)
        {
            // The server may just have given the pending file its name.
            return Open(path);
        }

        static FileStream Open(string file) => new(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
    }

    private static void Extract(BackupAttachments attachments, string name, string folder)
    {
        string path = Path.Combine(folder, name);
        using (var file = OwnerOnly.OpenWrite(path + ".tmp", FileMode.Create))
        {
            attachments.CopyTo(name, file);
            file.Flush(flushToDisk: true);
        }

        FinishedFile.Rename(path + ".tmp", path);
    }

    /// <summary>It also keeps a name in a backup from leading out of the folder.</summary>
    [GeneratedRegex(@"^[0-9a-f-]{36}/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(\.json|\.terminal)?\z")]
    private static partial Regex FileName();
}
