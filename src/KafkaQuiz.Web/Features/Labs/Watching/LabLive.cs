using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Live ticks of the lab page: the verdict and the tasks as HTML, by server-sent events, whenever a verdict changes.</summary>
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
        HttpContext http, Guid session, string? from, LabSessions sessions, PlaygroundSessions playgrounds, LabWatches watches,
        PracticeBenches benches, RelayEvents relay, PracticeStream practice, Scoped<ReadLiveTasks> tasks, KafkaQuizDbContext database,
        TimeProvider time, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        var run = await sessions.FindAsync(learner, session, cancellationToken);
        if (run is null && await playgrounds.FindAsync(learner, session, cancellationToken) is null)
            return await EndedSessions.ExplainAsync(database, time, learner, session, cancellationToken);

        string? position = http.Request.Headers["Last-Event-ID"].FirstOrDefault() ?? from;

        // A playground has no run: nothing in it is graded or hidden.
        List<IAsyncEnumerable<SseItem<string>>> streams = [];
        if (run is not null)
        {
            var ticks = RenderAsync(http.RequestServices, tasks, run, watches.WatchAsync(session, cancellationToken), cancellationToken);
            if (run.Cluster is RelayedCluster)
            {
                streams = [ticks, .. await relay.OpenAsync(run, position, cancellationToken)];
                return new EventStream(MergedStreams.ReadAsync(streams, cancellationToken), time);
            }

            if (!run.Cluster.IsHosted || benches.IsDamaged(session) || !await benches.HasAsync(session, cancellationToken))
                return new EventStream(ticks, time);
            streams.Add(ticks);
        }

        if (await benches.FindAsync(session, makesRoom: false, cancellationToken) is not { } bench)
        {
            var asleep = UntilAwakeAsync(benches, session, time, cancellationToken);
            if (run?.Lab.Program is not null) asleep = asleep.Prepend(await ProgramEndpoints.RenderSuspensionAsync(http.RequestServices));
            if (await benches.HasAsync(session, cancellationToken)) asleep = asleep.Prepend(SuspensionEvent.Explain(benches, learner));
            streams.Add(asleep);
            return new EventStream(MergedStreams.ReadAsync(streams, cancellationToken), time);
        }

        if (run is not null) benches.Ask(session, OpenFacts.Of(run.Lab, run.Memory));
        var path = $"{LabPages.Address(run?.Session.LabId ?? LabSession.PlaygroundId)}/sessions/{session}";
        streams.Add(bench.Bench.Incident is { } incident
            ? IncidentPages.ChartsAsync(incident.Simulation, http.RequestServices, cancellationToken)
            : practice.PicturesAsync(bench, path, run?.Lab.Definition, http.RequestServices, cancellationToken));
        if (run?.Lab.Program is not null) streams.Add(ProgramEndpoints.StreamRunAsync(bench, http.RequestServices, cancellationToken));
        streams.Add(PracticeStream.TerminalAsync(bench, position, cancellationToken).Prepend(SuspensionEvent.Running));
        return new EventStream(MergedStreams.ReadAsync(streams, cancellationToken), time);
    }

    /// <summary>Nothing, until the learner comes back to a bench that sleeps as they work at others: then the page connects again.</summary>
    private static async IAsyncEnumerable<SseItem<string>> UntilAwakeAsync(PracticeBenches benches, Guid session, TimeProvider time, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (!benches.IsAwake(session) && !await benches.IsElsewhereAsync(session, cancellationToken)) await Task.Delay(TimeSpan.FromSeconds(2), time, cancellationToken);
        yield break;
    }

    private static async IAsyncEnumerable<SseItem<string>> RenderAsync(
        IServiceProvider services, Scoped<ReadLiveTasks> tasks, LabRun run, IAsyncEnumerable<LabVerdict> verdicts,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        decimal? best = null;
        await foreach (var latest in verdicts.WithCancellation(cancellationToken))
        {
            // The watch's last verdict may predate an answer whose verdict the page already shows.
            bool isStale = run.Lab.Incident is not null && !run.HasGivenUp && run.Answers.Values.Any(answer => answer.At > latest.TakenAt);
            if (isStale) continue;

            var view = await tasks.RunAsync(read => read.HandleAsync(run, latest, best, cancellationToken));
            best = view.EarlierBest ?? (LearnerVerdicts.IsComparable(view.Verdict) ? view.Verdict.Points : null);
            string html = await Fragment.RenderAsync(
                services, LiveTasks.Of(view.Run, view.Verdict, view.Next, view.EarlierBest, view.IsPassed));
            yield return new SseItem<string>(html, "tasks");
        }
    }
}
