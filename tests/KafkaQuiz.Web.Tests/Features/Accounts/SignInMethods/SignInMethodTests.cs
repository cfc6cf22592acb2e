using System.Globalization;
using System.Net;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Tests.Features.Completion;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Accounts.SignInMethods;

[Trait("Category", "Slow")]
public sealed class SignInMethodTests(SignInSite fixture) : IClassFixture<SignInSite>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestSite Site => fixture.Site;

    [Theory]
    [InlineData(true, 10)]
    [InlineData(false, 3)]
    [Trait("Category", "Long")]
    public async Task In_random_histories_nobody_acts_as_the_other_and_the_owner_recovers_the_address(bool shareAddress, int histories)
    {
        int seed = int.Parse(Environment.GetEnvironmentVariable("KAFKAQUIZ_FUZZ_SEED") ?? "1", CultureInfo.InvariantCulture);
        for (int history = 0; history < histories; history++)
        {
            using var owner = new Person(fixture);
            using var other = new Person(fixture, shareAddress ? owner.Address : null);
            if (history % 2 == 0) owner.Claims["email_verified"] = true;

            await new TwoPeople(owner, other, Site.SecureBrowser(), (seed * 1000) + history).RunAsync(visits: 10);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reset_removes_every_method_that_was_added_before_the_address_was_proved(bool ownerOpenedConfirmation)
    {
        using var owner = new Person(fixture);
        using var squatter = new Person(fixture, owner.Address);
        squatter.Claims["student_id"] = "20260001";
        var account = await AddEveryMethodAsync(squatter);
        if (ownerOpenedConfirmation) await squatter.ConfirmAddressAsync(owner.Browser);

        await owner.ResetPasswordAsync();
        await owner.UseLmsAsync();

        Assert.Equal(account, await owner.AccountAsync());
        Assert.Null(await squatter.AccountAsync());
        Assert.All(await TryEveryMethodAsync(squatter), reached => Assert.Null(reached));
        Assert.NotEqual(squatter.AuthenticatorKey, (await owner.GetAsync("me/two-factor")).GetProperty("key").GetString());
        Assert.Equal(0, await CountClaimsAsync(account));
        var gradeRecipients = await Site.DatabaseAsync(database => (
            from link in database.Set<LtiMember>()
            join member in database.Set<ClassMember>() on link.MemberId equals member.Id
            where member.UserId == account
            select link.Subject).ToListAsync(Token));
        Assert.Equal([owner.LmsUser.Subject], gradeRecipients);
    }

    [Fact]
    public async Task Once_the_address_is_proved_a_reset_keeps_the_other_methods_and_the_second_factor()
    {
        using var owner = new Person(fixture);
        var account = await AddEveryMethodAsync(owner);
        await owner.ConfirmAddressAsync(owner.Browser);

        await owner.ResetPasswordAsync();

        await owner.ArriveFromLmsAsync();
        Assert.StartsWith("/sign-in/second-factor", owner.Browser.Address, StringComparison.Ordinal);
        Assert.All(await TryEveryMethodAsync(owner), reached => Assert.Equal(account, reached));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_password_alone_changes_nothing_in_an_account_with_a_second_factor(bool isSingleSignOn)
    {
        using var person = new Person(fixture);
        person.Claims["roles"] = "faculty";
        person.Claims["student_id"] = "20260002";
        await person.SignUpAsync();
        await person.ToggleAuthenticatorAsync();
        var (account, key) = (await person.AccountAsync(), person.AuthenticatorKey);
        Task<(int Logins, int Roles, int Claims)> CountAsync() => Site.DatabaseAsync(async database => (
            await database.UserLogins.CountAsync(row => row.UserId == account, Token),
            await database.UserRoles.CountAsync(row => row.UserId == account, Token),
            await CountClaimsAsync(account)));

        person.AuthenticatorKey = null;
        await (isSingleSignOn ? person.UseProviderAsync() : person.UseLmsAsync());
        await person.Browser.SubmitAsync("/sign-in/second-factor", ("code", "wrong"));
        Assert.Equal((0, 0, 0), await CountAsync());

        // An ordinary sign-in in the same browser does not finish the abandoned link.
        person.AuthenticatorKey = key;
        await person.UsePasswordAsync();
        Assert.Equal((0, 0, 0), await CountAsync());

        await (isSingleSignOn ? person.UseProviderAsync() : person.UseLmsAsync());
        Assert.Equal(isSingleSignOn ? (1, 1, 1) : (1, 0, 0), await CountAsync());
        Assert.Equal(isSingleSignOn ? "instructor" : "learner", (await person.GetAsync("me")).GetProperty("role").GetString());
    }

    [Fact]
    public async Task A_refused_sign_on_by_somebody_else_still_ends_the_earlier_session()
    {
        using var first = new Person(fixture);
        using var next = new Person(fixture, "somebody@example.org") { Browser = first.Browser };
        await first.UseProviderAsync();
        Assert.NotNull(await first.AccountAsync());

        await next.ArriveFromProviderAsync();

        Assert.Equal(HttpStatusCode.Forbidden, next.Browser.Status);
        Assert.Null(await next.AccountAsync());
    }

    [Fact]
    public async Task The_account_page_lists_the_methods_and_removes_all_but_the_last()
    {
        using var person = new Person(fixture);
        await AddEveryMethodAsync(person);
        var browser = person.Browser;
        await browser.OpenAsync("/account");
        var titles = browser.Page.QuerySelectorAll("#sign-in-methods strong").Select(title => title.TextContent);
        Assert.Equal(["비밀번호", "통합 로그인", "LMS", "액세스 토큰"], titles);
        string removeProvider = browser.Page.QuerySelectorAll("#sign-in-methods form")[1].GetAttribute("action")!;

        await browser.SubmitAsync(removeProvider, ("password", "not the password"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        await browser.SubmitAsync(removeProvider, ("password", person.Password));
        Assert.True(browser.IsSignedIn());
        Assert.True(await person.RemoveMethodAsync());
        Assert.False(await person.RemoveMethodAsync());

        await person.UseProviderAsync();
        Assert.Null(await person.AccountAsync());
    }

    [Fact]
    public async Task An_administrator_resets_the_factors_of_an_LMS_account_and_every_step_is_logged()
    {
        using var person = new Person(fixture);
        await person.UseLmsAsync();
        await person.AddPasskeyAsync();
        await person.ToggleAuthenticatorAsync();
        var account = await person.AccountAsync();
        var administrator = await Site.WithRoleAsync(Site.SecureBrowser(), "administrator");
        var administratorId = await Person.AccountOfAsync(administrator);

        await administrator.OpenAsync($"/admin/users?search={person.Address}");
        await administrator.SubmitAsync($"/admin/users/{account}/factors/reset");

        Assert.Null(await person.AccountAsync());
        await person.UsePasskeyAsync();
        Assert.Null(await person.AccountAsync());
        await person.ArriveFromLmsAsync();
        Assert.Equal(account, await person.AccountAsync());
        Assert.Contains($"Account {account} signed up through lti:{fixture.Lms.RegistrationId}", fixture.Log);
        Assert.Contains($"{account} signed in from the LMS lti:{fixture.Lms.RegistrationId}", fixture.Log);
        Assert.Contains($"{administratorId} reset the second factor and the passkeys of {account}", fixture.Log);
        using var own = await administrator.CallAsync(HttpMethod.Post, $"/api/v1/admin/users/{administratorId}/factors/reset");
        Assert.Equal(HttpStatusCode.NotFound, own.StatusCode);
    }

    [Fact]
    public async Task A_lecture_hall_behind_one_address_gets_in_and_a_limited_request_is_told_when_to_retry()
    {
        using var provider = new FakeOidcProvider();
        await using var site = provider.Configure(new TestSite()).With("KAFKAQUIZ_RATE_LIMIT", "10000");
        var browser = site.Browser();
        for (int seat = 0; seat < 101; seat++)
        {
            browser = site.Browser();
            await provider.SignInAsync(browser, new() { ["sub"] = $"{seat}", ["email"] = $"seat{seat}@example.com", ["name"] = "홍길동" });
            await browser.SubmitAsync("/sign-in/sso/create");
            Assert.True(browser.IsSignedIn());
        }

        for (int mail = 0; mail < 5; mail++) (await browser.CallAsync(HttpMethod.Post, "/api/v1/me/email")).Dispose();
        using var limited = await browser.CallAsync(HttpMethod.Post, "/api/v1/me/email");
        Assert.Equal(HttpStatusCode.TooManyRequests, limited.StatusCode);
        Assert.Equal(TimeSpan.FromHours(1), limited.Headers.RetryAfter?.Delta);
    }

    private static async Task<Guid> AddEveryMethodAsync(Person person)
    {
        await person.SignUpAsync();
        await person.UseProviderAsync();
        await person.UseLmsAsync();
        await person.AddPasskeyAsync();
        await person.AddTokenAsync();
        await person.ToggleAuthenticatorAsync();
        return Assert.NotNull(await person.AccountAsync());
    }

    private async Task<List<Guid?>> TryEveryMethodAsync(Person person)
    {
        List<Guid?> reached = [await person.AccountOfTokenAsync()];
        Func<Task>[] methods = [person.UsePasswordAsync, person.UsePasskeyAsync, person.ArriveFromProviderAsync, person.ArriveFromLmsAsync];
        foreach (var method in methods)
        {
            person.Browser = Site.SecureBrowser();
            await method();
            await person.GiveSecondFactorAsync();
            reached.Add(await person.AccountAsync());
        }

        return reached;
    }

    private Task<int> CountClaimsAsync(Guid? account) =>
        Site.DatabaseAsync(database => database.UserClaims.CountAsync(claim => claim.UserId == account, Token));
}
