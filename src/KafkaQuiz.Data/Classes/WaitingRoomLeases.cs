using System.Buffers.Text;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Who is in an exam's waiting room. Presence is a lease that runs out unless it is renewed, so it is stored with the other leases, as a
/// <see cref="Duty"/> named after the assignment and the member.
/// </summary>
public static class WaitingRoomLeases
{
    private const string Prefix = "room:";

    /// <summary>Sets until when each member counts as present.</summary>
    public static async ValueTask<int> SetAsync(
        IWriteTransaction database, IReadOnlyDictionary<(Guid Assignment, Guid Member), DateTimeOffset> leases)
    {
        // In one order, so that two nodes that renew the same leases cannot deadlock.
        foreach (var ((assignment, member), until) in leases.OrderBy(lease => lease.Key))
            await database.QueueAsync(DutyStatements.Set, RoomName(assignment) + Encode(member), until);
        return leases.Count;
    }

    /// <summary>The members who are in the waiting room now.</summary>
    public static async ValueTask<HashSet<Guid>> PresentAsync(IReadTransaction database, Guid assignment, DateTimeOffset now)
    {
        string room = RoomName(assignment);
        var members = await database.QueryAsync(
            """SELECT "Name" FROM "Duties" WHERE substr("Name", 1, @p1) = @p2 AND "HeldUntil" > @p3""",
            row => new Guid(Base64Url.DecodeFromChars(row.GetString(0).AsSpan(room.Length))),
            room.Length, room, now);
        return [.. members];
    }

    /// <summary>Deletes the leases of all rooms that have run out.</summary>
    public static ValueTask<int> DeleteExpiredAsync(IWriteTransaction database, DateTimeOffset now) => database.ExecuteAsync(
        """DELETE FROM "Duties" WHERE substr("Name", 1, @p1) = @p2 AND "HeldUntil" <= @p3""", Prefix.Length, Prefix, now);

    private static string RoomName(Guid assignment) => $"{Prefix}{Encode(assignment)}:";

    /// <summary>22 characters, so that two ids fit into <see cref="Duty.NameMaxLength"/>.</summary>
    private static string Encode(Guid id) => Base64Url.EncodeToString(id.ToByteArray());
}
