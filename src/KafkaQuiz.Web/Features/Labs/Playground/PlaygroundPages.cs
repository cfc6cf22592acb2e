using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>The playground's page and its own forms. Its terminals, files and brokers use those of <see cref="PracticePages"/>.</summary>
internal static class PlaygroundPages
{
    public const string Address = "/playground";

    public static string AddressOf(PlaygroundScene? scene) => scene is null ? Address : $"{Address}?scene={scene.Id}";

    public static void MapPlaygroundRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup(Address).ExcludeFromDescription().WithMetadata(AtBench.Playground);
        pages.MapGet("", OpenAsync);
        pages.MapPost("", StartAsync).RequireRateLimiting(RateLimits.Costly);

        var own = pages.MapGroup("sessions/{session:guid}").RequireAuthorization();
        own.MapPost("actions", ActAsync);
        own.MapPost("prediction", PredictAsync);

        // A refused form is shown at its own address, which people open again from their history.
        own.MapGet("{form}", () => new SeeOther(Address));
    }

    private static async Task<IResult> OpenAsync(
        HttpContext http, string? scene, PlaygroundSessions playgrounds, ReadPlaygroundPage page, CancellationToken cancellationToken)
    {
        var wanted = playgrounds.FindScene(scene);
        if (wanted is null && scene is not null) return TypedResults.NotFound();
        return await page.HandleAsync(http, wanted, null, cancellationToken);
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, IFormCollection form, Guests guests, PlaygroundSessions playgrounds, StartPlayground start,
        ActInPlayground act, PracticeBenches benches, Scoped<ReadPlaygroundPage> pages, CancellationToken cancellationToken)
    {
        if (form.ContainsKey("note"))
            return await StartNoteAsync(http, form, guests, playgrounds, start, act, benches, pages, cancellationToken);

        var scene = playgrounds.FindScene(form["scene"]);
        if (scene is null && !string.IsNullOrEmpty(form["scene"])) return TypedResults.NotFound();
        if (await guests.EnsureUserAsync(http) is not { } user) return SignIn(AddressOf(scene));

        return await start.HandleAsync(user, scene, SentId.ForNew(http)) is { } problem ? Refuse(scene, problem) : new SeeOther(Address);
    }

    /// <summary>Runs an example, in the note's playground if the user has that already. Without an example, it starts over.</summary>
    private static async Task<IResult> StartNoteAsync(
        HttpContext http, IFormCollection form, Guests guests, PlaygroundSessions playgrounds, StartPlayground start,
        ActInPlayground act, PracticeBenches benches, Scoped<ReadPlaygroundPage> pages, CancellationToken cancellationToken)
    {
        var note = await playgrounds.FindNoteAsync(http.User.FindUserId() ?? Guid.Empty, form["note"], cancellationToken);
        bool hasExample = form.ContainsKey("step");
        if (note is null || (hasExample && !RunNoteExample.Exists(note, ReadNumber(form["step"])))) return TypedResults.NotFound();
        if (await guests.EnsureUserAsync(http) is not { } user) return SignIn($"/sections/{note.Section}");

        var current = await playgrounds.FindCurrentAsync(user, cancellationToken);
        bool continues = hasExample
            && current?.Note?.Section == note.Section
            && !benches.IsDamaged(current.Id)
            && await benches.HasAsync(current.Id, cancellationToken);
        if (!continues)
        {
            if (await start.HandleAsync(user, note, SentId.ForNew(http)) is { } problem) return Refuse(null, problem);
            current = await playgrounds.FindCurrentAsync(user, cancellationToken);
        }

        return hasExample && current is not null
            ? await ActAsync(http, current.Id, form, act, benches, pages, cancellationToken)
            : new SeeOther(Address);
    }

    private static RedirectHttpResult SignIn(string back) => TypedResults.LocalRedirect($"/sign-in?returnUrl={Uri.EscapeDataString(back)}");

    private static RazorComponentResult<PlaygroundStart> Refuse(PlaygroundScene? scene, LocalizedText problem) =>
        PlaygroundStart.Render(new() { Scene = scene, Problem = problem.Shown() }, StatusCodes.Status422UnprocessableEntity);

    private static async Task<IResult> ActAsync(
        HttpContext http, Guid session, IFormCollection form, ActInPlayground act, PracticeBenches benches,
        Scoped<ReadPlaygroundPage> pages, CancellationToken cancellationToken)
    {
        // Not "action": a field of that name hides the form's own property from scripts.
        var request = new PlaygroundAction(
            form["do"], ReadNumber(form["records"]), form["key"], form["group"], ReadNumber(form["broker"]), ReadNumber(form["step"]),
            form["line"]);
        if (await act.HandleAsync(http.User.UserId(), session, request, SentId.ForNew(http), cancellationToken) is not { } outcome)
            return TypedResults.NotFound();

        bool isFromScript = http.Request.Headers.ContainsKey("X-Quiet");
        if (outcome.Problem?.Shown() is { } problem)
        {
            return isFromScript
                ? TypedResults.Problem(problem, statusCode: StatusCodes.Status422UnprocessableEntity)
                : await pages.RunAsync(page => page.HandleAsync(http, null, problem, cancellationToken));
        }

        if (isFromScript) return TypedResults.Ok(new PlaygroundApi.PlaygroundCommandJson(outcome.Command));

        // Without a script the next page is all that the user sees, so it should have the command's output.
        if (benches.FindAwake(session) is { } bench) await ActInPlayground.WaitForPromptAsync(bench, cancellationToken);
        return new SeeOther(request.Action == PlaygroundAction.RunExample ? $"{Address}#example-{request.Step}" : Address);
    }

    private static async Task<IResult> PredictAsync(
        HttpContext http, Guid session, IFormCollection form, PlaygroundSessions playgrounds, CancellationToken cancellationToken) =>
        await playgrounds.PredictAsync(http.User.UserId(), session, ReadNumber(form["choice"]) ?? -1, cancellationToken)
            ? new SeeOther(Address + "#scene-steps")
            : TypedResults.NotFound();

    private static int? ReadNumber(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out int number) ? number : null;
}
