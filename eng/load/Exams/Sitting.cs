using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json;

namespace KafkaQuiz.Load.Exams;

/// <summary>One learner's way through an exam: from the page of the class to the one that says that it was handed in.</summary>
/// <param name="browser">The learner's.</param>
/// <param name="exam">Address of the assignment.</param>
/// <param name="random">The learner's pace.</param>
internal sealed class Sitting(SiteBrowser browser, string exam, Random random)
{
    private readonly ConcurrentDictionary<int, string> acknowledged = new();
    private readonly ConcurrentQueue<string> errors = new();
    private readonly TaskCompletionSource closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long begunAt;

    /// <summary>As in js/clock.js: the server's last answer sets it.</summary>
    private TimeSpan pollInterval = TimeSpan.FromSeconds(4);

    /// <summary>Whether the learner signs in first.</summary>
    public bool SignsIn { get; init; }

    /// <summary>Whether the learner leaves the page open until the exam is closed, instead of handing in.</summary>
    public bool WaitsForClosing { get; init; }

    /// <summary>Id of the attempt; empty before it has begun.</summary>
    public string Attempt { get; private set; } = "";

    public Latencies Pages { get; } = new();

    public Latencies Saves { get; } = new();

    /// <summary>When answers were given that no live page has shown yet.</summary>
    public ConcurrentQueue<long> Given { get; } = new();

    /// <summary>When the learner's clock had the minutes that the instructor gave (<see cref="LiveWatch"/>); null before.</summary>
    public long? HeardAt { get; private set; }

    /// <summary>What the learner saw that was none of their doing: a page that did not come, an answer that was refused.</summary>
    public IReadOnlyCollection<string> Errors => errors;

    /// <summary>Answers that the server said it has.</summary>
    public int Acknowledged => acknowledged.Count;

    /// <summary>Whether the server has acknowledged or refused every answer.</summary>
    public bool HasAnswered { get; private set; }

    /// <param name="begins">When the learner begins, from now.</param>
    /// <param name="lasts">How long it takes them to answer everything.</param>
    /// <param name="lastBell">Nobody hands in before.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task SitAsync(TimeSpan begins, TimeSpan lasts, Task lastBell, CancellationToken cancellationToken)
    {
        await Task.Delay(begins, cancellationToken);
        if (SignsIn) await GoAsync(() => browser.SignInAsync(Pages, cancellationToken), cancellationToken);
        var classroom = await GoAsync(() => browser.OpenAsync(exam[..exam.IndexOf("/assignments/", StringComparison.Ordinal)], Pages, cancellationToken), cancellationToken);
        begunAt = Stopwatch.GetTimestamp();
        var page = await GoAsync(() => browser.PressAsync(classroom, exam + "/start", "", Pages, cancellationToken), cancellationToken);
        Attempt = page.Address.Split('/', '?')[2];
        // A browser has the questions in the page; here they are read from the API. Some take long, most do not.
        var items = await ItemsAsync(cancellationToken);
        double[] thinking = [.. items.Select(_ => 0.3 - Math.Log(1 - random.NextDouble()))];

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var clock = AskTimeAsync(ended.Token);
        using (var outbox = new Outbox(browser, this, random))
        {
            var sending = outbox.SendAsync(cancellationToken);
            foreach (var (item, time) in items.Zip(thinking))
            {
                await Task.Delay(lasts * (time / thinking.Sum()), cancellationToken);
                Given.Enqueue(Stopwatch.GetTimestamp());
                outbox.Put(new(item.GetProperty("position").GetInt32(), 1, AnswerSheet.Of(item.GetProperty("question"))));
            }

            outbox.Complete();
            // Nobody leaves the page before it says that everything is saved.
            await sending;
        }

        HasAnswered = true;
        await lastBell;
        await (WaitsForClosing ? OpenWhenClosedAsync(cancellationToken) : HandInAsync(cancellationToken));
        await ended.CancelAsync();
        await clock;
    }

