using System.Net.ServerSentEvents;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Teaching.HelpRequests.Pages;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>The live part of Today: who waits for help, and who is working on which lab.</summary>
internal static class ClassLivePages
{
    /// <summary>The query parameter that makes Today follow the class even though no lab is assigned and nobody is at one.</summary>
    public const string Parameter = "live";

    public static void Map(IEndpointRouteBuilder classes) => classes.MapGet("{id:guid}/live/changes", FollowAsync);

    public static string Address(Guid classId) => $"{ClassPages.Address(classId)}?{Parameter}=1";

    /// <summary>For links from other pages, which scroll to the live part.</summary>
    public static string SectionAddress(Guid classId) => Address(classId) + "#live";

    private static async Task<IResult> FollowAsync(
        HttpContext http, Guid id, ClassAccess access, Scoped<ReadClassNow> reader, LiveStream stream, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        string sent = "";
        return stream.Of(async () =>
        {
            // A database context that lived as long as the page would keep what it read.
            var now = await reader.RunAsync(read => read.HandleAsync(seat.Class, CancellationToken.None));
            string queue = await Fragment.RenderAsync(http.RequestServices, HelpQueueList.Of(id, now.Waiting));
            string grid = await Fragment.RenderAsync(http.RequestServices, CurrentLabGrid.Of(now.CurrentLab));
            string labs = await Fragment.RenderAsync(http.RequestServices, LabsNowList.Of(id, now.OtherLabs));
            string html = queue + grid + labs;
            if (html == sent) return [];

            sent = html;
            return [new SseItem<string>(html, "parts")];
        });
    }
}
