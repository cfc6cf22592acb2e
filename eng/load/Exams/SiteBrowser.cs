using System.Diagnostics;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Load.Exams;

/// <summary>A page as it was shown.</summary>
/// <param name="Address">Where it came from, after redirections.</param>
/// <param name="Html">What it holds.</param>
internal sealed record Page(string Address, string Html)
{
    /// <summary>Whether a form was accepted: one that is refused, or needs a confirmation, answers with a page at once.</summary>
    public bool IsRedirected { get; init; }
}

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

    public string Email => email;

    /// <summary>Known once <see cref="BecomeGuestAsync"/> has run.</summary>
    public Guid UserId { get; private set; }

    public async Task BecomeGuestAsync(CancellationToken cancellationToken)
    {
        await TakeTokenAsync(cancellationToken);
        UserId = (await AskAsync(HttpMethod.Post, "guest", new { }, cancellationToken)).GetProperty("id").GetGuid();
    }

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
        return page;
    }

    /// <summary>Follows an LTI launch from its login request to the page that it leads to.</summary>
    /// <param name="login">The login request.</param>
    /// <param name="authorize">The form with which the LMS answers an authorisation request.</param>
    /// <param name="pages">Takes the time of the whole launch.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<Page> LaunchAsync(
        string login, Func<Uri, KeyValuePair<string, string>[]> authorize, Latencies pages, CancellationToken cancellationToken)
    {
        long startedAt = Stopwatch.GetTimestamp();
        using var answer = await http.GetAsync(new Uri(login, UriKind.Relative), cancellationToken);
        if (answer.Headers.Location is not { } authorization)
            throw new HttpRequestException($"GET /lti/login: {(int)answer.StatusCode}", null, answer.StatusCode);
        var page = await ShowAsync("/lti/launch", authorize(authorization), new(), cancellationToken);
        pages.Add(startedAt);
        return page;
    }

    /// <summary>From now on, calls carry the anti-forgery token of this page, as those of its scripts do.</summary>
    public void UseTokenOf(Page page) => SetHeader("RequestVerificationToken", TokenOf(page));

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
    public Task<Page> OpenAsync(string address, Latencies pages, CancellationToken cancellationToken) =>
        ShowAsync(address, null, pages, cancellationToken);

    /// <summary>Gets a page, an API's answer or a file, without following a redirect.</summary>
    /// <returns>Its size before compression.</returns>
    public async Task<long> CountBytesAsync(string address, CancellationToken cancellationToken) =>
        (await http.GetByteArrayAsync(new Uri(address, UriKind.Relative), cancellationToken)).Length;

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

    /// <summary>Sends a form of a page with these fields.</summary>
    public Task<Page> PostAsync(
        Page page, string action, KeyValuePair<string, string>[] fields, Latencies pages, CancellationToken cancellationToken) =>
        ShowAsync(action, [new("__RequestVerificationToken", TokenOf(page)), .. fields], pages, cancellationToken);

    /// <summary>The same for a form of the page that was given to <see cref="UseTokenOf"/>.</summary>
    public Task<Page> PostFromOpenPageAsync(
        string action, KeyValuePair<string, string>[] fields, Latencies pages, CancellationToken cancellationToken) =>
        ShowAsync(action, fields, pages, cancellationToken);

    /// <summary>The header that calls carry which change something; it belongs to who is signed in.</summary>
    public async Task TakeTokenAsync(CancellationToken cancellationToken)
    {
        var issued = await AskAsync(HttpMethod.Get, "anti-forgery-token", null, cancellationToken);
        SetHeader(issued.GetProperty("header").GetString()!, issued.GetProperty("token").GetString());
    }

    private static string TokenOf(Page page) => FormToken().Match(page.Html) is { Success: true } token
        ? WebUtility.HtmlDecode(token.Groups[1].Value)
        : throw new InvalidOperationException($"{page.Address} has no form.");

    public void SetHeader(string name, string? value)
    {
        http.DefaultRequestHeaders.Remove(name);
        http.DefaultRequestHeaders.Add(name, value);
    }

    /// <summary>Posts the form, or without one gets the page, and follows redirects.</summary>
    private async Task<Page> ShowAsync(
        string address, KeyValuePair<string, string>[]? form, Latencies pages, CancellationToken cancellationToken)
    {
        long startedAt = Stopwatch.GetTimestamp();
        for (bool isRedirected = false; ; isRedirected = true)
        {
            var method = form is null ? HttpMethod.Get : HttpMethod.Post;
            using var request = new HttpRequestMessage(method, new Uri(address, UriKind.Relative));
            if (form is not null) request.Content = new FormUrlEncodedContent(form);
            using var answer = await http.SendAsync(request, cancellationToken);
            string html = await answer.Content.ReadAsStringAsync(cancellationToken);
            if (answer.Headers.Location is not { } location)
            {
                if (!answer.IsSuccessStatusCode) throw new HttpRequestException($"{method} {address}: {(int)answer.StatusCode}", null, answer.StatusCode);
                pages.Add(startedAt);
                return new Page(address, html) { IsRedirected = isRedirected };
            }

            address = location.IsAbsoluteUri ? location.PathAndQuery : location.OriginalString.Split('#')[0];
            // A queued sign-in is sent again.
            if (answer.StatusCode == HttpStatusCode.TemporaryRedirect) continue;
            form = null;
            if (address.StartsWith("/sign-in", StringComparison.Ordinal)) throw new HttpRequestException("Signed out", null, HttpStatusCode.Unauthorized);
        }
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\"[^>]*value=\"([^\"]+)\"")]
    private static partial Regex FormToken();
}
