using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>Gives an account one of the <see cref="Roles"/>. It counts from that user's next request on.</summary>
internal sealed class ChangeRole(
    KafkaQuizDbContext database, UserManager<User> users, UserSessions sessions, AccountMail mail, ILogger<ChangeRole> log)
{
    internal enum Outcome
    {
        Done,
        NoSuchUser,
        NoSuchRole,

        /// <summary>There would be no administrator left.</summary>
        LastAdministrator,
    }

    public async Task<Outcome> HandleAsync(Guid by, Guid id, string? role, CancellationToken cancellationToken)
    {
        if (role is null || !Roles.All.Contains(role)) return Outcome.NoSuchRole;
        var outcome = await database.InOneTransactionAsync(() => ChangeAsync(by, id, role, cancellationToken), cancellationToken);
        if (outcome == Outcome.Done) log.LogWarning("{Administrator} gave {User} the role {Role}", by, id, role);
        return outcome;
    }

    private async Task<Outcome> ChangeAsync(Guid by, Guid id, string role, CancellationToken cancellationToken)
    {
        var user = await database.Users.SingleOrDefaultAsync(user => user.Id == id && !user.IsGuest, cancellationToken);
        if (user is null) return Outcome.NoSuchUser;

        var ids = await database.Roles.ToDictionaryAsync(row => row.Name!, row => row.Id, cancellationToken);
        var administrator = ids[Roles.Administrator];
        if (role != Roles.Administrator
            && await database.UserRoles.AllAsync(row => row.RoleId != administrator || row.UserId == id, cancellationToken)
            && await database.UserRoles.AnyAsync(row => row.RoleId == administrator, cancellationToken))
            return Outcome.LastAdministrator;

        // Given once more it is no news. An account without a role is a learner.
        var held = await database.UserRoles.Where(row => row.UserId == id).Select(row => row.RoleId).ToListAsync(cancellationToken);
        bool isUnchanged = held.DefaultIfEmpty(ids[Roles.Learner]).All(heldRole => heldRole == ids[role]);

        // A role from an LMS or a sign-in provider is given in the user's own name.
        bool isVouchedFor = by != id && role == Roles.Instructor;
        if (isVouchedFor && !(isUnchanged && await users.HasTrustedAddressAsync(user)))
            await database.VouchForAddressAsync(id, cancellationToken);
        if (isUnchanged) return Outcome.Done;

        // Who is new to a role reads where to begin.
        if (role == Roles.Instructor) mail.RoleChanged(user, "강사가 되었습니다. 이제 위쪽 메뉴의 ‘수업’에서 수업을 만들고 과제를 낼 수 있습니다.", "You are an instructor now. Create classes and assign work under “Classes” in the menu.");
        else if (role == Roles.EducationManager) mail.RoleChanged(user, "교육 담당자가 되었습니다. 이제 위쪽 메뉴의 ‘수료 현황’에서 수료자와 학습 중인 학습자를 볼 수 있습니다.", "You are an education manager now. See who has completed the course and who is still in progress under “Completions” in the menu.");
        else mail.RoleChanged(user, $"역할이 바뀌었습니다: {RoleTexts.Korean(role)}", $"The role was changed: {role}");
        await database.UserRoles.Where(row => row.UserId == id).ExecuteDeleteAsync(cancellationToken);
        database.UserRoles.Add(new() { UserId = id, RoleId = ids[role] });
        await database.SaveChangesAsync(cancellationToken);
        await sessions.RefreshAsync(id, cancellationToken);
        return Outcome.Done;
    }
}