    /// <summary>How many acknowledged answers the server does not hold.</summary>
    public async Task<int> LostAsync(CancellationToken cancellationToken)
    {
        var held = (await ItemsAsync(cancellationToken)).ToDictionary(item => item.GetProperty("position").GetInt32(), item => Written(item.GetProperty("response")));
        return acknowledged.Count(answer => held.GetValueOrDefault(answer.Key) != answer.Value);
    }

    public void Acknowledge(GivenAnswer answer) => acknowledged[answer.Position] = Written(answer.Response);

    public void See(string error) => errors.Enqueue(error);

    private async Task HandInAsync(CancellationToken cancellationToken)
    {
        var review = await GoAsync(() => browser.OpenAsync($"/attempts/{Attempt}/review", Pages, cancellationToken), cancellationToken);
        await GoAsync(() => browser.PressAsync(review, "/attempts/" + Attempt, "submit", Pages, cancellationToken), cancellationToken);
    }

    private async Task OpenWhenClosedAsync(CancellationToken cancellationToken)
    {
        await closed.Task.WaitAsync(cancellationToken);
        await GoAsync(() => browser.OpenAsync("/attempts/" + Attempt, Pages, cancellationToken), cancellationToken);
    }

    /// <summary>Goes to a page. Where it does not come the learner sees an error, and tries again after a second.</summary>
    private async Task<Page> GoAsync(Func<Task<Page>> go, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await go();
            }
            catch (HttpRequestException fault)
            {
                See(fault.Message);
                if (fault.StatusCode == HttpStatusCode.Unauthorized) await browser.SignInAgainAsync(cancellationToken);
            }

            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
        }
    }

    /// <summary>The countdown of the page. Without an answer it goes on by itself.</summary>
    private async Task AskTimeAsync(CancellationToken ended)
    {
        while (!ended.IsCancellationRequested && !closed.Task.IsCompleted)
        {
            try
            {
                await Task.Delay(pollInterval, ended);
                var clock = await browser.CallAsync(HttpMethod.Get, $"attempts/{Attempt}/time", null, ended);
                if (clock.TryGetProperty("pollAfterSeconds", out var seconds)) pollInterval = TimeSpan.FromSeconds(seconds.GetInt32());
                if (IsOver(clock)) closed.TrySetResult();
                Hear(clock);
            }
            catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
            {
                // The next one may come through.
            }
        }
    }

    private static bool IsOver(JsonElement clock) =>
        clock.GetProperty("closesAt") is { ValueKind: JsonValueKind.String } closes
        && closes.GetDateTimeOffset() <= clock.GetProperty("now").GetDateTimeOffset();

    /// <summary>Notes when the attempt has the minutes that were given. What learners get back after a server was away is less.</summary>
    private void Hear(JsonElement clock)
    {
        if (HeardAt is not null || clock.GetProperty("closesAt") is not { ValueKind: JsonValueKind.String } closes) return;
        var lasts = closes.GetDateTimeOffset() - clock.GetProperty("now").GetDateTimeOffset() + Stopwatch.GetElapsedTime(begunAt);
        if (lasts > TimeSpan.FromMinutes(ExamClass.Minutes + LiveWatch.MoreMinutes - 1)) HeardAt = Stopwatch.GetTimestamp();
    }

    private async Task<List<JsonElement>> ItemsAsync(CancellationToken cancellationToken) =>
        [.. (await browser.AskAsync(HttpMethod.Get, "attempts/" + Attempt, null, cancellationToken)).GetProperty("items").EnumerateArray()];

    /// <summary>An answer as text that is the same for the same fields and values. One value may stand without a list.</summary>
    private static string Written(JsonElement response) => string.Join('\n', response.EnumerateObject().OrderBy(field => field.Name, StringComparer.Ordinal).Select(field =>
        $"{field.Name}={(field.Value.ValueKind == JsonValueKind.Array ? string.Join('\t', field.Value.EnumerateArray().Select(value => value.GetString())) : field.Value.GetString())}"));
}
