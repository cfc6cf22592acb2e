using KafkaQuiz.Data.Sqlite;

namespace KafkaQuiz.Operations;

/// <summary>
/// Limits the practice clusters of guests in a backup. Any visitor can fill one, and it would be in every backup of the next weeks.
/// </summary>
internal static class GuestClusters
{
    /// <summary>
    /// The guests' clusters that do not fit. Together they may take as much as the database, and the smallest come first.
    /// </summary>
    /// <param name="backup">The file, which has only the database yet.</param>
    /// <param name="attachments">The same, opened.</param>
    /// <param name="sizes">The bytes of each cluster, by its name: <c>LEARNER/SESSION</c>.</param>
    public static HashSet<string> ListLeftOut(string backup, BackupAttachments attachments, IReadOnlyDictionary<string, long> sizes)
    {
        var guests = attachments.ListGuests();
        long room = new FileInfo(backup).Length;
        HashSet<string> leftOut = [];
        foreach (var (name, size) in sizes.Where(cluster => guests.Contains(Guid.Parse(cluster.Key.Split('/')[0])))
            .OrderBy(row => row.Value))
        {
            room -= size;
            if (room < 0) leftOut.Add(name);
        }

        return leftOut;
    }
}
