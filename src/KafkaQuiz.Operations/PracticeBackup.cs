using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>
/// The practice clusters in a backup, each as it was last saved. For both engines they are stored as the files that a server on SQLite
/// has in <c>practice</c>: <c>LEARNER/SESSION</c>, and the same with endings. Those of its undo point begin with <c>.undo</c>.
/// </summary>
public static partial class PracticeBackup
{
    private const int PieceSize = 1 << 20;

    private const string Id = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    /// <summary>A save that could not replace its file, because that was open on Windows, waits beside it with this ending.</summary>
    private const string PendingEnding = ".new";

    /// <summary>Stands for a file in <c>undo</c>, here as among the pieces of a save in the database.</summary>
    private const string UndoEnding = ".undo";

    /// <summary>In the data folder. Each restore appends a line.</summary>
    private const string RestoreLog = "restored-labs.log";

    /// <summary>Of the files that make up a cluster, without its undo point.</summary>
    internal static readonly string[] Endings = ["", ".terminal", ".json"];

    public static string GetFolder(string dataFolder) => Path.Combine(dataFolder, "practice");

    /// <summary>A number that changes whenever a restore may have added files. It is cheap enough to read in a request.</summary>
    public static long ReadRestoreMark(string dataFolder) =>
        new FileInfo(Path.Combine(dataFolder, RestoreLog)) is { Exists: true } log ? log.Length : 0;

    /// <summary>
    /// Writes the clusters that the server lacks to its data folder, and on PostgreSQL from there to the database. A running server finds
    /// them at once. A cluster that it still has is newer than the backup's, and stays. Those of deleted accounts are left out.
    /// </summary>
    /// <returns>How many were written.</returns>
    public static async Task<int> RestoreAsync(IDatabaseEngine engine, string backup, string dataFolder, CancellationToken cancellationToken)
    {
        using var attachments = BackupAttachments.OpenRead(backup);
        var clusters = ListClusters(attachments);
        if (clusters.Count == 0) return 0;
        var deleted = await ReadDeletionMarkersAsync(engine, cancellationToken);
        var shared = engine is SqliteEngine ? [] : await ReadSharedSessionsAsync(engine, cancellationToken);
        int restored = 0;
        try
        {
            foreach (var files in clusters)
            {
                if (deleted.Contains(DeletedAccounts.MarkerOf(Guid.Parse(Path.GetDirectoryName(files.Key)!)))) continue;
                string machine = Path.Combine(GetFolder(dataFolder), files.Key);
                if (shared.Contains(Guid.Parse(Path.GetFileName(machine)))) continue;
                bool isMissing = !File.Exists(machine);
                if (isMissing)
                {
                    // The file without an ending marks a cluster as present, so it comes last; so does the record of an undo point.
                    foreach (string name in files.OrderBy(name => name == files.Key).ThenBy(name => name.Length))
                        Extract(attachments, name, Locate(dataFolder, name));
                }

                if (engine is SqliteEngine ? isMissing : await ShareAsync(engine, dataFolder, files.Key, cancellationToken)) restored++;
            }
        }
        finally
        {
            // Also if none was missing: an earlier restore may have been killed before this line.
            if (engine is SqliteEngine)
                await File.AppendAllLinesAsync(Path.Combine(dataFolder, RestoreLog), [$"{restored} from {backup}"], CancellationToken.None);
        }

        return restored;
    }

    /// <summary>The names of each cluster's files, by that of its machine.</summary>
    internal static List<IGrouping<string, string>> ListClusters(BackupAttachments attachments) =>
    [
        .. attachments.ListNames().Where(name => FileName().IsMatch(name))
            .GroupBy(name => name.Split('.')[0]).Where(files => files.Contains(files.Key)),
    ];

