using System.Net.ServerSentEvents;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Messages;
using Microsoft.AspNetCore.WebUtilities;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>The live pages of a class: who is where with an assignment, who is at which lab, one learner's lab; and messages to those who are at work.</summary>
internal static class LivePages
{
    /// <summary>Id of the form that the boxes beside the names belong to.</summary>
    public const string Form = "act";

    /// <summary>What a form says in its field <c>from</c> that leads back here.</summary>
    public const string Live = "live";

    /// <summary>What a button says in <c>to</c> that is for the ticked learners alone.</summary>
    public const string Chosen = "chosen";

    /// <summary>The query parameter and form field with the key of the sitting that is shown.</summary>
    public const string SittingField = "sitting";

    /// <summary>The query parameter that says for how many selected learners an attempt was submitted.</summary>
    public const string SubmittedParameter = "submitted";

    /// <summary>Kind of event that holds parts of a page.</summary>
    private const string Parts = "parts";

    public static void Map(IEndpointRouteBuilder site, IEndpointRouteBuilder classes)
    {
        ClassLivePages.Map(classes);
        ProctorActions.Map(classes);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/live", ShowAsync);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/live/changes", FollowAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/messages", SendAsync).TakeOnce();
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/admissions", AdmitAsync);
        // The page after a mistake, when it is loaded again.
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/messages", ShowAsync);
        classes.MapGet("{id:guid}/members/{member:guid}/labs/{session:guid}", ShowLabAsync).WithMetadata(AtBench.Seen);
        classes.MapGet("{id:guid}/members/{member:guid}/labs/{session:guid}/changes", FollowLabAsync).WithMetadata(AtBench.SeenLive);
        site.MapPost("/messages/{message:guid}/read", ReadAsync).RequireAuthorization();
    }

    public static string Address(Guid id, Guid assignment) => $"{ClassPages.Address(id)}/assignments/{assignment}/live";

    /// <summary>One learner's lab.</summary>
    public static string LabAddress(Guid id, Guid member, Guid session) => $"{ClassPages.Address(id)}/members/{member}/labs/{session}";

    /// <summary>Where a form leads that stands here and elsewhere.</summary>
    public static string Back(IFormCollection form, Guid id, Guid assignment, string otherwise) =>
        form["from"] == Live ? AsShown(Address(id, assignment), form) : otherwise;

    /// <summary>Keeps an address on the sitting, the search and the page that a form showed.</summary>
    public static string AsShown(string address, IFormCollection form) => LiveSlice.Keep(InSitting(address, form[SittingField]), form);

    /// <summary>Keeps an address on the sitting that a board shows, if the exam has several.</summary>
    public static string InSitting(string address, LiveBoard board) =>
        InSitting(address, board.Sittings.Count > 1 ? board.Sitting?.GetKey() : null);

    public static string InSitting(string address, string? key) =>
        string.IsNullOrEmpty(key) ? address : QueryHelpers.AddQueryString(address, SittingField, key);

    /// <summary>Whom "everybody" means on a form: the learners of the sitting that it showed. Null if it names none.</summary>
    public static async Task<List<Guid>?> ListSittingAsync(
        HttpContext http, IFormCollection form, Guid id, Guid assignment, ReadLive read)
    {
        if (!form.ContainsKey(SittingField)) return null;
        var live = await read.HandleAsync(http.User, id, assignment, http.RequestAborted);
        var sitting = live?.Board.Sittings.FirstOrDefault(board => board.Sitting!.GetKey() == form[SittingField]);
        return [.. sitting?.Rows.Select(row => row.Member) ?? []];
    }

    /// <summary>Members who are ticked; what is no id is nobody.</summary>
    public static List<Guid> Members(IFormCollection form) => [.. form["member"].Select(one => Guid.TryParse(one, out var member) ? member : Guid.Empty)];

