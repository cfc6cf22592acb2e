using KafkaQuiz.Load.Exams;
using KafkaQuiz.Load.Targets;
using static System.FormattableString;

namespace KafkaQuiz.Load;

/// <summary>
/// Takes chapter quizzes through the pages without JavaScript (chapter, start, attempt, answers, confirmation, submission, result), and
/// writes a Markdown table of the server's CPU time for an attempt. This checkout and the baseline take short turns, so that a change
/// in the machine's speed affects both.
/// </summary>
internal sealed class JourneyRun(ServerProcess server, LoadOptions options, CancellationToken cancellationToken) : IDisposable
{
    private const int EarlierAttempts = 100;
    private const int AttemptsPerLearner = 8;

    /// <summary>A new server needs about this many turns to compile its code.</summary>
    private const int WarmUpTurns = 8;

    private readonly List<SiteBrowser> _experienced = [];
    private readonly List<double> _newCosts = [];
    private readonly List<double> _experiencedCosts = [];

    public static async Task RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        Console.WriteLine("| database | earlier attempts | server CPU for an attempt | baseline | ratio |\n|---|---|---|---|---|");
        foreach (string engine in options.Engines)
        {
            await using var postgres = engine == "postgresql" ? await PostgreSqlServer.StartAsync(syncs: true, cancellationToken) : null;
            await using var server = await StartAsync(postgres, null, cancellationToken);
            await using var other = options.Baseline is null ? null : await StartAsync(postgres, options.Baseline, cancellationToken);
            using var current = new JourneyRun(server, options, cancellationToken);
            using var baseline = other is null ? null : new JourneyRun(other, options, cancellationToken);
            JourneyRun[] sides = baseline is null ? [current] : [current, baseline];

            foreach (var side in sides) await side.PrepareAsync();
            for (int turn = 0; turn < WarmUpTurns + options.Rounds; turn++)
            {
                foreach (var side in sides) await side.TakeTurnAsync();
            }

            WriteRow(engine, "none", current._newCosts, baseline?._newCosts);
            WriteRow(engine, Invariant($"{EarlierAttempts} or more"), current._experiencedCosts, baseline?._experiencedCosts);
        }
    }

    public void Dispose() => _experienced.ForEach(browser => browser.Dispose());

    private static async Task<ServerProcess> StartAsync(PostgreSqlServer? postgres, string? checkout, CancellationToken cancel) =>
        await ServerProcess.StartAsync(postgres is null ? "" : await postgres.CreateDatabaseAsync(cancel), checkout, cancel);

    private static void WriteRow(string engine, string history, List<double> costs, List<double>? baseline)
    {
        double current = Median(costs);
        string comparison = baseline is null ? "|" : Invariant($"{Median(baseline):0.0} ms | {current / Median(baseline):0.00}");
        Console.WriteLine(Invariant($"| {engine} | {history} | {current:0.0} ms | {comparison} |"));

        static double Median(List<double> turns) => TargetsRun.Median(turns.Skip(WarmUpTurns));
    }

    /// <summary>The earlier attempts are spread over the chapters, as a learner's would be.</summary>
    private async Task PrepareAsync()
    {
        _experienced.AddRange(await CreateGuestsAsync(options.Learners));
        await Task.WhenAll(_experienced.Select(async browser =>
        {
            var chapters = (await browser.CallAsync(HttpMethod.Get, "course", null, cancellationToken)).GetProperty("chapters");
            for (int attempt = 0; attempt < EarlierAttempts; attempt++)
                await TakeThroughApiAsync(browser, Invariant($"{(attempt % chapters.GetArrayLength()) + 1}"));
        }));
    }

    private async Task TakeTurnAsync()
    {
        var guests = await CreateGuestsAsync(options.Learners * AttemptsPerLearner);
        try
        {
            _newCosts.Add(await MeasureAsync(guests.Chunk(AttemptsPerLearner)));
            _experiencedCosts.Add(await MeasureAsync(_experienced.Select(browser => Enumerable.Repeat(browser, AttemptsPerLearner))));
        }
        finally
        {
            guests.ForEach(browser => browser.Dispose());
        }
    }

    /// <param name="queues">They run side by side. In each, one browser after another takes a quiz.</param>
    /// <returns>Milliseconds of the server's CPU time for an attempt.</returns>
    private async Task<double> MeasureAsync(IEnumerable<IEnumerable<SiteBrowser>> queues)
    {
        var before = server.ProcessorTime;
        await Task.WhenAll(queues.Select(async queue =>
        {
            foreach (var browser in queue) await TakeThroughPagesAsync(browser);
        }));
        return (server.ProcessorTime - before).TotalMilliseconds / (options.Learners * AttemptsPerLearner);
    }

    private async Task TakeThroughPagesAsync(SiteBrowser browser)
    {
        var pages = new Latencies();
        var chapter = await browser.OpenAsync($"/chapters/{options.Chapter}", pages, cancellationToken);
        var attempt = await browser.PostAsync(
            chapter, "/attempts", [new("kind", "ChapterQuiz"), new("scope", options.Chapter)], pages, cancellationToken);
        var review = await browser.PostAsync(
            attempt, attempt.Address, [new("action", "review"), .. attempt.FieldsWithoutScripts()], pages, cancellationToken);
        var result = await browser.PressAsync(review, attempt.Address, "submit", pages, cancellationToken);

        // An unanswered question has the tone "open".
        if (!result.Html.Contains("data-submitted", StringComparison.Ordinal) || result.Html.Contains("cell open", StringComparison.Ordinal))
            throw new InvalidOperationException($"{attempt.Address} was not submitted with all of its answers.");
    }

    private async Task TakeThroughApiAsync(SiteBrowser browser, string chapter)
    {
        var started = await browser.CallAsync(HttpMethod.Post, "attempts", new { kind = "chapter-quiz", scope = chapter }, cancellationToken);
        string address = "attempts/" + started.GetProperty("attempt").GetProperty("id").GetString();
        var responses = started.GetProperty("items").EnumerateArray().Select(item =>
            new GivenAnswer(item.GetProperty("position").GetInt32(), 1, AnswerSheet.Of(item.GetProperty("question"))));
        await browser.CallAsync(HttpMethod.Post, address + "/responses", new { responses }, cancellationToken);
        await browser.CallAsync(HttpMethod.Post, address + "/submit", null, cancellationToken);
    }

    private async Task<List<SiteBrowser>> CreateGuestsAsync(int count)
    {
        List<SiteBrowser> guests = [.. Enumerable.Range(0, count).Select(_ => new SiteBrowser(server.Url, ""))];
        foreach (var guest in guests)
        {
            await guest.BecomeGuestAsync(cancellationToken);
            await guest.TakeTokenAsync(cancellationToken);
        }

        return guests;
    }
}
