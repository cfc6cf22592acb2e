using System.Globalization;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Teaching.Lessons.Pages;

/// <summary>The projector page and its forms. With <c>?view=presenter</c> it is the presenter view, which the room must not see.</summary>
internal static class PresentPages
{
    public const string PresenterQuery = "?view=presenter";

    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet("{id:guid}/present", (HttpContext http, Guid id, ShowProjection page) => page.HandleAsync(http, id, []));
        classes.MapPost("{id:guid}/present", LeadAsync);
        classes.MapPost("{id:guid}/present/scene", PlayAsync).WithMetadata(AtBench.Playground).RequireRateLimiting(RateLimits.Costly);
        classes.MapPost("{id:guid}/present/announcements/{assignment:guid}", AnnounceAsync).TakeOnce();
        classes.MapGet("{id:guid}/present/changes", ProjectorStream.OpenAsync);
        classes.MapGet("{id:guid}/present/changes/{session:guid}", ProjectorStream.OpenAsync).WithMetadata(AtBench.SeenLive);
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/present";

    public static bool IsPresenterView(HttpRequest request) => request.Query["view"] == "presenter";

    private static async Task<IResult> LeadAsync(
        HttpContext http, Guid id, IFormCollection form, LeadLesson lead, ShowProjection page, CancellationToken cancellationToken)
    {
        // A button has one value, such as "ask:4.3/idle-consumer".
        string[] pressed = form["do"].ToString().Split(':', 2);
        string[]? approved = form.ContainsKey("reviewed") ? [.. form["approved"].OfType<string>()] : null;
        var command = new LessonCommand(pressed[0], pressed.ElementAtOrDefault(1) ?? form["target"], form["text"], approved);
        var answer = await lead.HandleAsync(http.User, id, command, cancellationToken);
        return await RespondAsync(http, id, page, answer, fragment: command.Action == "section" ? "#ask" : "");
    }

    private static async Task<IResult> PlayAsync(
        HttpContext http, Guid id, IFormCollection form, PlayScene play, ShowProjection page, CancellationToken cancellationToken)
    {
        int? step = int.TryParse(form["step"], CultureInfo.InvariantCulture, out int index) ? index : null;
        var answer = await play.HandleAsync(http.User, id, new(form["scene"], step), SentId.ForNew(http), cancellationToken);
        return await RespondAsync(http, id, page, answer);
    }

    private static async Task<IResult> AnnounceAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, SendMessage send, ShowProjection page,
        CancellationToken cancellationToken) =>
        await RespondAsync(http, id, page, await send.HandleAsync(http.User, id, assignment, new(null, form["text"]), cancellationToken));

    private static async Task<IResult> RespondAsync<T>(
        HttpContext http, Guid id, ShowProjection page, ClassAnswer<T> answer, string fragment = "")
        where T : notnull
    {
        if (answer.IsDone) return new SeeOther(Address(id) + http.Request.QueryString + fragment);
        return answer is FormErrors errors ? await page.HandleAsync(http, id, errors) : TypedResults.NotFound();
    }
}