    public static string? ReadSittingKey(HttpRequest request) =>
        request.HasFormContentType && request.Form.TryGetValue(SittingField, out var key) ? key : request.Query[SittingField];

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, Guid assignment, int? given, int? handedIn, ShowLivePage page) =>
        page.HandleAsync(http, id, assignment, [], given: GivenTime.From(given, handedIn));

    private static async Task<IResult> SendAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, SendMessage send, ReadLive read, ShowLivePage page,
        CancellationToken cancellationToken)
    {
        var chosen = Members(form);
        var typed = new MessageForm(form["all"] == "1" ? null : chosen, form["text"]);
        var message = typed with { Members = typed.Members ?? await ListSittingAsync(http, form, id, assignment, read) };
        return await send.HandleAsync(http.User, id, assignment, message, cancellationToken) switch
        {
            int => new SeeOther(AsShown($"{Address(id, assignment)}#{LivePage.Messages}", form)),
            FormErrors errors => await page.HandleAsync(http, id, assignment, errors, typed),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> AdmitAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, AdmitLearners admit, ShowLivePage page,
        CancellationToken cancellationToken) =>
        await admit.HandleAsync(http.User, id, assignment, new(Members(form), form["admitted"] != "0"), cancellationToken) switch
        {
            int => new SeeOther(AsShown($"{Address(id, assignment)}#admissions", form)),
            FormErrors errors => await page.HandleAsync(http, id, assignment, errors),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> FollowAsync(HttpContext http, Guid id, Guid assignment, ReadLive read, LiveBoards boards, LiveStream stream, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, id, assignment, cancellationToken) is not (var seat, _)) return TypedResults.NotFound();
        string? sitting = ReadSittingKey(http.Request);
        LiveBoard? lastRead = null;
        LiveBoard? shown = null;
        var query = http.Request.Query;
        int pages = 0;
        string last = "";
        return stream.Of(async () =>
        {
            // The same object where nothing was read since; null where the assignment was deleted.
            if (await boards.OfAsync(id, assignment) is not { } whole || ReferenceEquals(whole, lastRead)) return [];
            lastRead = whole;
            var board = whole.GetSitting(sitting);
            var slice = LiveSlice.Of(board, query);
            var page = board with { Rows = slice.Rows };
            var html = await Fragment.RenderAsync(
                http.RequestServices, LiveChanges.Of(board, seat, slice, slice.Pages != pages, page.NewTo(shown)));
            (shown, pages) = (page, slice.Pages);
            return html == last ? [] : [new SseItem<string>(last = html, Parts)];
        });
    }

    private static async Task<IResult> ShowLabAsync(
        HttpContext http, Guid id, Guid member, Guid session, SeeLab see, SeeWorkspace workspaces, FindLogAddress logs,
        CancellationToken cancellationToken)
    {
        if (await see.HandleAsync(http.User, id, member, session, cancellationToken) is not { } seen) return TypedResults.NotFound();
        var workspace = await workspaces.HandleAsync(http.User, id, member, session, cancellationToken);
        string? log = await logs.HandleAsync(seen.Entry.Member, seen.Run, cancellationToken);
        return SeenLabPage.Render(new() { Seen = seen, HasWorkspace = workspace is not null, LogAddress = log });
    }

    private static async Task<IResult> FollowLabAsync(
        HttpContext http, Guid id, Guid member, Guid session, SeeLab see, Scoped<SeeLab> seeAgain, LiveStream stream,
        CancellationToken cancellationToken)
    {
        if (await see.HandleAsync(http.User, id, member, session, cancellationToken) is null) return TypedResults.NotFound();
        var (tasks, picture) = ("", "");
        return stream.Of(async () =>
        {
            // In a scope of its own: a database context that lived as long as the page would keep what it read.
            // Access is checked again, because an assignment may close while the page is open.
            var now = await seeAgain.RunAsync(again => again.HandleAsync(http.User, id, member, session, CancellationToken.None));
            if (now is null) return [];
            List<SseItem<string>> items = [];
            var html = await Fragment.RenderAsync(http.RequestServices, SeenTasks.Of(now));
            if (html != tasks) items.Add(new(tasks = html, Parts));
            html = await Fragment.RenderAsync(http.RequestServices, SeenPicture.Of(now));
            if (html != picture) items.Add(new(picture = html, "picture"));
            return items;
        });
    }

    private static async Task<IResult> ReadAsync(HttpContext http, Guid message, IFormCollection form, OwnMessages messages, CancellationToken cancellationToken) =>
        await messages.NoteReadAsync(http.User.UserId(), message, cancellationToken) ? LocalUrl.Redirect(form["returnUrl"]) : TypedResults.NotFound();
}
