using System.Net;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>A backup that another server made is restored into one that runs.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RestoreTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_account_of_the_backup_still_asks_for_its_second_factor_and_takes_the_code_at_once()
    {
        await using var other = new TestSite();
        var (email, key, _) = await TurnOnAsync(other);
        await using var running = new TestSite();
        // It has read its keys and works with them.
        await running.Browser().SignUpAsync();

        await RestoreAsync(other, running);

        running.Time.Advance(TimeSpan.FromSeconds(30));
        var browser = running.Browser();
        await browser.SignInAsync(email);
        Assert.StartsWith("/sign-in/second-factor", browser.Address, StringComparison.Ordinal);
        await browser.SubmitAsync("/sign-in/second-factor", ("code", TimeCode.Of(key, running.Time)));
        Assert.True(browser.IsSignedIn());
    }

    [Fact]
    public async Task Who_begins_after_the_restore_is_known_after_the_next_start()
    {
        await using var other = new TestSite();
        await other.Browser().SignUpAsync();
        string cookie;
        var running = new TestSite { KeepsData = true };
        await running.Browser().SignUpAsync();
        await RestoreAsync(other, running);
        var guest = running.Browser();
        using (var begun = await guest.CallAsync(HttpMethod.Post, "/api/v1/guest"))
            cookie = begun.Headers.GetValues("Set-Cookie").Single(one => one.StartsWith("kq.session=", StringComparison.Ordinal)).Split(';')[0];
        await running.DisposeAsync();

        await using var started = new TestSite { Data = running.Data };
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri("/api/v1/attempts", UriKind.Relative));
        request.Headers.Add("Cookie", cookie);
        using var answer = await started.CreateClient(new() { HandleCookies = false }).SendAsync(request, Token);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task An_authenticator_key_that_cannot_be_read_never_turns_the_second_factor_off()
    {
        await using var site = new TestSite();
        var (email, _, recovery) = await TurnOnAsync(site);
        await site.DatabaseAsync(database => database.UserTokens.Where(token => token.Name == "AuthenticatorKey")
            .ExecuteUpdateAsync(set => set.SetProperty(token => token.Value, "of a key that is gone"), Token));

        var browser = site.Browser();
        await browser.SignInAsync(email);
        Assert.StartsWith("/sign-in/second-factor", browser.Address, StringComparison.Ordinal);
        await browser.OpenAsync("/account");
        Assert.False(browser.IsSignedIn());

        await browser.SignInAsync(email);
        await browser.SubmitAsync("/sign-in/second-factor", ("code", recovery[0]));
        Assert.True(browser.IsSignedIn());
    }

    [Fact]
    public async Task After_a_restore_only_the_new_password_works_and_a_deleted_account_stays_deleted()
    {
        const string NewPassword = "새로 정한 긴 비밀번호 31";
        await using var site = new TestSite();
        var (changer, stolen, leaver) = (site.Browser(), site.Browser(), site.Browser());
        var (changed, deleted) = (await changer.SignUpAsync(), await leaver.SignUpAsync());
        await stolen.SignInAsync(changed);
        var engine = site.Services.GetRequiredService<IDatabaseEngine>();
        string backup = Path.Combine(site.Data, "earlier.db");
        await ServerBackup.SaveAsync(engine, backup, Token);
        await changer.SubmitAsync("/account/password", ("current", AccountSteps.Password), ("new", NewPassword));
        await leaver.SubmitAsync("/account/delete", ("email", deleted), ("password", AccountSteps.Password));

        await ServerBackup.RestoreAsync(engine, backup, Path.Combine(site.Data, "backups"), site.Time.GetUtcNow(), Token);

        await stolen.OpenAsync("/account");
        Assert.False(stolen.IsSignedIn());
        Assert.False(await CanSignInAsync(changed, AccountSteps.Password));
        Assert.True(await CanSignInAsync(changed, NewPassword));
        Assert.False(await CanSignInAsync(deleted, AccountSteps.Password));

        async Task<bool> CanSignInAsync(string email, string password)
        {
            var browser = site.Browser();
            await browser.SignInAsync(email, password);
            return browser.IsSignedIn();
        }
    }

    private static async Task<(string Email, string Key, IReadOnlyList<string> Recovery)> TurnOnAsync(TestSite site)
    {
        var browser = site.Browser();
        var email = await browser.SignUpAsync();
        var state = await Json<AuthenticatorState>(await browser.CallAsync(HttpMethod.Get, "/api/v1/me/two-factor"));
        var codes = await Json<Codes>(await browser.CallAsync(
            HttpMethod.Post, "/api/v1/me/two-factor", new { password = AccountSteps.Password, code = TimeCode.Of(state.Key!, site.Time) }));
        return (email, state.Key!, codes.RecoveryCodes);
    }

    private static async Task RestoreAsync(TestSite from, TestSite into)
    {
        var backup = Path.Combine(into.Data, "of-another-server.db");
        await ServerBackup.SaveAsync(from.Services.GetRequiredService<IDatabaseEngine>(), backup, Token);
        await ServerBackup.RestoreAsync(
            into.Services.GetRequiredService<IDatabaseEngine>(), backup, Path.Combine(into.Data, "backups"), TimeProvider.System.GetUtcNow(), Token);
    }

    private static async Task<T> Json<T>(HttpResponseMessage answer)
    {
        using (answer) return (await System.Net.Http.Json.HttpContentJsonExtensions.ReadFromJsonAsync<T>(answer.EnsureSuccessStatusCode().Content, Token))!;
    }

    private sealed record Codes(IReadOnlyList<string> RecoveryCodes);
}
