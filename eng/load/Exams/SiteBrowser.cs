using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Load.Exams;

/// <summary>A page as it was shown.</summary>
/// <param name="Address">Where it came from, after redirections.</param>
/// <param name="Html">What it holds.</param>
internal sealed record Page(string Address, string Html);

/// <summary>
/// Somebody's browser with its cookies: pages with their forms, and the API with the header that scripts send. What does not come or is refused throws an
/// <see cref="HttpRequestException"/> with the status, if there was an answer; who is sent to sign in gets <see cref="HttpStatusCode.Unauthorized"/>.
/// </summary>
/// <param name="server">Where.</param>
/// <param name="email">Of the account.</param>
/// <param name="compression">In which form answers may come smaller than they are.</param>
internal sealed partial class SiteBrowser(Uri server, string email, DecompressionMethods compression = DecompressionMethods.None) : IDisposable
{
    private const string Password = "partition leader of orders 7";

    // People look at an empty page for as long before they give up.
    private readonly HttpClient http = new(new SocketsHttpHandler { CookieContainer = new CookieContainer(), AllowAutoRedirect = false, AutomaticDecompression = compression })
    {
        BaseAddress = server,
        Timeout = TimeSpan.FromMinutes(5),
    };

    /// <summary>How often somebody who was signed in had to sign in again.</summary>
    public int SignIns { get; private set; }

    public async Task SignUpAsync(string name, CancellationToken cancellationToken)
    {
        await TakeTokenAsync(cancellationToken);
        await AskAsync(HttpMethod.Post, "sign-up", new { email, name, password = Password }, cancellationToken);
        await TakeTokenAsync(cancellationToken);
    }

    public async Task SignInAgainAsync(CancellationToken cancellationToken)
    {
        SignIns++;
        await TakeTokenAsync(cancellationToken);
        await AskAsync(HttpMethod.Post, "sign-in", new { email, password = Password }, cancellationToken);
        await TakeTokenAsync(cancellationToken);
    }

    /// <summary>Opens the sign-in form, sends it, and follows it to the home page.</summary>
    public async Task<Page> SignInAsync(Latencies pages, CancellationToken cancellationToken)
    {
        const string SignIn = "/sign-in";
        var page = await OpenAsync(SignIn, pages, cancellationToken);
        // If an earlier try failed only at the home page, the learner is signed in and was sent there.
        if (page.Address == SignIn)
            page = await PostAsync(page, SignIn, [new("email", email), new("password", Password)], pages, cancellationToken);
        await TakeTokenAsync(cancellationToken);
        return page;
    }

    public async Task SignOutAsync(CancellationToken cancellationToken)
    {
        await CallAsync(HttpMethod.Post, "sign-out", new { }, cancellationToken);
        // The header's token belongs to the session that has ended, and would take precedence over the form's.
        http.DefaultRequestHeaders.Clear();
    }

    /// <summary>Signs up as an instructor and makes a class.</summary>
    /// <param name="administratorCode">Makes the account an administrator, who may teach.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>The class, as the API tells of it.</returns>
    public async Task<JsonElement> MakeClassAsync(string administratorCode, CancellationToken cancellationToken)
    {
        await SignUpAsync("강사", cancellationToken);
        await CallAsync(HttpMethod.Post, "administrator", new { code = administratorCode }, cancellationToken);
        return await CallAsync(HttpMethod.Post, "classes", new { name = "분산 시스템", timeZone = "Asia/Seoul" }, cancellationToken);
    }

