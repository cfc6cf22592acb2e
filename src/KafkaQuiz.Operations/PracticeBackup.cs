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
    public static string GetFolder(string dataFolder) => Path.Combine(dataFolder, "practice");

    /// <summary>
    /// Writes the clusters that the server lacks to its data folder, where its next start finds them. A cluster that it still has is
    /// newer than the backup's, and stays.
    /// </summary>
    /// <returns>How many were written.</returns>
    public static async Task<int> RestoreAsync(IDatabaseEngine engine, string backup, string dataFolder, CancellationToken cancellationToken)
    {
        using var attachments = BackupAttachments.OpenRead(backup);
        var clusters = attachments.ListNames().Where(name => FileName().IsMatch(name)).ToLookup(name => name.Split('.')[0]);
        var shared = engine is SqliteEngine ? [] : await ReadSharedSessionsAsync(engine, cancellationToken);
        int restored = 0;
        foreach (var files in clusters.Where(files => files.Contains(files.Key)))
        {
            string machine = Path.Combine(GetFolder(dataFolder), files.Key);
            if (File.Exists(machine) || shared.Contains(Guid.Parse(Path.GetFileName(machine)))) continue;

            OwnerOnly.CreateFolder(Path.GetDirectoryName(machine)!);
            // The file without an ending marks a cluster as present, so it comes last.
            foreach (string name in files.OrderByDescending(name => name.Length)) Extract(attachments, name, GetFolder(dataFolder));
            restored++;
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
                using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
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

    private static void Extract(BackupAttachments attachments, string name, string folder)
    {
        string path = Path.Combine(folder, name);
        using (var file = OwnerOnly.OpenWrite(path + ".tmp", FileMode.Create))
        {
            attachments.CopyTo(name, file);
            file.Flush(flushToDisk: true);
        }

        File.Move(path + ".tmp", path, overwrite: true);
    }

    /// <summary>It also keeps a name in a backup from leading out of the folder.</summary>
    [GeneratedRegex(@"^[0-9a-f-]{36}/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(\.json|\.terminal)?\z")]
    private static partial Regex FileName();
}
