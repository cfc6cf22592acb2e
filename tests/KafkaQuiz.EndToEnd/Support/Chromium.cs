using Microsoft.Playwright;

namespace KafkaQuiz.EndToEnd.Support;

/// <summary>
/// One headless Chromium for all browser tests, the machine's own (CHROMIUM, or chromium or google-chrome on the PATH). Where there is none, the
/// test is skipped with that reason. Register once: <c>[assembly: AssemblyFixture(typeof(Chromium))]</c>.
/// </summary>
public class Chromium : IAsyncDisposable
{
    protected const string HeadlessShell = "chromium-headless-shell";

    internal static readonly string[] Arguments =
    [
        "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
        "--disable-component-update", "--disable-sync",
        // Pages live for a moment, so V8's optimising compilers and parallel collection cost more CPU time than they save.
        "--js-flags=--max-opt=1 --single-threaded-gc",
        // Blocks third-party cookies, as Safari does by default.
        "--test-third-party-cookie-phaseout",
    ];

    /// <summary>
    /// A page is shown before its scripts have run, and until then behaves as it does without JavaScript. On a busy machine a test can act
    /// in that gap. Playwright waits to click or fill a control while an ancestor is marked as disabled.
    /// </summary>
    private const string WaitForScripts = """
        (() => {
          if (location.protocol === "about:") return;
          const observer = new MutationObserver(() => document.documentElement?.setAttribute("aria-disabled", "true"));
          observer.observe(document, { childList: true });
          document.addEventListener("DOMContentLoaded", () => {
            observer.disconnect();
            document.documentElement.removeAttribute("aria-disabled");
          });
        })();
        """;

    private readonly SemaphoreSlim _gate = new(1, 1);
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>In the order of preference. The headless shell has the same engine, and needs less than half the CPU time.</summary>
    protected virtual IEnumerable<string> Programs => [HeadlessShell, "chromium", "google-chrome", "chromium-browser"];

    /// <summary>A fresh browser profile: no cookies, no storage; Korean unless told otherwise.</summary>
    public async Task<IBrowserContext> NewProfileAsync(
        string locale = "ko-KR", bool javaScript = true, int width = 1280, int height = 900, ColorScheme scheme = ColorScheme.Light,
        string timeZone = "Asia/Seoul")
    {
        var browser = await BrowserAsync();
        var profile = await browser.NewContextAsync(new BrowserNewContextOptions
        {
            Locale = locale,
            JavaScriptEnabled = javaScript,
            ViewportSize = new ViewportSize { Width = width, Height = height },
            ColorScheme = scheme,
            ReducedMotion = ReducedMotion.Reduce,
            TimezoneId = timeZone,
        });
        if (javaScript) await profile.AddInitScriptAsync(WaitForScripts);
        profile.SetDefaultTimeout(Patience.Milliseconds);
        // A busy machine may need as long for what a page shows as for what is clicked.
        Assertions.SetDefaultExpectTimeout(Patience.Milliseconds);
        return profile;
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null) await _browser.DisposeAsync();
        _playwright?.Dispose();
        _gate.Dispose();
        GC.SuppressFinalize(this);
    }

    internal string FindOrSkip()
    {
        var program = Find();
        Assert.SkipWhen(program is null, "Chromium is not installed (set CHROMIUM to its path, or put chromium on the PATH)");
        return program!;
    }

    private async Task<IBrowser> BrowserAsync()
    {
        await _gate.WaitAsync(TestContext.Current.CancellationToken);
        try
        {
            if (_browser is not null) return _browser;
            string program = FindOrSkip();
            _playwright ??= await Playwright.CreateAsync();
            return _browser = await _playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
            {
                ExecutablePath = program,
                Timeout = Patience.Milliseconds,
                Args = Arguments,
                Env = await SteadyNetwork.GetEnvironmentAsync(),
            });
        }
        finally
        {
            _gate.Release();
        }
    }

    private string? Find()
    {
        if (Environment.GetEnvironmentVariable("CHROMIUM") is { Length: > 0 } named) return named;
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        return (from name in Programs
                from folder in folders
                let candidate = Path.Combine(folder, name)
                where File.Exists(candidate)
                select candidate).FirstOrDefault();
    }
}
