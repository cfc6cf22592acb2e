using System.Net;
using System.Security.Claims;
using System.Security.Cryptography;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.SingleSignOn;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Completion;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.Tokens;

namespace KafkaQuiz.Web.Tests.Features.Accounts;

/// <summary>A site with a provider, one allowed domain and mapped roles.</summary>
public sealed class SingleSignOnSite : IDisposable
{
    public SingleSignOnSite() => Site = Provider.Configure(new TestSite())
        .With("KAFKAQUIZ_OIDC_DOMAINS", "example.com")
        .With("KAFKAQUIZ_OIDC_ROLES", "faculty=instructor, hrd=education-manager")
        .With("KAFKAQUIZ_OIDC_NUMBER_CLAIM", "student_id")
        .With("KAFKAQUIZ_OIDC_DEPARTMENT_CLAIM", "department");

    public TestSite Site { get; }

    internal FakeOidcProvider Provider { get; } = new();

    public void Dispose()
    {
        Site.Dispose();
        Provider.Dispose();
    }
}

[Trait("Category", "BothDatabases")]
public sealed class SingleSignOnTests(SingleSignOnSite fixture) : IClassFixture<SingleSignOnSite>
{
    private const string Create = "/sign-in/sso/create";
    private const string Link = "/sign-in/sso/link";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestSite Site => fixture.Site;