    /// <summary>Calls the API as a script does. What is no <see cref="HttpContent"/> goes as JSON.</summary>
    /// <returns>The answer; undefined where it is empty.</returns>
    public async Task<JsonElement> CallAsync(HttpMethod method, string path, object? body, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(method, new Uri("/api/v1/" + path, UriKind.Relative)) { Content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body)) };
        using var answer = await http.SendAsync(request, cancellationToken);
        string text = await answer.Content.ReadAsStringAsync(cancellationToken);
        if (!answer.IsSuccessStatusCode) throw new HttpRequestException($"{method} {path}: {(int)answer.StatusCode} {text}", null, answer.StatusCode);
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    /// <summary>The same for what no learner waits for: it asks again until a server answers.</summary>
    public async Task<JsonElement> AskAsync(HttpMethod method, string path, object? body, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await CallAsync(method, path, body, cancellationToken);
            }
            catch (HttpRequestException fault) when (fault.StatusCode is null or >= HttpStatusCode.InternalServerError)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
            }
        }
    }

    /// <summary>Opens a page.</summary>
    /// <param name="address">Its path.</param>
    /// <param name="pages">Takes the time from the click to the last byte of the page that comes.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public Task<Page> OpenAsync(string address, Latencies pages, CancellationToken cancellationToken) => ShowAsync(HttpMethod.Get, address, null, pages, cancellationToken);

    /// <summary>Presses a button on a page.</summary>
    /// <param name="page">Where its form stands.</param>
    /// <param name="action">Of the form.</param>
    /// <param name="button">Its value; empty for one without.</param>
    /// <param name="pages">As for <see cref="OpenAsync"/>.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public Task<Page> PressAsync(Page page, string action, string button, Latencies pages, CancellationToken cancellationToken) =>
        PostAsync(page, action, [new("action", button)], pages, cancellationToken);

    /// <summary>Reads what the server tells an open page, line by line, until it says no more.</summary>
    public async IAsyncEnumerable<string> FollowAsync(string address, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var answer = await http.GetAsync(new Uri(address, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        answer.EnsureSuccessStatusCode();
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(cancellationToken));
        while (await lines.ReadLineAsync(cancellationToken) is { } line) yield return line;
    }

    public void Dispose() => http.Dispose();

    private async Task<Page> PostAsync(
        Page page, string action, KeyValuePair<string, string>[] fields, Latencies pages, CancellationToken cancellationToken)
    {
        if (FormToken().Match(page.Html) is not { Success: true } token)
            throw new InvalidOperationException($"{page.Address} has no form.");
        string value = WebUtility.HtmlDecode(token.Groups[1].Value);
        using var form = new FormUrlEncodedContent([new("__RequestVerificationToken", value), .. fields]);
        return await ShowAsync(HttpMethod.Post, action, form, pages, cancellationToken);
    }

    private async Task<Page> ShowAsync(HttpMethod method, string address, HttpContent? form, Latencies pages, CancellationToken cancellationToken)
    {
        long startedAt = Stopwatch.GetTimestamp();
        while (true)
        {
            using var request = new HttpRequestMessage(method, new Uri(address, UriKind.Relative)) { Content = form };
            using var answer = await http.SendAsync(request, cancellationToken);
            string html = await answer.Content.ReadAsStringAsync(cancellationToken);
            if (answer.Headers.Location is not { } location)
            {
                if (!answer.IsSuccessStatusCode) throw new HttpRequestException($"{method} {address}: {(int)answer.StatusCode}", null, answer.StatusCode);
                pages.Add(startedAt);
                return new Page(address, html);
            }

            (method, address, form) = (HttpMethod.Get, location.IsAbsoluteUri ? location.PathAndQuery : location.OriginalString, null);
            if (address.StartsWith("/sign-in", StringComparison.Ordinal)) throw new HttpRequestException("Signed out", null, HttpStatusCode.Unauthorized);
        }
    }

    /// <summary>The header that calls carry which change something; it belongs to who is signed in.</summary>
    private async Task TakeTokenAsync(CancellationToken cancellationToken)
    {
        var issued = await AskAsync(HttpMethod.Get, "anti-forgery-token", null, cancellationToken);
        string header = issued.GetProperty("header").GetString()!;
        http.DefaultRequestHeaders.Remove(header);
        http.DefaultRequestHeaders.Add(header, issued.GetProperty("token").GetString());
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\"[^>]*value=\"([^\"]+)\"")]
    private static partial Regex FormToken();
}
