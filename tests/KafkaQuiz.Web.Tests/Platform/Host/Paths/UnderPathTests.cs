using System.IO.Compression;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Badges;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Host.Files;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Completion;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Tests.Platform.Host.Paths;

/// <summary>A site at <c>https://localhost/cs/quiz</c> with single sign-on, behind a proxy that passes the path on.</summary>
public sealed class SiteUnderPath : IDisposable
{
    public SiteUnderPath() => Site = Provider.Configure(new TestSite()).With("KAFKAQUIZ_PUBLIC_URL", "https://localhost/cs/quiz/");

    public TestSite Site { get; }

    internal FakeOidcProvider Provider { get; } = new();

    public void Dispose()
    {
        Site.Dispose();
        Provider.Dispose();
    }
}

public sealed class UnderPathTests(SiteUnderPath fixture) : IClassFixture<SiteUnderPath>
{
    private const string Prefix = "/cs/quiz";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestSite Site => fixture.Site;

    [Fact]
    public async Task Signing_in_returns_to_the_page_that_was_asked_for()
    {
        string email = await Site.SecureBrowser().SignUpAsync();
        var browser = Site.SecureBrowser();

        await browser.OpenAsync("/account/tokens?a=1");
        await browser.SubmitAsync("/sign-in", ("email", email), ("password", AccountSteps.Password));

        Assert.Equal(("/account/tokens?a=1", HttpStatusCode.OK), (browser.Address, browser.Status));
    }

