using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>The playground under <c>/api/v1</c>: the same use cases as the page.</summary>
internal static class PlaygroundApi
{
    public static void MapPlaygroundApi(this IEndpointRouteBuilder api)
    {
        var playground = api.MapGroup("/playground").WithTags("labs");
        playground.MapGet("scenes", ListPlaygroundScenes).WithSummary("List the playground's scenes");
        playground.MapGet("", GetPlaygroundAsync).WithSummary("Get your playground without starting one");
        playground.MapPost("", StartPlaygroundAsync).WithMetadata(AtBench.Playground).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Start a playground in place of your current one; returns when it is ready");
        playground.MapPost("sessions/{session:guid}/actions", ActInPlaygroundAsync).WithMetadata(AtBench.Here)
            .WithSummary("Send records, add or remove a consumer, stop or start a broker, or run a scene's step or a note's example");
        playground.MapPut("sessions/{session:guid}/prediction", PredictInPlaygroundAsync).WithSummary("Save your prediction for the scene");
    }

    /// <param name="Scene">The id of a scene; null for none.</param>
    /// <param name="Note">In place of a scene: a section or an instructor's note, which then prepares the cluster for its examples.</param>
    internal sealed record PlaygroundStartJson(string? Scene, string? Note = null);

    /// <param name="Choice">The index of one of the scene's choices, from 0.</param>
    internal sealed record PlaygroundPredictionJson(int Choice);

    /// <summary>A playground. Its session also works with the practice endpoints of lab sessions, such as the terminal.</summary>
    internal sealed record PlaygroundJson(Guid Session, PlaygroundSceneJson? Scene, int? Prediction, string? Note);

    /// <summary>A scene, whose texts are Markdown. The right choice and the explanation are null until you have predicted.</summary>
    internal sealed record PlaygroundSceneJson(
        string Id,
        string Section,
        string Title,
        string Story,
        string Question,
        IReadOnlyList<string> Choices,
        IReadOnlyList<string> Steps,
        int? RightChoice,
        string? Explanation,
        int? Level);

    /// <param name="Command">The line that was entered in the terminal; null for fast-forwarding and for a repeated request.</param>
    internal sealed record PlaygroundCommandJson(string? Command);

    private static Ok<List<PlaygroundSceneJson>> ListPlaygroundScenes(CurrentCourse course) =>
        TypedResults.Ok(course.Content.Scenes.Select(scene => ToJson(scene, hasPredicted: false)).ToList());

    private static async Task<Results<Ok<PlaygroundJson>, ProblemHttpResult>> GetPlaygroundAsync(
        HttpContext http, PlaygroundSessions playgrounds, CancellationToken cancellationToken)
    {
        if (await playgrounds.FindCurrentAsync(http.User.UserId(), cancellationToken) is not { } current) return NoPlayground();
        var scene = current.Scene is null ? null : ToJson(current.Scene, current.Prediction is not null);
        return TypedResults.Ok(new PlaygroundJson(current.Id, scene, current.Prediction, current.Note?.Section));
    }

    private static async Task<Results<Ok<PlaygroundJson>, ProblemHttpResult>> StartPlaygroundAsync(
        HttpContext http, PlaygroundStartJson body, PlaygroundSessions playgrounds, StartPlayground start,
        CancellationToken cancellationToken)
    {
        var scene = playgrounds.FindScene(body.Scene);
        if (scene is null && body.Scene is not null)
            return TypedResults.Problem(T("그런 장면이 없습니다.", "There is no such scene."), statusCode: 404);
        if (scene is not null && body.Note is not null)
            return TypedResults.Problem(T("장면과 노트 중 하나만 지정하세요.", "Give either a scene or a note."), statusCode: 422);
        var note = await playgrounds.FindNoteAsync(http.User.UserId(), body.Note, cancellationToken);
        if (note is null && body.Note is not null)
            return TypedResults.Problem(T("예제가 있는 노트가 아닙니다.", "There is no such note with examples."), statusCode: 404);

        var (user, id) = (http.User.UserId(), SentId.ForNew(http));
        return await (note is null ? start.HandleAsync(user, scene, id) : start.HandleAsync(user, note, id)) is { } problem
            ? TypedResults.Problem(problem.Shown(), statusCode: 422)
            : await GetPlaygroundAsync(http, playgrounds, cancellationToken);
    }

    private static async Task<Results<Ok<PlaygroundCommandJson>, ProblemHttpResult>> ActInPlaygroundAsync(
        HttpContext http, Guid session, PlaygroundAction body, ActInPlayground act, CancellationToken cancellationToken) =>
        await act.HandleAsync(http.User.UserId(), session, body, SentId.ForNew(http), cancellationToken) switch
        {
            null => NoPlayground(),
            { Problem: { } problem } => TypedResults.Problem(problem.Shown(), statusCode: 422),
            var outcome => TypedResults.Ok(new PlaygroundCommandJson(outcome.Command)),
        };

    private static async Task<Results<NoContent, ProblemHttpResult>> PredictInPlaygroundAsync(
        HttpContext http, Guid session, PlaygroundPredictionJson body, PlaygroundSessions playgrounds,
        CancellationToken cancellationToken) =>
        await playgrounds.PredictAsync(http.User.UserId(), session, body.Choice, cancellationToken)
            ? TypedResults.NoContent()
            : TypedResults.Problem(T("그런 플레이그라운드나 선택지가 없습니다.", "There is no such playground or choice."), statusCode: 404);

    private static PlaygroundSceneJson ToJson(PlaygroundScene scene, bool hasPredicted) => new(
        scene.Id,
        scene.Section,
        scene.Title.Shown(),
        scene.Story.Shown(),
        scene.Question.Shown(),
        [.. scene.Choices.Select(choice => choice.Text.Shown())],
        [.. scene.Steps.Select(step => step.Text.Shown())],
        hasPredicted ? scene.Choices.TakeWhile(choice => !choice.IsRight).Count() : null,
        hasPredicted ? scene.Explanation.Shown() : null,
        scene.Level?.Number);

    private static ProblemHttpResult NoPlayground() =>
        TypedResults.Problem(T("실행 중인 플레이그라운드가 없습니다.", "You have no such playground."), statusCode: 404);
}
