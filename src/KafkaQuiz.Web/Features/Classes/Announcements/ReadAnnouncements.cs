using System.Security.Claims;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>Reads the announcements of a class for one of its members, and notes that they have seen them.</summary>
internal sealed class ReadAnnouncements(ClassAccess access, IDatabaseReader reader, IDurableWriter writer, IDatabaseEngine engine)
{
    /// <returns>The newest first; null where the user does not belong to the class.</returns>
    public async Task<IReadOnlyList<SeenAnnouncement>?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is { } seat ? await OfAsync(seat, cancellationToken) : null;

    /// <param name="seat">A place that <see cref="ClassAccess"/> gave.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyList<SeenAnnouncement>> OfAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        await reader.ReadLatestAsync(state => AnnouncementReads.OfAsync(state, seat.Class.Id, seat.Member), cancellationToken);

    /// <summary>The user has seen all that there is.</summary>
    /// <returns>False where they do not belong to the class.</returns>
    public async Task<bool> NoteAllAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is not { } seat) return false;
        await NoteAsync(seat, await OfAsync(seat, cancellationToken), cancellationToken);
        return true;
    }

    /// <summary>Notes that somebody has seen these announcements: up to the newest of them, so that one which comes meanwhile stays new.</summary>
    public async Task NoteAsync(ClassSeat seat, IReadOnlyList<SeenAnnouncement> seen, CancellationToken cancellationToken)
    {
        if (seat.Member is not { } member || !seen.Any(one => one.IsNew)) return;
        var until = seen.Max(one => one.At);
        try
        {
            await writer.WriteReadCommittedAsync(state => AnnouncementReads.NoteReadAsync(state, member.Id, until), cancellationToken);
        }
        catch (Exception fault) when (engine.FaultOf(fault) is not null)
        {
            // They are marked as new once more. That is no reason not to show them.
        }
    }
}
