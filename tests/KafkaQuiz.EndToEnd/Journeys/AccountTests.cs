using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>What only a real browser shows of accounts: passkeys, the browser's time zone, how much fits a phone.</summary>
[Trait("Category", "Long")]
public sealed class AccountTests(Chromium chromium, SharedServer shared)
{
    private const string Password = "맑은 물이 흐르는 골짜기 27";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_passkey_registered_at_the_printed_address_signs_in()
    {
        using var folder = new TemporaryFolder();
        await using var server = await StartAsync(folder);
        await using var profile = await chromium.NewProfileAsync();
        var page = await profile.NewPageAsync();
        // The page of an authenticator that says yes to everything.
        var device = await profile.NewCDPSessionAsync(page);
        await device.SendAsync("WebAuthn.enable");
        await device.SendAsync("WebAuthn.addVirtualAuthenticator", new Dictionary<string, object>
        {
            ["options"] = new Dictionary<string, object>
            {
                ["protocol"] = "ctap2",
                ["transport"] = "internal",
                ["hasResidentKey"] = true,
                ["hasUserVerification"] = true,
                ["isUserVerified"] = true,
            },
        });
        await SignUpAsync(page, server, "홍길동");

        var form = page.Locator("form[data-passkey=create]");
        await form.Locator("[name=name]").FillAsync("내 노트북");
        await form.Locator("[name=password]").FillAsync(Password);
        await form.Locator("button").ClickAsync();
        await Expect(page.Locator("[role=status]").First).ToContainTextAsync("패스키를 등록했습니다");
        await page.AssertNoViolationsAsync();
        await page.Locator("main form[action='/sign-out'] button").ClickAsync();
        await page.GotoAsync(Address(server) + "sign-in?returnUrl=/account");
        await page.Locator("form[data-passkey=sign-in] button").ClickAsync();

        await page.WaitForURLAsync("**/account");
        await Expect(page.Locator("main")).ToContainTextAsync("내 노트북");
    }

    [Fact]
    public async Task Times_are_those_of_the_browsers_zone_from_the_first_page_on()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync("en-GB", timeZone: "America/St_Johns");
        var page = await profile.NewPageAsync();
        // Nothing is stored between the first page and the account page but what the script stores.
        await page.RunAndWaitForResponseAsync(() => page.GotoAsync(Address(server)), answer => answer.Url.EndsWith("/time-zone", StringComparison.Ordinal));
        await Expect(page.Locator("footer")).ToContainTextAsync("America/St Johns (GMT-");
        await SignUpAsync(page, server, "Ada");

        var time = page.Locator("main time").First;
        var expected = TimeZoneInfo.ConvertTime(
            DateTimeOffset.Parse((await time.GetAttributeAsync("datetime"))!, System.Globalization.CultureInfo.InvariantCulture), TimeZoneInfo.FindSystemTimeZoneById("America/St_Johns"));

        await Expect(page.Locator("html")).ToHaveAttributeAsync("data-time-zone", "America/St_Johns");
        await Expect(time).ToHaveTextAsync(expected.ToString("d MMM yyyy, HH:mm", System.Globalization.CultureInfo.InvariantCulture));
        // Another clock than the server's idea of it: the page writes its times itself, in the same words.
        await profile.ClearCookiesAsync(new() { Name = "kq.time-zone" });
        await page.ReloadAsync();
        await Expect(time).ToHaveTextAsync(expected.ToString("d MMM yyyy, HH:mm", System.Globalization.CultureInfo.InvariantCulture));
    }

    [Fact]
    public async Task What_was_typed_while_another_tab_signed_out_is_there_again_after_signing_in()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync();
        var page = await profile.NewPageAsync();
        var email = await SignUpAsync(page, server, "홍길동");
        await page.GotoAsync(Address(server) + "account/tokens");
        await page.FillAsync("#name", "채점 스크립트");
        await page.Locator("[name=scopes][value=write]").CheckAsync();
        var other = await profile.NewPageAsync();
        await other.GotoAsync(Address(server) + "account");
        await other.Locator("main form[action='/sign-out'] button").ClickAsync();
        await Expect(other.Locator(".who")).ToHaveCountAsync(0);

        await page.Locator("form[action='/account/tokens'] button").ClickAsync();
        await page.FillAsync("#email", email);
        await page.FillAsync("#password", Password);
        await page.Locator("form[action='/sign-in'] button").ClickAsync();
        await page.WaitForURLAsync("**/account/tokens");

        await Expect(page.Locator("#name")).ToHaveValueAsync("채점 스크립트");
        await Expect(page.Locator("[name=scopes][value=write]")).ToBeCheckedAsync();
    }

    [Theory]
    [InlineData("ko-KR", "남궁민수영희남궁민수영희")]
    [InlineData("en-GB", "Maximiliane Featherstonehaugh of Wolfeschlegelsteinhausen")]
    public async Task The_header_is_one_line_at_every_width(string locale, string name)
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync(locale);
        var page = await profile.NewPageAsync();
        await page.GotoAsync(Address(server));
        await AssertFitsAsync();
        await SignUpAsync(page, server, name);
        await AssertFitsAsync();

        async Task AssertFitsAsync()
        {
            foreach (var width in (int[])[320, 360, 390, 768, 1024, 1366])
            {
                await page.SetViewportSizeAsync(width, 800);
                var size = await page.EvaluateAsync<double[]>(
                    "() => [document.documentElement.scrollWidth, document.querySelector('.site-header').getBoundingClientRect().height]");
                Assert.True(size[0] <= width && size[1] < 64, $"{locale} at {width}: the page is {size[0]} wide, the header {size[1]} high");
            }

            await page.AssertNoViolationsAsync();
        }
    }

    private static Task<ServerProcess> StartAsync(TemporaryFolder folder)
    {
        var port = ServerProcess.FreePort();
        return ServerProcess.StartAsync(folder.Path, Cancel, port, new Dictionary<string, string> { ["KAFKAQUIZ_LISTEN"] = $"http://localhost:{port}" });
    }

    /// <summary>As the server prints it.</summary>
    private static string Address(ServerProcess server) => $"http://localhost:{server.Address.Port}/";

    /// <returns>The address of the new account.</returns>
    private static async Task<string> SignUpAsync(IPage page, ServerProcess server, string name)
    {
        var email = $"{Guid.NewGuid()}@example.com";
        await page.GotoAsync(Address(server) + "sign-up?returnUrl=/account");
        await page.FillAsync("#email", email);
        await page.FillAsync("#name", name);
        await page.FillAsync("#password", Password);
        await page.Locator("[name=consent]").CheckAsync();
        await page.Locator("main form button").ClickAsync();
        await page.WaitForURLAsync("**/account");
        return email;
    }
}
