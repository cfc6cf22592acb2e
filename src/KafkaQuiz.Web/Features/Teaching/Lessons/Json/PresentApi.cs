using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Teaching.Lessons.Json;

/// <summary>Leading a lesson, under <c>/api/v1/classes/{id}/present</c>.</summary>
internal static class PresentApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet("{id:guid}/present", GetAsync).WithSummary("Get the lesson as its presenter sees it, with the answers so far");
        classes.MapPost("{id:guid}/present", LeadAsync).WithSummary("Lead a lesson: ask, reveal, or call the room to a note or lab");
        classes.MapPost("{id:guid}/present/scene", PlayAsync).WithSummary("Ask the room to predict a scene, or run its next step")
            .WithMetadata(AtBench.Playground).RequireRateLimiting(RateLimits.Costly);
    }

    /// <param name="Stage">What the projector shows; null while no lesson is open.</param>
    /// <param name="Present">The learners who have a page open.</param>
    /// <param name="Enrolled">The learners who have joined the class.</param>
    /// <param name="Poll">Null at other stages, and while its question is withheld.</param>
    /// <param name="Lab">Null at other stages.</param>
    /// <param name="Exam">Null at other stages.</param>
    internal sealed record PresentationJson(
        [Values(typeof(LessonStage))] string? Stage, int Present, int Enrolled, PollResultJson? Poll, LabProgress? Lab, ExamBoard? Exam);

    /// <param name="Id">Of this round.</param>
    /// <param name="Phase">How much the room sees.</param>
    /// <param name="Question">The variant that everybody has.</param>
    /// <param name="Answered">How many have answered.</param>
    /// <param name="Answers">The distribution with the key, in every phase.</param>
    internal sealed record PollResultJson(
        Guid Id, [Values(typeof(PollPhase))] string Phase, QuestionJson Question, int Answered, IReadOnlyList<PollBar> Answers);

    private static async Task<Results<Ok<PresentationJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadProjection read, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, id, cancellationToken) is not { } shown) return TypedResults.NotFound();

        var result = shown.Poll is { } poll
            ? new PollResultJson(poll.Round.Id, LessonApi.Name(poll.Round.Phase), QuestionJson.Of(poll.Variant), poll.Answered, poll.Bars)
            : null;
        string? stage = shown.IsOpen ? LessonApi.Name(shown.Lesson.Stage) : null;
        return TypedResults.Ok(new PresentationJson(stage, shown.Present, shown.Enrolled, result, shown.Lab, shown.Exam));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> LeadAsync(
        HttpContext http, Guid id, LessonCommand body, LeadLesson lead, CancellationToken cancellationToken) =>
        (await lead.HandleAsync(http.User, id, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PlayAsync(
        HttpContext http, Guid id, SceneCommand body, PlayScene play, CancellationToken cancellationToken) =>
        (await play.HandleAsync(http.User, id, body, SentId.ForNew(http), cancellationToken)).ToApi();
}