    [Fact]
    public async Task The_first_sign_in_asks_for_consent_once_and_the_account_follows_the_subject_not_the_address()
    {
        var person = NewPerson();
        string firstAddress = (string)person["email"];
        var browser = await ComeBackAsync(person);
        await browser.SubmitAsync(Create, ("consent", ""));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        await browser.SubmitAsync(Create);
        Assert.True(browser.IsSignedIn());

        person["email"] = $"{Guid.NewGuid()}@example.com";
        var later = await ComeBackAsync(person);

        Assert.True(later.IsSignedIn());
        Assert.Contains(firstAddress, later.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_account_is_linked_only_with_its_password()
    {
        var person = NewPerson();
        await Site.Browser().SignUpAsync((string)person["email"]);

        var browser = await ComeBackAsync(person);
        Assert.Null(browser.Page.QuerySelector($"form[action='{Create}']"));
        await browser.SubmitAsync(Link, ("password", "not the password"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.False((await ComeBackAsync(person)).IsSignedIn());

        await browser.SubmitAsync(Link, ("password", AccountSteps.Password));
        Assert.True(browser.IsSignedIn());
        Assert.True((await ComeBackAsync(person)).IsSignedIn());
    }

    [Fact]
    public async Task The_next_holder_of_an_address_does_not_get_the_account_of_the_previous_one()
    {
        var first = NewPerson();
        await (await ComeBackAsync(first)).SubmitAsync(Create);
        var second = NewPerson();
        second["email"] = first["email"];

        var browser = await ComeBackAsync(second);
        Assert.Null(browser.Page.QuerySelector($"form[action='{Create}']"));
        browser.Page.QuerySelector($"form[action='{Link}']")!.SetAttribute("action", Create);
        browser.Page.QuerySelector($"form[action='{Create}']")!.InnerHtml +=
            $"<input name='name' value='x'><input name='consent' value='{Web.Features.Accounts.Consent.PrivacyNotice.Current}'>";
        await browser.SubmitAsync(Create);

        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.False((await ComeBackAsync(second)).IsSignedIn());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_invited_account_is_taken_over_only_by_a_verified_address(bool isVerified)
    {
        var person = NewPerson();
        if (!isVerified) person.Remove("email_verified");
        var administrator = await Site.WithRoleAsync(Site.Browser(), "administrator");
        using var invited = await administrator.CallAsync(HttpMethod.Post, "/api/v1/admin/users", new { email = person["email"], name = "홍길동" });
        invited.EnsureSuccessStatusCode();

        var browser = await ComeBackAsync(person);

        Assert.Equal(isVerified, browser.Page.QuerySelector($"form[action='{Create}']") is not null);
        if (!isVerified) return;
        await browser.SubmitAsync(Create);
        Assert.True(browser.IsSignedIn());
    }

    [Theory]
    [InlineData("somebody@example.org", true)]
    [InlineData("somebody@sub.example.com", true)]
    [InlineData("somebody@notexample.com", true)]
    [InlineData("somebody@example.com", false)]
    public async Task Another_domain_or_an_unverified_address_is_refused(string email, bool isVerified)
    {
        var person = NewPerson();
        person["email"] = email;
        person["email_verified"] = isVerified;

        var browser = await ComeBackAsync(person);

        Assert.Equal(HttpStatusCode.Forbidden, browser.Status);
        Assert.Contains("example.com", browser.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("signature")]
    [InlineData("audience")]
    [InlineData("issuer")]
    [InlineData("nonce")]
    [InlineData("time")]
    public async Task An_ID_token_with_a_wrong_part_signs_nobody_in(string wrong)
    {
        var person = NewPerson();
        await (await ComeBackAsync(person)).SubmitAsync(Create);
        using var otherKey = RSA.Create(2048);
        var browser = Site.Browser();

        await fixture.Provider.SignInAsync(browser, person, token =>
        {
            if (wrong == "signature") token.SigningCredentials = new(new RsaSecurityKey(otherKey) { KeyId = "first" }, SecurityAlgorithms.RsaSha256);
            if (wrong == "audience") token.Audience = "another-client";
            if (wrong == "issuer") token.Issuer = "https://other.test";
            if (wrong == "nonce") token.Claims["nonce"] = "another";
            if (wrong == "time") token.Expires = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        });

        Assert.Equal(HttpStatusCode.Unauthorized, browser.Status);
        Assert.NotNull(browser.Page.QuerySelector("a[href^='/sign-in/sso?']"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_instructor_gets_a_shared_bank_only_under_the_address_that_the_provider_sent(bool isOwnAddress)
    {
        var person = NewPerson();
        person["roles"] = new[] { "faculty" };
        string email = isOwnAddress ? (string)person["email"] : $"{Guid.NewGuid()}@example.com";
        await Site.Browser().SignUpAsync(email);
        var browser = await ComeBackAsync(person);
        await browser.SubmitAsync(Link, ("email", email), ("password", AccountSteps.Password));
        Assert.NotNull(browser.Page.QuerySelector(".site-nav a[href='/classes']"));
        var owner = Site.Browser();
        await ClassPeople.AccountAsync(Site, owner, Roles.Instructor);
        string bank = await owner.CreateBankAsync();

        var status = await owner.StatusAsync(HttpMethod.Put, $"/banks/{bank}/shares", new { email, access = "read" });

        Assert.Equal(isOwnAddress, status < HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Role_number_and_department_follow_the_provider_at_every_sign_in()
    {
        var person = NewPerson();
        person["roles"] = new[] { "staff", "hrd", "faculty" };
        person["student_id"] = 20260001;
        person["department"] = "컴퓨터공학과";
        var browser = await ComeBackAsync(person);
        await browser.SubmitAsync(Create);
        Assert.NotNull(browser.Page.QuerySelector(".site-nav a[href='/classes']"));

        person.Remove("roles");
        person["department"] = "수학과";
        var later = await ComeBackAsync(person);

        Assert.True(later.IsSignedIn());
        Assert.Null(later.Page.QuerySelector(".site-nav a[href='/classes']"));
        var id = await Site.IdAsync((string)person["email"]);
        var stored = await Site.DatabaseAsync(database =>
            database.UserClaims.Where(claim => claim.UserId == id).Select(claim => claim.ClaimValue).ToListAsync(Token));
        Assert.Equal(["20260001", "수학과"], stored.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task With_single_sign_on_only_and_closed_registration_no_password_works_and_no_stranger_gets_an_account()
    {
        using var provider = new FakeOidcProvider { IsDown = true };
        await using var site = provider.Configure(new TestSite()).With("KAFKAQUIZ_PASSWORD_SIGN_IN", "off").With("KAFKAQUIZ_REGISTRATION", "closed");
        var browser = site.Browser("en");

        await browser.OpenAsync("/sign-up");
        Assert.Null(browser.Page.QuerySelector("input[type=password]"));
        var credentials = new { email = "somebody@example.com", password = AccountSteps.Password };
        var account = new { credentials.email, name = "홍길동", credentials.password };
        foreach (var (call, body) in new (string, object)[] { ("/api/v1/sign-in", credentials), ("/api/v1/sign-up", account) })
        {
            using var answer = await browser.CallAsync(HttpMethod.Post, call, body);
            Assert.Contains("single sign-on only", await answer.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
        }

        await browser.OpenAsync("/sign-in/sso");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, browser.Status);
        Assert.Contains("cannot be reached", browser.Text, StringComparison.Ordinal);

        provider.IsDown = false;
        await provider.SignInAsync(browser, NewPerson());
        Assert.Contains("Registration is closed", browser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_account_without_a_password_gets_one_by_mail_and_signs_in_without_the_provider()
    {
        var person = NewPerson();
        string email = (string)person["email"];
        await (await ComeBackAsync(person)).SubmitAsync(Create);
        var browser = Site.Browser();

        await browser.OpenAsync("/password/forgot");
        await browser.SubmitAsync("/password/forgot", ("email", email));
        await browser.OpenAsync(await Site.MailedLinkAsync(email, "/password/reset"));
        await browser.SubmitAsync("/password/reset", ("password", AccountSteps.Password));
        await browser.SignInAsync(email);

        Assert.True(browser.IsSignedIn());
        Assert.True((await ComeBackAsync(person)).IsSignedIn());
    }

    [Fact]
    public async Task A_provider_that_fails_on_pushed_authorization_is_reported_as_unusable()
    {
        Func<HttpResponseMessage>[] failures =
        [
            () => new(HttpStatusCode.BadRequest) { Content = JsonContent.Create(new { error = "invalid_request" }) },
            () => new(HttpStatusCode.NotFound) { Content = new StringContent("Not found") },
            () => new(HttpStatusCode.OK) { Content = new StringContent("<html>", null, "application/json") },
            () => throw new TaskCanceledException("The request timed out."),
        ];
        var remaining = new Queue<Func<HttpResponseMessage>>(failures);
        using var provider = new FakeOidcProvider { AnswerPushedRequest = () => remaining.Dequeue()() };
        await using var site = provider.Configure(new TestSite());
        var browser = site.Browser();

        for (int attempt = 0; attempt < failures.Length; attempt++)
        {
            await browser.OpenAsync("/sign-in/sso");
            Assert.Equal(HttpStatusCode.ServiceUnavailable, browser.Status);
        }

        Assert.Empty(remaining);
    }

    [Fact]
    public async Task Without_pushed_authorization_the_browser_carries_the_request_whose_redirect_address_is_the_public_one()
    {
        using var provider = new FakeOidcProvider { AnswerPushedRequest = () => new(HttpStatusCode.NotFound) };
        await using var site = provider.Configure(new TestSite())
            .With("KAFKAQUIZ_OIDC_PUSHED_AUTHORIZATION", "off")
            .With("KAFKAQUIZ_PUBLIC_URL", "https://quiz.test");

        // As from a proxy that ends TLS: plain HTTP, to another host name.
        using var start = await site.Browser().Http.GetAsync(new Uri("/sign-in/sso", UriKind.Relative), Token);

        var request = QueryHelpers.ParseQuery(start.Headers.Location!.Query);
        Assert.Equal("https://quiz.test/sign-in/sso/callback", request["redirect_uri"]);
    }

    [Fact]
    public async Task A_provider_whose_issuer_is_not_the_authority_and_that_sends_no_email_verified_signs_in()
    {
        using var provider = new FakeOidcProvider { TenantPath = "/40000001" };
        await using var site = provider.Configure(new TestSite()).With("KAFKAQUIZ_OIDC_DOMAINS", "example.com");
        var person = NewPerson();
        person.Remove("email_verified");
        var browser = site.Browser();

        await provider.SignInAsync(browser, person);
        await browser.SubmitAsync(Create);

        Assert.True(browser.IsSignedIn());
        var login = await site.DatabaseAsync(database => database.UserLogins.SingleAsync(Token));
        Assert.Equal((FakeOidcProvider.Issuer, person["sub"]), (login.LoginProvider, login.ProviderKey));
    }

    [Theory]
    [InlineData("KAFKAQUIZ_OIDC_PUSHED_AUTHORIZATION", "no")]
    [InlineData("KAFKAQUIZ_OIDC_AUTHORITY", "http://provider.test")]
    [InlineData("KAFKAQUIZ_OIDC_AUTHORITY", "")]
    [InlineData("KAFKAQUIZ_OIDC_CLIENT_SECRET", "")]
    [InlineData("KAFKAQUIZ_PUBLIC_URL", "")]
    [InlineData("KAFKAQUIZ_OIDC_ROLES", "faculty=professor")]
    [InlineData("KAFKAQUIZ_PASSWORD_SIGN_IN", "no")]
    public void An_unusable_setting_is_named_at_the_start(string variable, string value)
    {
        var values = new Dictionary<string, string?>
        {
            ["KAFKAQUIZ_PUBLIC_URL"] = "https://quiz.test",
            ["KAFKAQUIZ_OIDC_AUTHORITY"] = FakeOidcProvider.Issuer,
            ["KAFKAQUIZ_OIDC_CLIENT_ID"] = "kafkaquiz",
            ["KAFKAQUIZ_OIDC_CLIENT_SECRET"] = "secret",
            [variable] = value,
        };

        var (_, errors) = SettingsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(values).Build());

        Assert.StartsWith(variable, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("staff@example.com", "example.com", true)]
    [InlineData("former.staff@example.com", null, false)]
    [InlineData("somebody@gmail.com", null, true)]
    public void Google_vouches_only_for_addresses_that_it_hosts(string email, string? hostedDomain, bool isVerified)
    {
        List<Claim> claims = [new("sub", "1", null, "https://accounts.google.com"), new("email", email), new("email_verified", "true")];
        if (hostedDomain is not null) claims.Add(new("hd", hostedDomain));
        var oidc = Site.Services.GetRequiredService<OidcSettings>();

        var identity = ExternalIdentity.From(new ClaimsPrincipal(new ClaimsIdentity(claims)), oidc);

        Assert.Equal(isVerified, identity.IsEmailVerified);
        Assert.Equal(hostedDomain is not null, identity.IsAllowedBy(oidc));
    }

    private static Dictionary<string, object> NewPerson() => new()
    {
        ["sub"] = Guid.NewGuid().ToString(),
        ["email"] = $"{Guid.NewGuid()}@example.com",
        ["email_verified"] = true,
        ["name"] = "홍길동",
    };

    private async Task<TestBrowser> ComeBackAsync(Dictionary<string, object> person)
    {
        var browser = Site.Browser();
        await fixture.Provider.SignInAsync(browser, person);
        return browser;
    }
}
