using System.Data.Common;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Profile;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Accounts.Privacy;

/// <summary>Deletes the files in <c>data/mail</c> whose recipient was deleted or erased, and those too old to be of use.</summary>
internal sealed class OldMailFiles(KafkaQuizDbContext database, Settings settings, TimeProvider time, ILogger<OldMailFiles> log)
    : IAccountDeletionListener
{
    /// <summary>Longer than any link in a mail is valid.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    public Task DeletingAsync(Guid user, CancellationToken cancellationToken) => database.AfterCommitAsync(async () =>
    {
        try
        {
            await DeleteAsync(CancellationToken.None);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or DbException)
        {
            log.LogError("The mail files of a deleted account are left until the next clean-up: {Fault}", fault.Message);
        }
    });

    public async Task DeleteAsync(CancellationToken cancellationToken)
    {
        // The files first: whoever has one by now is in the database by now.
        var files = MailFile.List(settings.MailFolder);
        if (files.Count == 0) return;
        var accounts = await database.Users.Where(user => !user.IsGuest)
            .Select(user => new { user.Id, user.Email }).ToListAsync(cancellationToken);
        // An entry without an account that waits to leave is the kept record of a deleted account.
        var entries = await database.Set<ClassMember>()
            .Where(member => member.ErasedAt == null
                && (member.UserId != null || (member.LeaveRequestedAt == null && member.LeftAt == null)))
            .Select(member => new { member.Id, Email = (string?)member.Email }).ToListAsync(cancellationToken);
        var people = accounts.Concat(entries).Select(person => person.Id).ToHashSet();
        var addresses = accounts.Concat(entries).Select(person => person.Email).ToHashSet(StringComparer.OrdinalIgnoreCase);

        var limit = time.GetUtcNow() - Kept;
        foreach (var file in files)
        {
            bool hasRecipient = file.Person is { } person ? people.Contains(person) : addresses.Contains(file.ReadAddress());
            if (!hasRecipient || file.WrittenAt < limit) File.Delete(file.Path);
        }
    }
}

/// <summary>Runs <see cref="OldMailFiles"/> on every node, because each has its own folder.</summary>
internal sealed class OldMailFileTimer(Scoped<OldMailFiles> jobs, TimerServices services)
    : RecurringWork<OldMailFiles>("old-mail-files", TimeSpan.FromMinutes(15), jobs, services)
{
    protected override Task TurnAsync(OldMailFiles job, CancellationToken cancellationToken) => job.DeleteAsync(cancellationToken);
}
