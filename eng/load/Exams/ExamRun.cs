using System.Diagnostics;

namespace KafkaQuiz.Load.Exams;

/// <summary>How an exam went that a class began together.</summary>
/// <param name="Learners">How many sat it.</param>
/// <param name="Seconds">From the first who began to the last who handed in.</param>
/// <param name="Pages">From a click to the last byte of the page that came.</param>
/// <param name="Saves">Latency of a save, the first one that came through.</param>
/// <param name="Errors">What learners saw that was none of their doing.</param>
/// <param name="SignedInAgain">Learners who had to sign in again.</param>
/// <param name="Acknowledged">Answers that a server said it has.</param>
/// <param name="Lost">Those of them that were not there at the end.</param>
/// <param name="Kills">How often a server was killed.</param>
/// <param name="ServerCpu">Processor time of the servers, in seconds.</param>
/// <param name="ClientCpu">The same of this program, which shares the cores.</param>
internal sealed record ExamRun(
    int Learners, double Seconds, Latencies Pages, Latencies Saves, IReadOnlyList<string> Errors, int SignedInAgain, int Acknowledged, int Lost, int Kills, double ServerCpu,
    double ClientCpu)
{
    /// <summary>From an answer that a learner gave to the instructor's open page that shows it; null where nobody watched.</summary>
    public Latencies? Live { get; init; }

    /// <summary>From minutes that the instructor gave to a learner's clock that has them; null where none were given.</summary>
    public Latencies? Clock { get; init; }

    /// <summary>Processor time of PostgreSQL, in seconds; null where it is not measured.</summary>
    public double? DatabaseCpu { get; init; }

    /// <summary>Learners who go through a whole quiz before it is measured: a server compiles its code while it runs.</summary>
    private const int Rehearsing = 30;

    /// <summary>Against waiting for ever: making the accounts takes minutes on a busy machine.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(45);

    /// <summary>Whether learners noticed nothing but what their page told them of answers that waited.</summary>
    public bool IsFlawless => Errors.Count == 0 && SignedInAgain == 0 && Lost == 0 && Acknowledged == Learners * ExamClass.Questions;

    public static async Task<ExamRun> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(Limit);
        try
        {
            return await HoldAsync(options, limit.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new InvalidOperationException("시험이 끝나지 않았습니다. / The exam did not come to its end.");
        }
    }

    private static async Task<ExamRun> HoldAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        await using var servers = await ExamServers.StartAsync(options, cancellationToken);
        Console.Error.WriteLine($"{servers.Address}: 계정 {options.Learners}개를 만드는 중 / making {options.Learners} accounts");
        using var made = await ExamClass.CreateAsync(servers.Address, await servers.AdministratorCodeAsync(cancellationToken), options.Learners, cancellationToken);
        Sitting[] rehearsing = [.. made.Learners.Take(Rehearsing).Select((browser, at) => new Sitting(browser, made.Rehearsal, new Random(at)))];
        await using (var watch = options.Watches ? new LiveWatch(made.Instructor, made.Rehearsal, rehearsing) : null)
        {
            await Task.WhenAll(rehearsing.Select(sitting => sitting.SitAsync(TimeSpan.Zero, TimeSpan.FromSeconds(1), Task.CompletedTask, cancellationToken)));
            if (watch is not null)
            {
                await watch.GiveTimeAsync(Task.CompletedTask, cancellationToken);
                await watch.EndAsync();
            }
        }

        if (options.SignsIn)
        {
            foreach (var browser in made.Learners) await browser.SignOutAsync(cancellationToken);
        }

        Console.Error.WriteLine("시험 시작 / the exam begins");
        return await SitAsync(options, servers, made, cancellationToken);
    }

    private static async Task<ExamRun> SitAsync(LoadOptions options, ExamServers servers, ExamClass made, CancellationToken cancellationToken)
    {
        Sitting[] sittings =
        [
            .. made.Learners.Select((browser, at) =>
                new Sitting(browser, made.Exam, new Random(at)) { SignsIn = options.SignsIn, WaitsForClosing = options.Closes }),
        ];
        var (serversBefore, clientBefore, clock) = (servers.ProcessorTime, Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        var databaseBefore = options.DatabaseTime?.Invoke();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var halfway = HalfwayAsync(sittings, over.Token);
        var killing = servers.KillAsync(options, halfway, over.Token);
        await using var watch = options.Watches ? new LiveWatch(made.Instructor, made.Exam, sittings) : null;
        var giving = watch?.GiveTimeAsync(halfway, over.Token) ?? Task.CompletedTask;
        var closing = options.Closes ? CloseAsync(made, sittings, over.Token) : Task.CompletedTask;
        // A single server that is killed while somebody opens a page is seen by them, whatever it does: nobody hands in before it is back.
        var lastBell = options is { Kills: true, Nodes: 1 } or { KillsDatabase: true, Kills: false } ? killing : Task.CompletedTask;
        var (within, total) = (TimeSpan.FromSeconds(Math.Min(10, options.Seconds / 6.0)), TimeSpan.FromSeconds(options.Seconds));
        var pace = new Random(options.Learners);
        try
        {
            var sitting = Task.WhenAll(sittings.Select(one =>
                one.SitAsync(within * pace.NextDouble(), total * (0.7 + (pace.NextDouble() / 8)), lastBell, cancellationToken)));
            // Each waits for the other, so the first failure has to end the run.
            await foreach (var ended in Task.WhenEach(sitting, closing)) await ended;
        }
        finally
        {
            await over.CancelAsync();
            await killing;
            await giving;
        }

        double seconds = clock.Elapsed.TotalSeconds;
        var (live, clocks) = watch is null ? default : await watch.EndAsync();
        int lost = 0;
        foreach (var sitting in sittings) lost += await sitting.LostAsync(cancellationToken);
        return new(
            sittings.Length, seconds, Latencies.Merge(sittings.Select(sitting => sitting.Pages)), Latencies.Merge(sittings.Select(sitting => sitting.Saves)),
            [.. sittings.SelectMany(sitting => sitting.Errors)], made.Learners.Count(browser => browser.SignIns > 0), sittings.Sum(sitting => sitting.Acknowledged), lost,
            servers.Kills, (servers.ProcessorTime - serversBefore).TotalSeconds, (Environment.CpuUsage.TotalTime - clientBefore).TotalSeconds)
        {
            DatabaseCpu = (options.DatabaseTime?.Invoke() - databaseBefore)?.TotalSeconds,
            Live = live,
            Clock = clocks,
        };
    }

    /// <summary>The instructor closes the exam once every answer is saved.</summary>
    private static async Task CloseAsync(ExamClass made, Sitting[] sittings, CancellationToken over)
    {
        while (!Array.TrueForAll(sittings, sitting => sitting.HasAnswered)) await Task.Delay(50, over);
        await made.Instructor.AskAsync(HttpMethod.Post, made.Exam.TrimStart('/') + "/close", new { }, over);
    }

    /// <summary>Ends when half of all answers are there and everybody has begun.</summary>
    private static async Task HalfwayAsync(Sitting[] sittings, CancellationToken over)
    {
        while (sittings.Sum(sitting => sitting.Acknowledged) < sittings.Length * ExamClass.Questions / 2 || sittings.Any(sitting => sitting.Acknowledged == 0))
            await Task.Delay(50, over);
    }
}
