using System.Globalization;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>The forms and live parts of an incident's page.</summary>
internal static class IncidentPages
{
    private static readonly TimeSpan ChartInterval = TimeSpan.FromSeconds(1);

    public static void MapIncidentRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs/{lab}/sessions/{session:guid}").ExcludeFromDescription().RequireAuthorization();
        pages.MapPost("applications", ChangeAsync);
        pages.MapPost("review", OpenReviewAsync);

        // A script must not take the sign-in page for the panels.
        pages.MapGet("incident", PanelsAsync).AllowAnonymous();
    }

    /// <summary>The charts as <c>picture</c> events: an incident shows them in place of the cluster diagram.</summary>
    public static async IAsyncEnumerable<SseItem<string>> ChartsAsync(
        PracticeSimulation simulation, IServiceProvider services, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var shownSamples = -1;
        while (true)
        {
            if (simulation.SampleCount != shownSamples)
            {
                var snapshot = await simulation.GetSnapshotAsync();
                shownSamples = snapshot.Samples.Count;
                var html = await Fragment.RenderAsync(services, IncidentCharts.Of(snapshot));
                yield return new SseItem<string>(html, "picture");
            }

            await Task.Delay(ChartInterval, cancellationToken);
        }
    }

    private static Task<IResult> ChangeAsync(
        HttpContext http,
        string lab,
        Guid session,
        IFormCollection form,
        ChangeApplication change,
        WorkPractice work,
        LabView view,
        CancellationToken cancellationToken)
    {
        var instances = int.TryParse(form["instances"], CultureInfo.InvariantCulture, out var count) ? count : -1;
        var request = new ChangeApplication.Request(form["name"], form["settings"], instances, form["restart"] == "1");
        return PracticePages.DoAsync(
            http,
            lab,
            session,
            work,
            view,
            "#cluster",
            learner => change.HandleAsync(learner, session, request, SentId.ForNew(http), cancellationToken),
            cancellationToken);
    }

    private static async Task<IResult> OpenReviewAsync(
        HttpContext http, string lab, Guid session, IncidentReviews reviews, LabView view, CancellationToken cancellationToken)
    {
        if (await reviews.OpenAsync(http.User.UserId(), session, cancellationToken) is not { } run)
            return TypedResults.NotFound();
        return IncidentReviews.Find(run) is null
            ? await LabPages.ViewAsync(http, lab, view, IncidentReviews.Withheld.Shown(), null, cancellationToken)
            : new SeeOther(LabPages.Address(lab) + "#review");
    }

    private static async Task<IResult> PanelsAsync(
        HttpContext http, string lab, Guid session, WorkPractice work, CancellationToken cancellationToken)
    {
        var bench = http.User.FindUserId() is { } learner ? await work.FindAsync(learner, session, cancellationToken) : null;
        if (await IncidentView.ReadAsync(bench?.Bench) is not { } incident)
            return TypedResults.NotFound();
        return await Fragment.ToResultAsync(
            http.RequestServices, IncidentUpdate.Of(incident, $"{LabPages.Address(lab)}/sessions/{session}"));
    }
}
