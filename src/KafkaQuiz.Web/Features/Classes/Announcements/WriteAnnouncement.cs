using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>A newly posted announcement.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Mailed">The number of members who also receive it by email.</param>
public sealed record Announced(Guid Id, int Mailed);

/// <summary>Tells a class something, corrects it, or takes it back.</summary>
internal sealed class WriteAnnouncement(ClassAccess access, KafkaQuizDbContext database, AnnouncementMails mails, Settings settings, TimeProvider time)
{
    public async Task<ClassAnswer<Announced>> HandleAsync(ClaimsPrincipal user, Guid classId, AnnouncementForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<Announced>>(
            async () =>
            {
                var now = time.GetUtcNow();
                var announcement = new ClassAnnouncement { Id = Guid.CreateVersion7(now), ClassId = classId, By = user.UserId(), At = now };
                if (form.Fill(announcement) is { Count: > 0 } errors) return errors;
                var isMailed = form.ByMail ?? (settings.Smtp is not null);
                int mailed = isMailed ? await mails.BeginAsync(announcement, seat.Class, cancellationToken) : 0;
                database.Add(announcement);
                await database.SaveChangesAsync(cancellationToken);
                return new Announced(announcement.Id, mailed);
            },
            cancellationToken);
    }

    /// <summary>For the page on which an announcement is corrected.</summary>
    /// <returns>Null where there is none of that id, or the user may not change it.</returns>
    public async Task<(ClassSeat Seat, ClassAnnouncement Announcement)?> FindAsync(ClaimsPrincipal user, Guid classId, Guid id, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is { } seat
        && await database.Set<ClassAnnouncement>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == id && one.ClassId == classId, cancellationToken) is { } found
            ? (seat, found)
            : null;

    /// <summary>Corrects an announcement. Nobody gets another mail for it.</summary>
    public async Task<ClassAnswer<ClassAnnouncement>> ChangeAsync(ClaimsPrincipal user, Guid classId, Guid id, AnnouncementForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<ClassAnnouncement>>(
            async () =>
            {
                var announcement = await database.Set<ClassAnnouncement>().SingleOrDefaultAsync(one => one.Id == id && one.ClassId == classId, cancellationToken);
                if (announcement is null) return new Missing();
                var before = (announcement.Title, announcement.Text);
                if (form.Fill(announcement) is { Count: > 0 } errors) return errors;
                if (before == (announcement.Title, announcement.Text)) return announcement;
                announcement.ChangedAt = time.GetUtcNow();
                await database.SaveChangesAsync(cancellationToken);
                return announcement;
            },
            cancellationToken);
    }

    public async Task<ClassAnswer<bool>> DeleteAsync(ClaimsPrincipal user, Guid classId, Guid id, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.Set<ClassAnnouncement>().Where(one => one.Id == id && one.ClassId == classId).ExecuteDeleteAsync(cancellationToken) == 1 ? true : new Missing();
    }
}
