using System.Text.Json;
using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Insights.Levels.Json;

/// <summary>A learner's level checks under <c>/api/v1/level-checks</c>.</summary>
internal static class LevelApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var checks = api.MapGroup("/level-checks").WithTags("level checks");
        checks.MapGet("", ListAsync).WithSummary("List your level checks, newest first, and those that your classes assigned");
        checks.MapPost("", StartAsync).WithSummary("Start a level check, or get the one that you have already started");
        checks.MapGet("{id:guid}", GetAsync).WithSummary("Get the open question of a level check, or its result");
        checks.MapPut("{id:guid}/answers/{position:int}", AnswerAsync).WithSummary("Answer the open question and get the next one");
        checks.MapPost("{id:guid}/finish", FinishAsync).WithSummary("End a level check early");
    }

    /// <param name="Checks">Your checks, newest first.</param>
    /// <param name="Assigned">The checks of your classes that are open, or that you have started.</param>
    internal sealed record LevelStatusJson(IReadOnlyList<LevelSummaryJson> Checks, IReadOnlyList<AssignedLevelJson> Assigned);

    /// <param name="Id">The check's id.</param>
    /// <param name="StartedAt">UTC.</param>
    /// <param name="FinishedAt">UTC; null while it runs.</param>
    /// <param name="Answered">The number of answers so far, at most 25.</param>
    /// <param name="Chapters">The result; null while it runs.</param>
    /// <param name="Begin">The chapter to begin with; null while it runs, or if all are known.</param>
    internal sealed record LevelSummaryJson(
        Guid Id, DateTimeOffset StartedAt, DateTimeOffset? FinishedAt, int Answered, IReadOnlyList<ChapterLevelJson>? Chapters, int? Begin);

    /// <param name="Chapter">The chapter's number.</param>
    /// <param name="Level">How well the chapter is known.</param>
    /// <param name="Answers">How many of its questions were answered.</param>
    internal sealed record ChapterLevelJson(int Chapter, [Values(typeof(ChapterLevel))] string Level, int Answers);

    /// <param name="Round">The id with which to start it.</param>
    /// <param name="ClassId">The class.</param>
    /// <param name="Phase">Whether it is the check before or after the course.</param>
    /// <param name="ClosesAt">UTC; null if it stays open.</param>
    /// <param name="Check">The id of your check for it; null before you start.</param>
    internal sealed record AssignedLevelJson(
        Guid Round, Guid ClassId, [Values(typeof(LevelPhase))] string Phase, DateTimeOffset? ClosesAt, Guid? Check);

    /// <param name="Check">The check.</param>
    /// <param name="Next">The open question; null if none is left.</param>
    /// <param name="Earlier">For a finished check, the one before it; otherwise null.</param>
    internal sealed record LevelCheckJson(LevelSummaryJson Check, OpenQuestionJson? Next, LevelSummaryJson? Earlier);

    /// <param name="Position">Starting at 1.</param>
    /// <param name="Version">Send it back with the answer.</param>
    /// <param name="Question">The question, without its key.</param>
    internal sealed record OpenQuestionJson(int Position, string Version, QuestionJson Question);

    /// <param name="Round">The <c>round</c> of a check that a class assigned; omit it for a check of your own.</param>
    internal sealed record StartLevelJson(Guid? Round);

    /// <param name="Version">The <c>version</c> of the open question.</param>
    /// <param name="Response">Fields by name, as in an attempt; null or omitted for "I don't know".</param>
    internal sealed record LevelAnswerJson(string? Version, JsonElement? Response = null);

    private static async Task<Ok<LevelStatusJson>> ListAsync(
        HttpContext http, ReadLevelStatus read, ClassAccess access, CurrentCourse course, CancellationToken cancellationToken)
    {
        var seats = await access.OfAsync(http.User, all: false, cancellationToken);
        var status = await read.HandleAsync(http.User.UserId(), seats, cancellationToken);
        var assigned = status.Assigned.Select(one => new AssignedLevelJson(
            one.Round.Id, one.Class.Id, LevelTexts.Key(one.Round.Phase), one.Round.ClosesAt, one.Run?.Check.Id));
        return TypedResults.Ok(new LevelStatusJson([.. status.Runs.Select(run => Summarise(run, course.Content))], [.. assigned]));
    }

    private static async Task<Results<Ok<LevelCheckJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, StartLevelJson? body, StartLevelCheck start, ReadLevelChecks checks, CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var started = await start.HandleAsync(http.User, http.User.UserId(), body?.Round, cancellationToken);
        if (started is Guid check) return await GetAsync(http, check, checks, course, cancellationToken);
        return started is FormErrors errors ? AttemptApi.Problem(StatusCodes.Status422UnprocessableEntity, errors[""]) : NoSuchCheck();
    }

    private static async Task<Results<Ok<LevelCheckJson>, ProblemHttpResult>> GetAsync(
        HttpContext http, Guid id, ReadLevelChecks checks, CurrentCourse course, CancellationToken cancellationToken)
    {
        var view = await checks.FindAsync(http.User.UserId(), id, cancellationToken);
        if (view is null) return NoSuchCheck();

        var content = course.Content;
        return TypedResults.Ok(new LevelCheckJson(
            Summarise(view.Run, content),
            view.Question is { } question ? new(view.Position, question.ContentHash, QuestionJson.Of(question)) : null,
            view.Earlier is { } earlier ? Summarise(earlier, content) : null));
    }

    private static async Task<Results<Ok<LevelCheckJson>, ProblemHttpResult>> AnswerAsync(
        HttpContext http, Guid id, int position, LevelAnswerJson body, AnswerLevelCheck answer, ReadLevelChecks checks,
        CurrentCourse course, CancellationToken cancellationToken)
    {
        Response? response = null;
        if (body.Version is null || (body.Response is { } given && !Response.TryRead(given, out response)))
        {
            return AttemptApi.Problem(StatusCodes.Status400BadRequest, T(
                "version이 있어야 하고, response는 필드 이름과 문자열(또는 문자열 배열)로 된 객체여야 합니다.",
                "version is required, and response must be an object of field names and strings (or arrays of strings)."));
        }

        var (outcome, problem) = await answer.HandleAsync(http.User.UserId(), id, new(position, body.Version, response), cancellationToken);
        return outcome switch
        {
            AnswerLevelCheck.Outcome.Stale => AttemptApi.Problem(StatusCodes.Status409Conflict, problem!),
            AnswerLevelCheck.Outcome.Refused => AttemptApi.Problem(StatusCodes.Status422UnprocessableEntity, problem!),
            _ => await GetAsync(http, id, checks, course, cancellationToken),
        };
    }

    private static async Task<Results<Ok<LevelCheckJson>, ProblemHttpResult>> FinishAsync(
        HttpContext http, Guid id, AnswerLevelCheck answer, ReadLevelChecks checks, CurrentCourse course,
        CancellationToken cancellationToken) =>
        await answer.FinishAsync(http.User.UserId(), id, cancellationToken)
            ? await GetAsync(http, id, checks, course, cancellationToken)
            : NoSuchCheck();

    private static ProblemHttpResult NoSuchCheck() =>
        AttemptApi.Problem(StatusCodes.Status404NotFound, T("해당 수준 진단을 찾을 수 없습니다.", "There is no such level check."));

    private static LevelSummaryJson Summarise(LevelRun run, CourseContent content)
    {
        LevelMap? map = run.IsFinished ? run.GetMap(content) : null;
        var chapters = map?.Chapters.Select(one => new ChapterLevelJson(one.Chapter, LevelTexts.Key(one.Level), one.Answers)).ToList();
        return new(run.Check.Id, run.Check.StartedAt, run.Check.FinishedAt, run.Answers.Count, chapters, map?.Begin);
    }
}
