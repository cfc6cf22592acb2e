using System.Diagnostics;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>Single sign-on against a provider that shares no code with the product: npm's oidc-provider.</summary>
[Trait("Category", "External")]
public sealed class SingleSignOnTests(Chromium chromium)
{
    private static readonly string Packages = NodePackages.Folder("oidc-provider");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_member_of_the_faculty_signs_in_at_the_provider_and_arrives_as_an_instructor()
    {
        Assert.SkipUnless(Directory.Exists(Packages), "oidc-provider is not installed: run eng/test-tools.sh once");
        await using var profile = await chromium.NewProfileAsync();
        // Another host name than the provider's, so that the browser treats the two as different sites.
        int port = ServerProcess.FreePort();
        string site = $"http://localhost:{port}";
        string script = Path.Combine(Repository.Root, "tests", "KafkaQuiz.EndToEnd", "OidcProvider", "provider.mjs");
        using var provider = Process.Start(new ProcessStartInfo("node", [script, Packages, $"{site}/sign-in/sso/callback"]) { RedirectStandardOutput = true })!;
        try
        {
            using var folder = new TemporaryFolder();
            await using var server = await ServerProcess.StartAsync(folder.Path, Cancel, port, new Dictionary<string, string>
            {
                ["KAFKAQUIZ_LISTEN"] = site,
                ["KAFKAQUIZ_PUBLIC_URL"] = site,
                ["KAFKAQUIZ_OIDC_AUTHORITY"] = await ReadIssuerAsync(provider),
                ["KAFKAQUIZ_OIDC_CLIENT_ID"] = "kafkaquiz",
                ["KAFKAQUIZ_OIDC_CLIENT_SECRET"] = "secret",
                ["KAFKAQUIZ_OIDC_ROLES"] = "faculty=instructor",
            });
            var page = await profile.NewPageAsync();

            await page.GotoAsync($"{site}/classes");
            await page.AssertNoViolationsAsync();
            await page.GetByRole(AriaRole.Link, new() { Name = "기관 계정으로 로그인" }).ClickAsync();
            await page.Locator("input[name=login]").FillAsync("teacher");
            await page.Locator("input[name=password]").FillAsync("anything");
            await page.GetByRole(AriaRole.Button, new() { Name = "Sign-in" }).ClickAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "Continue" }).ClickAsync();

            await Expect(page.Locator("main")).ToContainTextAsync("teacher@example.com");
            await page.AssertNoViolationsAsync();
            await page.Locator("input[name=consent]").CheckAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "시작하기" }).ClickAsync();

            await Expect(page).ToHaveURLAsync($"{site}/classes");
            await Expect(page.Locator("form[action='/classes']")).ToBeAttachedAsync();
        }
        finally
        {
            provider.Kill(entireProcessTree: true);
        }
    }

    private static async Task<string> ReadIssuerAsync(Process provider)
    {
        while (await provider.StandardOutput.ReadLineAsync(Cancel) is { } line)
        {
            if (line.Split(' ') is ["issuer", var issuer]) return issuer;
        }

        throw new InvalidOperationException("The provider ended before it listened.");
    }
}
