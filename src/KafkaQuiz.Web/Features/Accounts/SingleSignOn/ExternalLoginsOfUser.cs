namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>What a sign-in provider supplied about a user, for the export of their data.</summary>
internal sealed class ExternalLoginsOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "singleSignOn";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) => new
    {
        Logins = await database.UserLogins.Where(login => login.UserId == user)
            .Select(login => new { Issuer = login.LoginProvider, Subject = login.ProviderKey })
            .ToListAsync(cancellationToken),
        Claims = await database.UserClaims.Where(claim => claim.UserId == user)
            .Select(claim => new { Type = claim.ClaimType, Value = claim.ClaimValue })
            .ToListAsync(cancellationToken),
    };
}
