using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts.SingleSignOn;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SignInMethods;

/// <summary>A person for whom the sign-in provider or an LMS has just vouched.</summary>
/// <param name="Provider">The provider's issuer, or <see cref="LtiRegistration.LoginProvider"/>.</param>
/// <param name="Subject">The person's id there.</param>
internal sealed record ExternalLogin(string Provider, string Subject)
{
    /// <summary>Null for single sign-on.</summary>
    public string? LmsName { get; init; }

    /// <summary>The role, number and department that the account gets at sign-in; null for an LMS.</summary>
    public ExternalIdentity? Profile { get; init; }

    public static ExternalLogin From(ExternalIdentity identity) => new(identity.Issuer, identity.Subject) { Profile = identity };

    public UserLoginInfo ToLoginInfo() => new(Provider, Subject, LmsName);
}