    /// <summary>Where a server keeps the file that has this name in a backup.</summary>
    internal static string Locate(string dataFolder, string name) => name.Contains(UndoEnding, StringComparison.Ordinal)
        ? Path.Combine(dataFolder, "undo", Path.GetFileName(name).Replace(UndoEnding, "", StringComparison.Ordinal))
        : Path.Combine(GetFolder(dataFolder), name);

    internal static void DeleteFiles(string dataFolder, string cluster)
    {
        foreach (string ending in (string[])[UndoEnding + ".json", UndoEnding, .. Endings])
        {
            string path = Locate(dataFolder, cluster + ending);
            foreach (string file in new[] { path + PendingEnding, path }.Where(File.Exists)) File.Delete(file);
        }
    }

    /// <summary>The server replaces each file atomically, so it can be copied at any time.</summary>
    internal static void AddFiles(string backup, string dataFolder, CancellationToken cancellationToken)
    {
        string folder = GetFolder(dataFolder);
        if (!Directory.Exists(folder)) return;
        using var attachments = BackupAttachments.Create(backup);
        var files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Distinct()
            .Select(path => (Path: path, Name: Path.GetRelativePath(folder, path).Replace('\\', '/')))
            .Where(file => FileName().IsMatch(file.Name) && !file.Name.Contains(UndoEnding, StringComparison.Ordinal))
            .ToLookup(file => file.Name.Split('.')[0]);
        var sizes = files.ToDictionary(
            cluster => cluster.Key, cluster => cluster.Sum(file => GetLength(file.Path)) + GetUndoLength(dataFolder, cluster.Key));
        var leftOut = GuestClusters.ListLeftOut(backup, attachments, sizes);
        foreach (var (path, name) in files.Where(cluster => !leftOut.Contains(cluster.Key)).SelectMany(cluster => cluster))
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                using var file = OpenLatest(path);
                attachments.Add(name, file);
                if (!Path.HasExtension(name)) AddUndoPoint(attachments, dataFolder, name);
            }
            catch (IOException fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
            {
                // Its lab has just ended.
            }
        }
    }

    internal static async Task AddSharedAsync(
        string backup, IDatabaseEngine server, string dataFolder, CancellationToken cancellationToken)
    {
        using var attachments = BackupAttachments.Create(backup);
        if (!attachments.HasTable(PracticeWrites.Leases.Table)) return;
        await using var database = DatabaseMove.Open(server);
        var leases = database.Set<PracticeLease>().Where(lease => lease.Save != null);
        var clusters = await leases
            .Select(lease => new
            {
                lease.SessionId,
                lease.Record,
                Size = database.Set<PracticePiece>().Where(piece => piece.Save == lease.Save).Sum(piece => (long)piece.Bytes.Length),
            })
            .ToDictionaryAsync(cluster => GetName(cluster.Record, cluster.SessionId), cancellationToken);
        var sizes = clusters.ToDictionary(cluster => cluster.Key, cluster => cluster.Value.Size + GetUndoLength(dataFolder, cluster.Key));
        var leftOut = GuestClusters.ListLeftOut(backup, attachments, sizes);
        foreach (var (name, cluster) in clusters.Where(cluster => !leftOut.Contains(cluster.Key)))
        {
            // One statement, because the next save deletes these pieces.
            var pieces = await database.Set<PracticePiece>().AsNoTracking()
                .Where(piece => leases.Any(lease => lease.SessionId == cluster.SessionId && lease.Save == piece.Save))
                .ToListAsync(cancellationToken);
            attachments.AddPiece(name + ".json", 0, Encoding.UTF8.GetBytes(cluster.Record));
            foreach (var piece in pieces.Where(piece => FileName().IsMatch(name + piece.Ending)))
                attachments.AddPiece(name + piece.Ending, piece.Number, piece.Bytes);
            // The undo point goes into the database only when its cluster is suspended.
            if (!pieces.Exists(piece => piece.Ending == UndoEnding)) AddUndoPoint(attachments, dataFolder, name);
        }
    }

    private static string GetName(string record, Guid session)
    {
        using var parsed = JsonDocument.Parse(record);
        return $"{parsed.RootElement.GetProperty("Learner").GetGuid()}/{session}";
    }

    private static long GetLength(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;

    private static long GetUndoLength(string dataFolder, string cluster) => GetLength(Locate(dataFolder, cluster + UndoEnding));

    private static void AddUndoPoint(BackupAttachments attachments, string dataFolder, string cluster)
    {
        string path = Locate(dataFolder, cluster + UndoEnding);
        if (!File.Exists(path + ".json")) return;
        try
        {
            string record = ReadText(path + ".json");
            using var machine = OpenLatest(path);
            // The server deletes the record before it replaces the machine, so an unchanged record belongs to the open file.
            if (ReadText(path + ".json") != record) return;
            attachments.Add(cluster + UndoEnding, machine);
            attachments.AddPiece(cluster + UndoEnding + ".json", 0, Encoding.UTF8.GetBytes(record));
        }
        catch (IOException fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            // It is being replaced.
        }
    }

    private static async Task<HashSet<string>> ReadDeletionMarkersAsync(IDatabaseEngine engine, CancellationToken cancellationToken)
    {
        await using var database = DatabaseMove.Open(engine);
        var markers = await DeletedAccounts.ListAsync(database, cancellationToken);
        engine.ReleaseFiles();
        return markers;
    }

    private static async Task<HashSet<Guid>> ReadSharedSessionsAsync(IDatabaseEngine server, CancellationToken cancellationToken)
    {
        await using var database = DatabaseMove.Open(server);
        return await database.Set<PracticeLease>().Select(lease => lease.SessionId).ToHashSetAsync(cancellationToken);
    }

    /// <summary>Puts a cluster's files into the database as a suspended cluster, which any node may wake.</summary>
    /// <returns>False if its files are incomplete, or a node has started it meanwhile.</returns>
    private static async Task<bool> ShareAsync(
        IDatabaseEngine server, string dataFolder, string cluster, CancellationToken cancellationToken)
    {
        string machine = Locate(dataFolder, cluster);
        if (!File.Exists(machine + ".json") || !File.Exists(machine + ".terminal")) return false;
        var (session, save) = (Guid.Parse(Path.GetFileName(machine)), Guid.NewGuid());
        await using var database = DatabaseMove.Open(server);
        database.Add(new PracticeLease
        {
            SessionId = session,
            Generation = 1,
            Record = ReadText(machine + ".json"),
            Save = save,
            // Later than the files, which the node therefore deletes at its next start.
            SavedAt = TimeProvider.System.GetUtcNow(),
        });
        var buffer = new byte[PieceSize];
        string[] undo = [UndoEnding, UndoEnding + ".json"];
        if (!undo.All(ending => File.Exists(Locate(dataFolder, cluster + ending)))) undo = [];
        foreach (string ending in (string[])[".terminal", "", .. undo])
        {
            await using var file = OpenLatest(Locate(dataFolder, cluster + ending));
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

    private static string ReadText(string path)
    {
        using var reader = new StreamReader(OpenLatest(path));
        return reader.ReadToEnd();
    }

    internal static FileStream OpenLatest(string path)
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

    private static void Extract(BackupAttachments attachments, string name, string path)
    {
        OwnerOnly.CreateFolder(Path.GetDirectoryName(path)!);
        using (var file = OwnerOnly.OpenWrite(path + ".tmp", FileMode.Create))
        {
            attachments.CopyTo(name, file);
            file.Flush(flushToDisk: true);
        }

        FinishedFile.Rename(path + ".tmp", path);
    }

    /// <summary>It also keeps a name in a backup from leading out of the folder.</summary>
    [GeneratedRegex($@"^{Id}/{Id}(\.json|\.terminal|\.undo|\.undo\.json)?\z")]
    private static partial Regex FileName();
}
