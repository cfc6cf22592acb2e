using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Live ticks of the lab page: the task list as HTML, by server-sent events, whenever a verdict changes.</summary>
internal static class LabLive
{
    public static void MapLiveRoute(this IEndpointRouteBuilder site)
    {
        site.MapGet("/labs/sessions/{session:guid}/live", HandleAsync).WithMetadata(AtBench.Streaming).ExcludeFromDescription();
        site.MapGet("/labs/sessions/{session:guid}/open", KeepAsync).ExcludeFromDescription();
    }

    /// <summary>A page that nobody looks at has no stream, because browsers allow few; once a minute it says here that it is open.</summary>
    private static async Task<IResult> KeepAsync(HttpContext http, Guid session, LabSessions sessions, LabWatches watches, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner || await sessions.FindAsync(learner, session, cancellationToken) is null) return TypedResults.NotFound();
        watches.Keep(session);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> HandleAsync(
        HttpContext http, Guid session, long? from, LabSessions sessions, LabWatches watches, PracticeBenches benches, TimeProvider time, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner || await sessions.FindAsync(learner, session, cancellationToken) is not { } run)
            return TypedResults.NotFound();
        var ticks = RenderAsync(http.RequestServices, run, watches.WatchAsync(session, cancellationToken), cancellationToken);
        if (!run.Session.IsPractice || !await benches.HasAsync(session, cancellationToken)) return new EventStream(ticks, time);
        if (await benches.FindAsync(session, makesRoom: false, cancellationToken) is not { } bench)
            return new EventStream(MergeAsync([ticks, UntilAwakeAsync(benches, session, time, cancellationToken)], cancellationToken), time);
        benches.Ask(session, OpenFacts.Of(run.Lab, run.Memory));
        // A cluster that was restored may have printed less than the page has seen: what it prints from now on is new all the same.
        var position = Math.Min(long.TryParse(http.Request.Headers["Last-Event-ID"], out var last) ? last : from ?? 0, bench.Bench.Terminal.Transcript.End);
        var path = $"{LabPages.Address(run.Session.LabId)}/sessions/{session}";
        var pictures = bench.Bench.Incident is { } incident
            ? IncidentPages.ChartsAsync(incident.Simulation, http.RequestServices, cancellationToken)
            : PracticeStream.PicturesAsync(bench, path, http.RequestServices, cancellationToken);
        if (run.Lab.Program is not null)
            ticks = MergeAsync([ticks, ProgramEndpoints.StreamRunAsync(bench, http.RequestServices, cancellationToken)], cancellationToken);
        return new EventStream(
            MergeAsync([ticks, pictures, PracticeStream.TerminalAsync(bench, position, cancellationToken)], cancellationToken),
            time);
    }

    /// <summary>Nothing, until the learner comes back to a bench that sleeps as they work at others: then the page connects again.</summary>
    private static async IAsyncEnumerable<SseItem<string>> UntilAwakeAsync(PracticeBenches benches, Guid session, TimeProvider time, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (!benches.IsAwake(session) && !await benches.IsElsewhereAsync(session, cancellationToken)) await Task.Delay(TimeSpan.FromSeconds(2), time, cancellationToken);
        yield break;
    }

    /// <summary>One connection for all that a page is told: browsers allow few. With the first stream that ends the page connects again.</summary>
    private static async IAsyncEnumerable<SseItem<string>> MergeAsync(
        IReadOnlyList<IAsyncEnumerable<SseItem<string>>> streams, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var channel = Channel.CreateBounded<SseItem<string>>(16);
        var producers = Task.WhenAll(streams.Select(stream => PassOnAsync(stream, channel.Writer, end.Token)));
        try
        {
            await foreach (var item in channel.Reader.ReadAllAsync(cancellationToken)) yield return item;
        }
        finally
        {
            await end.CancelAsync();
            await producers;
        }
    }

    private static async Task PassOnAsync(IAsyncEnumerable<SseItem<string>> stream, ChannelWriter<SseItem<string>> to, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var item in stream.WithCancellation(cancellationToken)) await to.WriteAsync(item, cancellationToken);
        }
        catch (Exception fault) when (fault is OperationCanceledException or ObjectDisposedException or ChannelClosedException or InvalidOperationException)
        {
            // The page was closed, or the practice cluster has ended.
        }
        finally
        {
            to.TryComplete();
        }
    }

    private static async IAsyncEnumerable<SseItem<string>> RenderAsync(
        IServiceProvider services, LabRun run, IAsyncEnumerable<LabVerdict> verdicts, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var verdict in verdicts.WithCancellation(cancellationToken))
        {
            // The watch's last verdict may predate an answer whose verdict the page already shows.
            bool isStale = run.Lab.Incident is not null && !run.HasGivenUp && run.Answers.Values.Any(answer => answer.At > verdict.TakenAt);
            if (isStale) continue;

            // In a scope of its own: a database context that lived as long as the stream would keep what it read.
            await using var scope = services.CreateAsyncScope();
            var next = verdict.IsComplete ? await scope.ServiceProvider.GetRequiredService<NextSteps>().AfterAsync(run.Session.LearnerId, run.Lab.Definition, cancellationToken) : null;
            var records = scope.ServiceProvider.GetRequiredService<LabRecords>();
            bool isPassed = TaskList.WasUndone(verdict) && await records.IsPassedAsync(run, cancellationToken);
            string html = await Fragment.RenderAsync<TaskList>(
                services,
                (nameof(TaskList.Run), run),
                (nameof(TaskList.Verdict), verdict),
                (nameof(TaskList.Next), next),
                (nameof(TaskList.IsPassed), isPassed));
            yield return new SseItem<string>(html, "tasks");
        }
    }
}
