using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>
/// Writes the mails of an announcement: with the announcement itself for nearly every class, and some minutes later for the rest of a very large one, so that others who write do not
/// wait long.
/// </summary>
internal sealed class AnnouncementMails(ClassMail mail, KafkaQuizDbContext database)
{
    /// <summary>Mails of one transaction.</summary>
    private const int Most = 500;

    /// <summary>In the transaction that adds the announcement.</summary>
    /// <returns>To how many members it goes; not to whoever wrote it.</returns>
    public Task<int> BeginAsync(ClassAnnouncement announcement, Classroom classroom, CancellationToken cancellationToken)
    {
        announcement.MailsAfter = Guid.Empty;
        return PutNextAsync(announcement, classroom, cancellationToken);
    }

    /// <summary>Whether any are still to be written.</summary>
    public Task<bool> AnyAsync(CancellationToken cancellationToken) => database.Set<ClassAnnouncement>().AnyAsync(one => one.MailsAfter != null, cancellationToken);

    /// <summary>Writes those that are left.</summary>
    public async Task WriteRestAsync(CancellationToken cancellationToken)
    {
        while (await database.InOneTransactionAsync(() => WriteNextAsync(cancellationToken), cancellationToken))
            database.ChangeTracker.Clear();
    }

    /// <returns>False where none are left.</returns>
    private async Task<bool> WriteNextAsync(CancellationToken cancellationToken)
    {
        var announcement = await database.Set<ClassAnnouncement>().Where(one => one.MailsAfter != null).OrderBy(one => one.At).FirstOrDefaultAsync(cancellationToken);
        if (announcement is null) return false;
        var classroom = await database.Set<Classroom>().AsNoTracking().SingleAsync(one => one.Id == announcement.ClassId, cancellationToken);
        await PutNextAsync(announcement, classroom, cancellationToken);
        await database.SaveChangesAsync(cancellationToken);
        return true;
    }

    /// <returns>How many members had no mail before.</returns>
    private async Task<int> PutNextAsync(ClassAnnouncement announcement, Classroom classroom, CancellationToken cancellationToken)
    {
        var (reached, _) = await mail.MembersAsync(classroom.Id, cancellationToken);
        var after = announcement.MailsAfter ?? Guid.Empty;
        var left = reached.Where(one => one.Member.UserId != announcement.By && one.Member.Id.CompareTo(after) > 0).OrderBy(one => one.Member.Id).ToList();
        var by = await database.Set<User>().Where(account => account.Id == announcement.By).Select(account => account.DisplayName).SingleOrDefaultAsync(cancellationToken);
        var text = string.Join("\n\n", new[] { announcement.Title, announcement.Text, by }.Where(part => !string.IsNullOrEmpty(part)));
        foreach (var member in left.Take(Most)) mail.Put(member, classroom, announcement.Title, text);
        announcement.MailsAfter = left.Count > Most ? left[Most - 1].Member.Id : null;
        return left.Count;
    }
}
