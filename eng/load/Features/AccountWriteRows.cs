using static KafkaQuiz.Load.Features.WriteRows;

namespace KafkaQuiz.Load.Features;

/// <summary>The <see cref="WriteRows"/> of administration and of one's own account. The instructor is the administrator.</summary>
internal static class AccountWriteRows
{
    private const string Users = "admin/users";

    public static FeatureRow[] All => [.. OfAdministrator(), .. OnOwnAccount()];

    private static FeatureRow[] OfAdministrator() =>
    [
        Api("create an account", use => use.PostAsync(Users, new { email = $"api-{use.Turn}@example.com", name = "조교" })),
        Api("find a user and change the role", async use =>
            await use.PutAsync(await FindUserAsync(use) + "/role", new { role = use.Turn % 2 == 0 ? "instructor" : "learner" })),
        Api("find a user and make a password link", async use => await use.PostAsync(await FindUserAsync(use) + "/password-link")),
        Api("find a user and sign them out", async use => await use.PostAsync(await FindUserAsync(use) + "/sessions/end")),
        Api("rotate the certificates' key", use => use.PostAsync("admin/issuer-key")),
        Form("register an LMS", "/admin/lms/registrations", "/admin/lms/registrations", use =>
        [
            ("name", $"LMS {use.Turn}"), ("product", "moodle"), ("sites", "https://lms.example.com"),
            ("clientId", $"client-{use.Turn}"), ("deployments", "1"),
        ]),
    ];

    private static FeatureRow[] OnOwnAccount() =>
    [
        Form("change one's name", "/account", "/account/name", use => [("name", $"강사 {use.Turn}")]),
        Form("exam date for the review", "/progress", "/review/exam", use => [("day", Soon(use))]) with { IsOfLearner = true },
    ];

    private static string Soon(FeatureWriter use) =>
        FormattableString.Invariant($"{TimeProvider.System.GetUtcNow().AddDays(30 + use.Turn):yyyy-MM-dd}");

    /// <returns>The address of an account that no other row signs in with.</returns>
    private static async Task<string> FindUserAsync(FeatureWriter use)
    {
        var found = await use.GetAsync(Users + "?search=taker1@example.com");
        return $"{Users}/{Text(found.GetProperty("users")[0], "id")}";
    }
}
