using System.Net;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Accounts;

[Trait("Category", "Slow")]
public sealed class TwoFactorTests(TestSite site) : IClassFixture<TestSite>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task With_a_second_factor_the_password_alone_does_not_sign_in_and_each_code_works_once()
    {
        var (email, key, _) = await TurnOnAsync();
        var browser = site.Browser();
        await browser.SignInAsync(email);
        Assert.StartsWith("/sign-in/second-factor", browser.Address, StringComparison.Ordinal);
        await browser.OpenAsync("/account");
        Assert.False(browser.IsSignedIn());

        await browser.SignInAsync(email);
        // Turning it on used up the code of that half minute.
        await browser.SubmitAsync("/sign-in/second-factor", ("code", TimeCode.Of(key, site.Time)));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        site.Time.Advance(TimeSpan.FromSeconds(30));
        var code = TimeCode.Of(key, site.Time);
        await browser.SubmitAsync("/sign-in/second-factor", ("code", code));
        Assert.True(browser.IsSignedIn());

        var replay = site.Browser();
        await replay.SignInAsync(email);
        await replay.SubmitAsync("/sign-in/second-factor", ("code", code));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, replay.Status);
    }

    [Fact]
    public async Task A_recovery_code_signs_in_once_and_is_not_readable_in_the_database()
    {
        var (email, _, recovery) = await TurnOnAsync();
        var first = site.Browser();
        await first.SignInAsync(email);
        await first.SubmitAsync("/sign-in/second-factor", ("code", recovery[0]));
        Assert.True(first.IsSignedIn());

        var again = site.Browser();
        await again.SignInAsync(email);
        await again.SubmitAsync("/sign-in/second-factor", ("code", recovery[0]));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, again.Status);

        var stored = await site.DatabaseAsync(database => database.UserTokens.Select(token => token.Value).ToListAsync(Token));
        Assert.DoesNotContain(stored, value => value!.Contains(recovery[1], StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Each_of_the_ten_recovery_codes_signs_in_once_however_its_hyphen_is_typed()
    {
        var (email, _, recovery) = await TurnOnAsync();
        string[] dashes = ["-", "", " ", "–", " - "];

        foreach (var (index, code) in recovery.Index())
        {
            var browser = await SignInWithAsync(email, code.Replace("-", dashes[index % dashes.Length], StringComparison.Ordinal));
            Assert.True(browser.IsSignedIn(), $"code {index + 1}");
            await browser.OpenAsync("/account/two-factor");
            Assert.Contains($"남은 복구 코드는 {9 - index}개", browser.Text, StringComparison.Ordinal);
        }

        Assert.False((await SignInWithAsync(email, recovery[3])).IsSignedIn());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Reloading_the_page_that_shows_new_codes_leaves_them_valid(int renewals)
    {
        var browser = site.Browser();
        var (email, _, _) = await TurnOnAsync(browser);
        for (int done = 0; done < renewals; done++)
            await browser.SubmitAsync("/account/two-factor/recovery-codes", ("password", AccountSteps.Password));
        string saved = browser.Page.QuerySelector("#recovery-codes code")!.TextContent;

        await browser.SendAgainAsync();

        Assert.Contains("복구 코드는 그대로입니다", browser.Text, StringComparison.Ordinal);
        Assert.True((await SignInWithAsync(email, saved)).IsSignedIn());
    }

    [Fact]
    public async Task Codes_that_release_0_5_hashed_twice_work_again_and_their_hashes_do_not()
    {
        var (email, _, recovery) = await TurnOnAsync();
        await using var scope = site.Services.CreateAsyncScope();
        var user = (await scope.ServiceProvider.GetRequiredService<UserManager<User>>().FindByNameAsync(email))!;
        var hasher = site.Services.GetRequiredService<RecoveryCodeHasher>();
        string twice = string.Join(';', recovery.Skip(1).Select(code => hasher.Hash(user.Id, hasher.Hash(user.Id, code))));
        await site.DatabaseAsync(database => database.UserTokens.Where(token => token.UserId == user.Id && token.Name == "RecoveryCodes")
            .ExecuteUpdateAsync(set => set.SetProperty(token => token.Value, twice), Token));

        Assert.False((await SignInWithAsync(email, hasher.Hash(user.Id, recovery[1]))).IsSignedIn());
        Assert.True((await SignInWithAsync(email, recovery[1])).IsSignedIn());
        Assert.True((await SignInWithAsync(email, recovery[2])).IsSignedIn());
        Assert.False((await SignInWithAsync(email, recovery[1])).IsSignedIn());
    }

    [Fact]
    public void A_recovery_code_is_hashed_as_in_earlier_releases_with_100000_rounds_of_PBKDF2()
    {
        // Computed with Python's hashlib.pbkdf2_hmac. Test sites use fewer rounds.
        const string Stored = "ECBCA769C62569A3F2AAF3A3BE490D64CF80F9D3";

        Assert.Equal(Stored, new RecoveryCodeHasher().Hash(Guid.Parse("01a2b6a7-398e-7344-8d64-022403f66a68"), " bcdfg-23456 "));
    }

    [Fact]
    public async Task Of_two_who_use_a_recovery_code_at_once_one_gets_in()
    {
        var (email, _, recovery) = await TurnOnAsync();
        await using var first = site.Services.CreateAsyncScope();
        await using var second = site.Services.CreateAsyncScope();
        var (mine, theirs) = (first.ServiceProvider.GetRequiredService<UserManager<User>>(), second.ServiceProvider.GetRequiredService<UserManager<User>>());
        var (me, them) = ((await mine.FindByNameAsync(email))!, (await theirs.FindByNameAsync(email))!);
        // Both have read the codes before either takes one: the worst order there is.
        Assert.Equal(10, await mine.CountRecoveryCodesAsync(me));
        Assert.Equal(10, await theirs.CountRecoveryCodesAsync(them));

        var taken = await mine.RedeemTwoFactorRecoveryCodeAsync(me, recovery[0]);
        var again = await theirs.RedeemTwoFactorRecoveryCodeAsync(them, recovery[0]);

        Assert.True(taken.Succeeded);
        Assert.False(again.Succeeded);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Of_many_browsers_that_send_a_code_at_once_one_is_signed_in(bool ofTheApp)
    {
        var (email, key, recovery) = await TurnOnAsync();
        var browsers = Enumerable.Range(0, 6).Select(_ => site.Browser()).ToList();
        foreach (var browser in browsers) await browser.SignInAsync(email);
        site.Time.Advance(TimeSpan.FromSeconds(30));
        var code = ofTheApp ? TimeCode.Of(key, site.Time) : recovery[0];

        await Task.WhenAll(browsers.Select(browser => Task.Run(() => browser.SubmitAsync("/sign-in/second-factor", ("code", code)), Token)));

        Assert.Single(browsers, browser => browser.IsSignedIn());
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(0, true)]
    [InlineData(-1, true)]
    [InlineData(-2, false)]
    public async Task A_code_counts_while_the_app_shows_it_and_for_half_a_minute_more(int halfMinutesAhead, bool counts)
    {
        var (email, key, _) = await TurnOnAsync();
        site.Time.Advance(TimeSpan.FromMinutes(2));
        var browser = site.Browser();
        await browser.SignInAsync(email);

        await browser.SubmitAsync("/sign-in/second-factor", ("code", TimeCode.Of(key, site.Time, halfMinutesAhead)));

        Assert.Equal(counts, browser.IsSignedIn());
    }

    [Fact]
    public async Task A_code_is_read_also_with_spaces_and_in_the_wide_digits_of_a_Korean_keyboard()
    {
        var (email, key, recovery) = await TurnOnAsync();
        site.Time.Advance(TimeSpan.FromSeconds(30));
        var code = TimeCode.Of(key, site.Time);

        foreach (var typed in (string[])[string.Concat(code.Select(digit => (char)(digit - '0' + '０'))).Insert(3, "\u00A0"), $"\u200B {recovery[0]}\t"])
        {
            var browser = site.Browser();
            await browser.SignInAsync(email);
            await browser.SubmitAsync("/sign-in/second-factor", ("code", typed));
            Assert.True(browser.IsSignedIn());
        }
    }

    [Fact]
    public async Task Without_the_keys_that_protect_the_app_s_key_a_code_is_still_asked_for_and_a_recovery_code_signs_in()
    {
        var (email, _, recovery) = await TurnOnAsync();
        await site.DatabaseAsync(database => database.UserTokens.Where(token => token.Name == "AuthenticatorKey")
            .ExecuteUpdateAsync(set => set.SetProperty(token => token.Value, "CfDJ8unreadable"), Token));
        var browser = site.Browser();

        await browser.SignInAsync(email);
        Assert.StartsWith("/sign-in/second-factor", browser.Address, StringComparison.Ordinal);
        await browser.SubmitAsync("/sign-in/second-factor", ("code", recovery[0]));

        Assert.True(browser.IsSignedIn());
    }

    [Fact]
    public async Task The_key_of_the_app_is_not_readable_in_the_database()
    {
        var (_, key, _) = await TurnOnAsync();

        var stored = await site.DatabaseAsync(database => database.UserTokens.Where(token => token.Name == "AuthenticatorKey")
            .Select(token => token.Value).ToListAsync(Token));

        Assert.NotEmpty(stored);
        Assert.DoesNotContain(stored, value => value!.Contains(key, StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Turning_it_off_needs_the_password()
    {
        var browser = site.Browser();
        await TurnOnAsync(browser);

        await browser.SubmitAsync("/account/two-factor/off", ("password", "모르는 비밀번호"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        await browser.SubmitAsync("/account/two-factor/off", ("password", AccountSteps.Password));

        Assert.NotNull(browser.Page.QuerySelector("#authenticator-key"));
    }

    private async Task<TestBrowser> SignInWithAsync(string email, string code)
    {
        var browser = site.Browser();
        await browser.SignInAsync(email);
        await browser.SubmitAsync("/sign-in/second-factor", ("code", code));
        return browser;
    }

    private async Task<(string Email, string Key, List<string> Recovery)> TurnOnAsync(TestBrowser? browser = null)
    {
        browser ??= site.Browser();
        var email = await browser.SignUpAsync();
        await browser.OpenAsync("/account/two-factor");
        Assert.NotNull(browser.Page.QuerySelector("svg[role=img] path"));
        var key = browser.Page.QuerySelector("#authenticator-key")!.TextContent.Replace(" ", "", StringComparison.Ordinal);
        await browser.SubmitAsync("/account/two-factor", ("code", TimeCode.Of(key, site.Time)), ("password", AccountSteps.Password));
        var recovery = browser.Page.QuerySelectorAll("#recovery-codes code").Select(code => code.TextContent).ToList();
        Assert.Equal(10, recovery.Count);
        return (email, key, recovery);
    }
}
