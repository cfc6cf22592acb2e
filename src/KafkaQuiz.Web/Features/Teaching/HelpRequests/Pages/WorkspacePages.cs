using System.Net.ServerSentEvents;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests.Pages;

/// <summary>The staff's read-only, live view of a learner's workspace, and their reply.</summary>
internal static class WorkspacePages
{
    private const string Route = "{id:guid}/members/{member:guid}/labs/{session:guid}/workspace";

    /// <summary>A picture of a relayed cluster costs requests to the learner's computer.</summary>
    private static readonly TimeSpan RelayPictureInterval = TimeSpan.FromSeconds(3);

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, ShowAsync).WithMetadata(AtBench.Seen);
        classes.MapGet(Route + "/changes", FollowAsync).WithMetadata(AtBench.SeenLive);
        classes.MapPost(Route, ReplyAsync).TakeOnce();
    }

    public static string Address(Guid id, Guid member, Guid session) => LivePages.LabAddress(id, member, session) + "/workspace";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid member, Guid session, SeeWorkspace see, FindLogAddress logs, CancellationToken cancellationToken)
    {
        if (await see.HandleAsync(http.User, id, member, session, cancellationToken) is not { } seen) return TypedResults.NotFound();
        string? workLog = await logs.HandleAsync(seen.Lab.Entry.Member, seen.Lab.Run, cancellationToken);
        return SeenWorkspacePage.Render(new() { Seen = seen, WorkLog = workLog });
    }

    private static async Task<IResult> ReplyAsync(
        HttpContext http,
        Guid id,
        Guid member,
        Guid session,
        IFormCollection form,
        ReplyToHelp reply,
        ClassAccess access,
        CancellationToken cancellationToken)
    {
        var request = Guid.TryParse(form["request"], out var parsed) ? parsed : Guid.Empty;
        var typed = new HelpReplyForm(request, form["text"], form.ContainsKey("close"));
        var answer = await reply.HandleAsync(http.User, id, member, typed, cancellationToken);
        if (answer is Guid answered)
            return new SeeOther(typed.WithoutReply == true ? HelpPages.QueueAddress(id) : Address(id, member, answered));
        if (answer is not FormErrors errors) return TypedResults.NotFound();

        // Without the workspace, which is shown only by requests that the access log records.
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        return HelpReplyPage.Render(new(seat, Address(id, member, session), typed, errors)).WithStatus(errors);
    }

    private static async Task<IResult> FollowAsync(
        HttpContext http,
        Guid id,
        Guid member,
        Guid session,
        SeeWorkspace see,
        Scoped<SeeWorkspace> seeAgain,
        LiveStream stream,
        RelayHub relays,
        RelayBenches relayed,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (await see.HandleAsync(http.User, id, member, session, cancellationToken) is not { } first) return TypedResults.NotFound();
        var hidden = new SeenWorkspace(first.Lab with { Verdict = null, Picture = null }, IsShared: false, null, [], "");
        var relayPictures = new RelayPictures(relays, time);
        http.Response.RegisterForDisposeAsync(relayPictures);
        (PracticePicture? Picture, DateTimeOffset TakenAt) surveyed = default;
        var sent = new Dictionary<string, string>();

        return stream.Of(async () =>
        {
            // Access is checked for every update, because the assignment may close and the learner may leave while the page is open.
            var seen = await seeAgain.RunAsync(again => again.HandleAsync(http.User, id, member, session, CancellationToken.None))
                ?? hidden;
            if (seen.IsShared && relayed.Find(session) is { } bench)
            {
                if (time.GetUtcNow() - surveyed.TakenAt >= RelayPictureInterval)
                    surveyed = (await relayPictures.TakeAsync(seen.Lab.Run, bench, cancellationToken), time.GetUtcNow());
                seen = seen with { Lab = seen.Lab with { Picture = surveyed.Picture } };
            }

            List<SseItem<string>> items = [];
            await AddIfChangedAsync(items, "parts", nameof(WorkspaceQuestions), WorkspaceQuestions.Of(seen));
            await AddIfChangedAsync(items, "parts", nameof(WorkspaceTasks), WorkspaceTasks.Of(seen));
            if (seen.Lab.Run.Lab.Program is not null)
                await AddIfChangedAsync(items, "parts", nameof(WorkspaceProgram), WorkspaceProgram.Of(seen));
            await AddIfChangedAsync(items, "parts", nameof(WorkspaceTerminals), WorkspaceTerminals.Of(seen));
            await AddIfChangedAsync(items, "picture", nameof(WorkspacePicture), WorkspacePicture.Of(seen));
            return items;
        });

        async Task AddIfChangedAsync(List<SseItem<string>> items, string kind, string part, RenderFragment content)
        {
            string html = await Fragment.RenderAsync(http.RequestServices, content);
            if (html != sent.GetValueOrDefault(part)) items.Add(new(sent[part] = html, kind));
        }
    }
}
