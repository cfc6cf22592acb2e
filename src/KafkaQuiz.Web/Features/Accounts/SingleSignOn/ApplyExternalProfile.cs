using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Administration;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>Copies role, number and department from the provider to an account, at every sign-in.</summary>
internal sealed class ApplyExternalProfile(KafkaQuizDbContext database, UserManager<User> users, ChangeRole changeRole, OidcSettings oidc)
{
    public async Task HandleAsync(User user, ExternalIdentity identity, CancellationToken cancellationToken)
    {
        await database.InOneTransactionAsync(
            async () =>
            {
                await StoreClaimAsync(user.Id, OrganisationClaims.Number, identity.Number, cancellationToken);
                await StoreClaimAsync(user.Id, OrganisationClaims.Department, identity.Department, cancellationToken);
                return await database.SaveChangesAsync(cancellationToken);
            },
            cancellationToken);

        // The provider decides only about roles that the mapping names. One that an administrator gave by hand stays.
        string current = (await users.GetRolesAsync(user)).FirstOrDefault(role => role != Roles.Learner) ?? Roles.Learner;
        bool isManaged = current == Roles.Learner || oidc.RolesByClaimValue.Values.Contains(current);
        string role = isManaged ? identity.Role : current;
        if (role == Roles.Instructor) await RecordAddressAsync(user, identity, isNewRole: role != current, cancellationToken);
        if (role != current) await changeRole.HandleAsync(user.Id, user.Id, role, cancellationToken);
    }

    /// <summary>An identity can be linked to an account with any address.</summary>
    private async Task RecordAddressAsync(User user, ExternalIdentity identity, bool isNewRole, CancellationToken cancellationToken)
    {
        bool isProvided = identity.IsEmailVerified != false
            && string.Equals(identity.Email, user.Email, StringComparison.OrdinalIgnoreCase);
        if (isProvided) await database.VouchForAddressAsync(user.Id, cancellationToken);
        else if (isNewRole) await database.MarkAddressAsTypedAsync(user.Id, cancellationToken);
    }

    private async Task StoreClaimAsync(Guid user, string type, string? value, CancellationToken cancellationToken)
    {
        var stored = await database.UserClaims.Where(claim => claim.UserId == user && claim.ClaimType == type).ToListAsync(cancellationToken);
        if (stored.FirstOrDefault()?.ClaimValue == value) return;
        database.UserClaims.RemoveRange(stored);
        if (value is not null) database.UserClaims.Add(new() { UserId = user, ClaimType = type, ClaimValue = value });
    }
}
