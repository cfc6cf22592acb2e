using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Mail;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>The accounts, guests left out, by e-mail address.</summary>
internal sealed class UserList(KafkaQuizDbContext database, TimeProvider time)
{
    public const int PageSize = 50;

    /// <param name="search">Part of the address or name; empty: all.</param>
    /// <param name="page">From 1.</param>
    public async Task<UserListView> HandleAsync(string? search, int page, CancellationToken cancellationToken)
    {
        page = Math.Max(1, page);
        var now = time.GetUtcNow();
        // Who has no address is nobody: answers of deleted accounts belong to such a row.
        var matching = database.Users.AsNoTracking().Where(user => !user.IsGuest && user.Email != null);
        matching = matching.OrderBy(user => user.NormalizedEmail);
        int skipped = (int)Math.Min(int.MaxValue, (page - 1L) * PageSize);
        var found = string.IsNullOrWhiteSpace(search) ? null : await FindAsync(matching, search, cancellationToken);
        var total = found?.Count ?? await matching.CountAsync(cancellationToken);
        var foundOnPage = found?.Skip(skipped).Take(PageSize).ToList();
        var onPage = foundOnPage is null ? matching.Skip(skipped).Take(PageSize) : matching.Where(user => foundOnPage.Contains(user.Id));
        var users = await onPage
            .Select(user => new
            {
                user.Id,
                user.Email,
                user.DisplayName,
                user.CreatedAt,
                user.LockoutEnd,
                HasFactors = user.TwoFactorEnabled || database.UserPasskeys.Any(passkey => passkey.UserId == user.Id),
                Roles = database.UserRoles.Where(row => row.UserId == user.Id)
                    .Join(database.Roles, row => row.RoleId, role => role.Id, (_, role) => role.Name!).ToList(),
                Fault = database.Set<WaitingMail>().Where(mail => mail.PersonId == user.Id && mail.GivenUpAt != null)
                    .OrderByDescending(mail => mail.WrittenAt).Select(mail => mail.Fault).FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);
        return new(
            [.. from user in users
                let role = Roles.All.LastOrDefault(user.Roles.Contains) ?? Roles.Learner
                select new UserListRow(user.Id, user.Email!, user.DisplayName, role, user.CreatedAt, user.LockoutEnd > now)
                {
                    MailFault = user.Fault,
                    HasFactors = user.HasFactors,
                }],
            total, page)
        {
            DelayedMail = await FindDelayedMailAsync(cancellationToken),
        };
    }

    private async Task<DelayedMail?> FindDelayedMailAsync(CancellationToken cancellationToken)
    {
        var delayed = await database.Set<WaitingMail>()
            .Where(mail => mail.GivenUpAt == null && mail.Fault != "")
            .Select(mail => new { mail.Fault, mail.DueAt })
            .ToListAsync(cancellationToken);
        var commonest = delayed.GroupBy(mail => mail.Fault).MaxBy(group => group.Count());
        return commonest is null ? null : new DelayedMail(delayed.Count, commonest.Key, commonest.Min(mail => mail.DueAt));
    }

    /// <summary>
    /// Compares here: which letters have a case differs between the engines, and between the locales of a PostgreSQL server.
    /// </summary>
    private static async Task<List<Guid>> FindAsync(IQueryable<User> users, string search, CancellationToken cancellationToken)
    {
        // As names are stored: a Mac copies Hangul decomposed.
        var wanted = Visible.Text(search).Trim();
        var all = await users.Select(user => new { user.Id, user.Email, user.DisplayName }).ToListAsync(cancellationToken);
        return [.. all.Where(user => Matches(user.Email!) || Matches(user.DisplayName)).Select(user => user.Id)];

        bool Matches(string text) => text.Contains(wanted, StringComparison.OrdinalIgnoreCase);
    }
}
