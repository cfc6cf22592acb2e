using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Content.MockExams;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.MockExams;

/// <summary>What <c>/api/v1/mock-exams</c> adds to the calls of an attempt, which save, submit and read a mock exam too.</summary>
internal static class MockExamApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var exams = api.MapGroup("/mock-exams").WithTags("attempts");
        exams.MapGet("", ListAsync).WithSummary("List the mock exams with their areas, and your attempts at them");
        exams.MapPost("", StartAsync).WithSummary("Start a mock exam as an attempt, or get the one that is in progress");
        exams.MapGet("{id:guid}", GetAsync).WithSummary("Get a mock exam's closing time, flagged questions and scores by area");
        exams.MapPut("{id:guid}/flags/{position:int}", FlagAsync).WithSummary("Flag a question of a mock exam to come back to it");
        exams.MapDelete("{id:guid}/flags/{position:int}", UnflagAsync).WithSummary("Remove the flag of a question");
    }

    /// <param name="Exams">The exams on offer.</param>
    /// <param name="Attempts">Your attempts at them, newest first.</param>
    /// <param name="Notice">What a mock exam is not. Show it to learners.</param>
    internal sealed record ListJson(IReadOnlyList<OfferJson> Exams, IReadOnlyList<AttemptSummaryJson> Attempts, string Notice);

    /// <param name="Id">The exam's id.</param>
    /// <param name="Title">In the request's language.</param>
    /// <param name="Minutes">The time limit.</param>
    /// <param name="Areas">What it asks.</param>
    internal sealed record OfferJson(string Id, string Title, int Minutes, IReadOnlyList<AreaJson> Areas);

    /// <param name="Id">The area's id.</param>
    /// <param name="Title">In the request's language.</param>
    /// <param name="Questions">How many questions its weight gives it.</param>
    /// <param name="Sections">The sections that it asks.</param>
    internal sealed record AreaJson(string Id, string Title, int Questions, IReadOnlyList<string> Sections);

    /// <param name="Id">Client-generated id of the attempt; if omitted, the server generates one.</param>
    /// <param name="Exam">The id of an exam on offer.</param>
    internal sealed record StartJson(Guid? Id, string Exam);

    /// <param name="Attempt">The attempt.</param>
    /// <param name="ClosesAt">When it stops accepting answers, UTC.</param>
    /// <param name="Flagged">The positions of the flagged questions. They are kept until you start the next mock exam.</param>
    /// <param name="Areas">Empty until it is submitted.</param>
    /// <param name="StudyFirst">The section in which most points were lost; null until it is submitted, or if none was.</param>
    internal sealed record SittingJson(
        AttemptSummaryJson Attempt, DateTimeOffset ClosesAt, IReadOnlyList<int> Flagged, IReadOnlyList<AreaScoreJson> Areas,
        string? StudyFirst);

    /// <param name="Id">The area's id.</param>
    /// <param name="Title">In the request's language.</param>
    /// <param name="Questions">How many of its questions count, each with one point.</param>
    /// <param name="Points">Points earned, as an exact fraction.</param>
    /// <param name="WeakestSection">The section in which most points were lost; null if none was.</param>
    internal sealed record AreaScoreJson(string Id, string Title, int Questions, string Points, string? WeakestSection);

    private static async Task<Ok<ListJson>> ListAsync(
        HttpContext http, CurrentCourse course, ReadMockExams exams, CancellationToken cancellationToken)
    {
        var attempts = await exams.HandleAsync(http.User.UserId(), cancellationToken);
        return TypedResults.Ok(new ListJson(
            [.. course.Content.MockExams.Select(Describe)], attempts.ConvertAll(AttemptSummaryJson.Of), Words.MockExamDisclaimer));
    }

    private static OfferJson Describe(MockExam exam) => new(
        exam.Id,
        exam.Title.Shown(),
        MockExam.Minutes,
        [.. exam.Areas.Zip(MockExamDraw.Apportion(exam), (area, count) => new AreaJson(area.Id, area.Title.Shown(), count, area.Sections))]);

    private static async Task<Results<Created<AttemptJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, StartJson body, StartMockExam start, AttemptReader reader, TimeProvider time, CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        var newId = body.Id ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow());
        var started = await start.HandleAsync(learner, newId, body.Exam, cancellationToken);
        return await AttemptApi.BegunAsync(started, learner, reader, cancellationToken);
    }

    private static async Task<Results<Ok<SittingJson>, ProblemHttpResult>> GetAsync(
        HttpContext http, Guid id, SubmitAttempt submit, CurrentCourse course, CancellationToken cancellationToken)
    {
        if (await submit.ReadAsync(http.User.UserId(), id, cancellationToken) is not { IsMockExam: true } run) return AttemptApi.NoSuchAttempt();
        var scores = AreaScore.List(run, course.Content);
        var areas = scores.ConvertAll(score =>
            new AreaScoreJson(score.Area.Id, score.Area.Title.Shown(), score.Questions, score.Points.ToString(), score.WeakestSection));
        string? studyFirst = AreaScore.FindStudyFirst(run);
        return TypedResults.Ok(new SittingJson(AttemptSummaryJson.Of(run.Attempt), run.ClosesAt!.Value, run.Flagged, areas, studyFirst));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> FlagAsync(
        HttpContext http, Guid id, int position, FlagQuestion flag, CancellationToken cancellationToken) =>
        ToResult(await flag.HandleAsync(http.User.UserId(), id, position, isFlagged: true, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> UnflagAsync(
        HttpContext http, Guid id, int position, FlagQuestion flag, CancellationToken cancellationToken) =>
        ToResult(await flag.HandleAsync(http.User.UserId(), id, position, isFlagged: false, cancellationToken));

    private static Results<NoContent, ProblemHttpResult> ToResult(SaveStatus status) => status switch
    {
        SaveStatus.Saved => TypedResults.NoContent(),
        SaveStatus.Submitted => AttemptApi.AlreadySubmitted(),
        SaveStatus.NoSuchItem => AttemptApi.Problem(400, T("해당 번호의 문제가 없습니다.", "There is no question at that position.")),
        _ => AttemptApi.NoSuchAttempt(),
    };
}
