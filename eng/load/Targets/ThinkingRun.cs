using KafkaQuiz.Load.Exams;

namespace KafkaQuiz.Load.Targets;

/// <summary>Counts, on the wire to PostgreSQL, the round trips of a server whose learners have an exam open and do nothing.</summary>
internal static class ThinkingRun
{
    /// <summary>Until the reads that follow a start are over.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);

    /// <returns>The server's round trips in a minute: with its background jobs alone, and with the open exam pages as well.</returns>
    public static async Task<(double Idle, double Thinking)> RunAsync(
        LoadOptions options, PostgreSqlServer postgres, CancellationToken cancellationToken)
    {
        await using var tap = new PostgreSqlTap(postgres);
        options = options with { Database = tap.AddressOf(await postgres.CreateDatabaseAsync(cancellationToken)) };
        await using var servers = await ExamServers.StartAsync(options, cancellationToken);
        using var made = await ExamClass.CreateAsync(servers, options, cancellationToken);
        double idle = await CountAsync();
        await made.OpenInAsync(servers, TimeSpan.Zero, cancellationToken);

        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<Task> clocks = [];
        foreach (var browser in made.Learners)
        {
            var classPage = await browser.OpenAsync($"/classes/{made.ClassId}", new(), cancellationToken);
            var page = await browser.PressAsync(classPage, made.Exam + "/start", "", new(), cancellationToken);
            var clock = new PageClock(browser, new Random(clocks.Count));
            clocks.Add(clock.FollowAsync(page.StreamAddress(), $"{page.Address.Split('?')[0][1..]}/time", _ => { }, over.Token));
        }

        double thinking = await CountAsync();
        await over.CancelAsync();
        await Task.WhenAll(clocks);
        return (idle, thinking);

        async Task<double> CountAsync()
        {
            await Task.Delay(Settling, cancellationToken);
            tap.TakeCounts();
            await Task.Delay(TimeSpan.FromSeconds(options.Seconds), cancellationToken);
            return tap.TakeCounts().RoundTrips * 60.0 / options.Seconds;
        }
    }
}
