using KafkaQuiz.Load.Exams;

namespace KafkaQuiz.Load.Targets;

/// <summary>A class signs in by password on a server that has just started, and does nothing else.</summary>
/// <param name="Pages">The times of the form, and from sending it to the last byte of the home page.</param>
/// <param name="ServerCpu">In seconds.</param>
/// <param name="PeakMegabytes">The server's largest resident size.</param>
internal sealed record SignInRun(Latencies Pages, double ServerCpu, double PeakMegabytes)
{
    /// <exception cref="HttpRequestException">Somebody could not sign in.</exception>
    public static async Task<SignInRun> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        await using var servers = await ExamServers.StartAsync(options, cancellationToken);
        using var made = await ExamClass.CreateAsync(servers, options, cancellationToken);
        foreach (var browser in made.Learners) await browser.SignOutAsync(cancellationToken);

        // Seeding would run into the limits.
        await servers.RestartAsync(withLimits: true, cancellationToken);

        // The first one has the code compiled.
        await made.Learners[0].SignInAsync(new(), cancellationToken);
        await made.Learners[0].TakeTokenAsync(cancellationToken);
        await made.Learners[0].SignOutAsync(cancellationToken);

        var before = servers.ProcessorTime;
        var pages = await Task.WhenAll(made.Learners.Select(async (browser, index) =>
        {
            await Task.Delay(options.Rush * index / made.Learners.Count, cancellationToken);
            var own = new Latencies();
            await browser.SignInAsync(own, cancellationToken);
            return own;
        }));
        return new(Latencies.Merge(pages), (servers.ProcessorTime - before).TotalSeconds, servers.PeakMemory / 1e6);
    }
}