    [Fact]
    public async Task A_form_that_is_sent_without_a_session_returns_to_its_page()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Relative("/account/name")) { Content = new FormUrlEncodedContent([]) };
        request.Headers.Referrer = new Uri("https://localhost/cs/quiz/account");

        using var response = await Site.SecureBrowser().Http.SendAsync(request, Token);

        Assert.Equal("/cs/quiz/sign-in?returnUrl=%2Faccount", response.Headers.Location!.OriginalString);
    }

    [Fact]
    public async Task Over_HTTPS_cookies_stay_host_only_and_have_the_path_in_their_name()
    {
        using var response = await Site.SecureBrowser().Http.GetAsync(Relative("/sign-in"), Token);

        string cookie = Assert.Single(response.Headers.GetValues("Set-Cookie"));
        Assert.StartsWith("__Host-cs.quiz.kq.antiforgery=", cookie, StringComparison.Ordinal);
        Assert.Contains("; path=/; secure", cookie, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Single_sign_on_comes_back_under_the_path()
    {
        var browser = Site.SecureBrowser();
        using var start = await browser.Http.GetAsync(Relative("/sign-in/sso"), Token);
        string callback = Uri.EscapeDataString("https://localhost/cs/quiz/sign-in/sso/callback");
        Assert.Contains($"redirect_uri={callback}&", start.Headers.Location!.Query, StringComparison.Ordinal);

        await fixture.Provider.SignInAsync(browser, new() { ["sub"] = "1", ["email"] = "sso@example.com", ["name"] = "홍길동" });
        await browser.SubmitAsync("/sign-in/sso/create");

        Assert.True(browser.IsSignedIn());
    }

    [Fact]
    public async Task A_passkey_belongs_to_the_origin_without_the_path()
    {
        using var authenticator = new SoftwareAuthenticator("https://localhost", "localhost");
        var (owner, browser) = (Site.SecureBrowser(), Site.SecureBrowser());
        await owner.SignUpAsync();

        await PasskeyTests.RegisterAsync(owner, authenticator, AccountSteps.Password);
        await PasskeyTests.SignInAsync(browser, authenticator);

        Assert.True(browser.IsSignedIn());
    }

    [Fact]
    public async Task A_password_mail_links_under_the_path()
    {
        string email = await Site.SecureBrowser().SignUpAsync();
        var browser = Site.SecureBrowser();
        await browser.OpenAsync("/password/forgot");
        await browser.SubmitAsync("/password/forgot", ("email", email));

        string link = await Site.MailedLinkAsync(email, "/password/reset");

        Assert.StartsWith(Prefix + "/password/reset?", link, StringComparison.Ordinal);
        await browser.OpenAsync(link);
        Assert.NotNull(browser.Page.QuerySelector("input[type=password]"));
    }

    [Fact]
    public async Task A_badge_verifies_with_the_documents_that_it_names()
    {
        var browser = Site.SecureBrowser();
        string number = await Site.CertifyAsync(browser);
        string address = $"https://localhost{Prefix}/certificates/{number}/badge";
        Assert.NotNull(browser.Page.QuerySelector($"a[href='{address}']"));

        using var stranger = Site.CreateClient();
        string badge = await stranger.GetStringAsync(new Uri(address), Token);
        var credential = JsonNode.Parse(badge)!;
        var issuer = await stranger.GetFromJsonAsync<JsonObject>(Relative(Prefix + "/did.json"), Token);
        string listAddress = (string)credential["credentialStatus"]!["statusListCredential"]!;
        var list = await stranger.GetFromJsonAsync<JsonObject>(new Uri(listAddress), Token);

        Assert.Equal("did:web:localhost:cs:quiz", (string?)credential["issuer"]!["id"]);
        Assert.Equal($"https://localhost{Prefix}/certificates/status/0", listAddress);
        Assert.Equal(BadgeState.Valid, BadgeReader.Check(badge, issuer!, list!, Site.Time.GetUtcNow()));
        var ofHost = await stranger.GetFromJsonAsync<JsonObject>(Relative("/.well-known/did.json"), Token);
        Assert.Equal("did:web:localhost", (string?)ofHost!["id"]);
    }

    [Fact]
    public async Task The_API_names_its_addresses_with_the_path()
    {
        var browser = Site.SecureBrowser();
        var account = new { email = "api@example.com", name = "홍길동", password = AccountSteps.Password };
        var json = Site.Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;

        using var created = await browser.CallAsync(HttpMethod.Post, "/api/v1/sign-up", account);
        var document = await browser.Http.GetFromJsonAsync<JsonObject>(Relative("/openapi/v1.json"), Token);
        var question = JsonSerializer.SerializeToNode(new QuestionJson("q", "true-false", "basic", 1, "/ask", "/figures/1", null), json)!;

        Assert.Equal(Prefix + "/api/v1/me", created.Headers.Location!.OriginalString);
        Assert.Equal(Prefix, (string?)document!["servers"]![0]!["url"]);
        Assert.Equal((Prefix + "/figures/1", "/ask"), ((string?)question["figure"], (string?)question["ask"]));
    }

    [Theory]
    [InlineData("/health/ready")]
    [InlineData("/cs/quiz/health/ready")]
    [InlineData("/cs/quiz")]
    public async Task Health_checks_and_the_home_page_answer_with_and_without_the_path(string address)
    {
        using var http = Site.CreateClient();

        using var response = await http.GetAsync(Relative(address), Token);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("/glossary", HttpStatusCode.OK)]
    [InlineData("/no-such-page", HttpStatusCode.NotFound)]
    public async Task Pages_and_error_pages_are_translated_before_they_are_compressed(string address, HttpStatusCode status)
    {
        using var http = Site.SecureBrowser().Http;
        http.DefaultRequestHeaders.AcceptEncoding.ParseAdd("gzip");

        using var response = await http.GetAsync(Relative(address), Token);
        using var text = new StreamReader(new GZipStream(await response.Content.ReadAsStreamAsync(Token), CompressionMode.Decompress));

        Assert.Equal(status, response.StatusCode);
        Assert.Contains($"href=\"{Prefix}/privacy\"", await text.ReadToEndAsync(Token), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/quiz", false)]
    [InlineData("/labs/kafka", true)]
    [InlineData("/schemas", true)]
    public void A_path_that_begins_like_a_route_is_ambiguous(string path, bool expected)
    {
        var endpoints = Site.Services.GetRequiredService<EndpointDataSource>().Endpoints;

        Assert.Equal(expected, SitePathSetup.IsAmbiguous(new SitePath(path), endpoints, Site.Services.GetRequiredService<SiteFiles>()));
    }

    [Fact]
    public async Task A_labs_page_stream_and_file_list_have_the_path_once()
    {
        var lab = await PracticeSession.StartAsync(Site, "six-partitions", Site.SecureBrowser());

        await AssertLabHasPathAsync(lab, Prefix);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task What_another_node_serves_has_the_path_once()
    {
        await using var nodes = await TwoNodes.StartAsync(publicUrl: "http://localhost/quiz");
        var (here, there) = await nodes.SignInAsync();
        await PracticeSession.StartAsync(nodes.First, "six-partitions", here);
        await there.OpenAsync("/labs/six-partitions");
        var lab = PracticeSession.Of(nodes.Second, "six-partitions", there);

        await lab.RunAsync("echo forwarded");

        await AssertLabHasPathAsync(lab, "/quiz");
        Assert.Contains(nodes.PassedOn, request => request.Path == $"{lab.Path}/files");
        Assert.Equal((true, false), nodes.IsAwake(lab.Session));
    }

    private static async Task AssertLabHasPathAsync(PracticeSession lab, string prefix)
    {
        var http = lab.Browser.Http;
        string stream = lab.Browser.Page.QuerySelector("[data-live]")!.GetAttribute("data-live")!;
        Assert.StartsWith($"{prefix}/labs/sessions/", stream, StringComparison.Ordinal);
        string files = await http.GetStringAsync(Relative($"{lab.Path}/files"), Token);
        Assert.Contains($"action=\"{prefix}{lab.Path}/files\"", files, StringComparison.Ordinal);

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Token);
        limit.CancelAfter(Patience.Limit);
        using var response = await http.GetAsync(Relative(stream), HttpCompletionOption.ResponseHeadersRead, limit.Token);
        using var events = new StreamReader(await response.Content.ReadAsStreamAsync(limit.Token));
        string line;
        do line = await events.ReadLineAsync(limit.Token) ?? throw new EndOfStreamException("The live stream ended.");
        while (!line.Contains("/brokers\"", StringComparison.Ordinal));
        Assert.Contains($"action=\"{prefix}{lab.Path}/brokers\"", line, StringComparison.Ordinal);
    }

    private static Uri Relative(string address) => new(address, UriKind.Relative);
}
