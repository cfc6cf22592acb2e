using System.Globalization;
using System.Net.ServerSentEvents;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Teaching.Lessons.Pages;

/// <summary>Keeps the projector page and the presenter view up to date (js/present.js).</summary>
internal static class ProjectorStream
{
    /// <summary>A session in the address only takes the stream to the node that runs its cluster.</summary>
    public static async Task<IResult> OpenAsync(HttpContext http, Guid id, ReadProjection read, LiveStream stream, Settings settings)
    {
        if (await read.HandleAsync(http.User, id, http.RequestAborted) is not { } first) return TypedResults.NotFound();

        // A session that is no longer shown is accepted, so that its page hears of the change. Without any lesson there is no such page.
        if (first.Lesson.Revision == 0 && http.Request.RouteValues.ContainsKey("session")) return TypedResults.NotFound();

        var sent = new Dictionary<string, string>();
        return stream.Of(async () =>
        {
            var shown = await read.HandleAsync(http.User, id, http.RequestAborted);

            // Any other revision than its own makes the page reload, and so find out that it has lost access.
            var events = shown is null ? [new("", "revision")] : await RenderAsync(http, shown, settings);
            events.RemoveAll(item => sent.GetValueOrDefault(item.EventType) == item.Data);
            foreach (var item in events) sent[item.EventType] = item.Data;
            return events;
        });
    }

    private static async Task<List<SseItem<string>>> RenderAsync(HttpContext http, Projection shown, Settings settings)
    {
        // The address is looked up each time, because a laptop may get a new one.
        string stage = await Fragment.RenderAsync(
            http.RequestServices, ProjectorStage.Of(shown, PresentPages.IsPresenterView(http.Request), PublicAddress.ToShare(settings, http.Request, "/join")));
        string picture = await Fragment.RenderAsync(http.RequestServices, ProjectedCluster.Of(shown));
        string revision = shown.Lesson.Revision.ToString(CultureInfo.InvariantCulture);
        return [new(revision, "revision"), new(stage, "stage"), new(picture, "picture")];
    }
}
