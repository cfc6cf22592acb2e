using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>The time of a practical exam, and handing it in: for the page and under <c>/api/v1</c>.</summary>
internal static class ExamEndpoints
{
    public static void MapExamRoutes(this IEndpointRouteBuilder site)
    {
        site.MapPost("/labs/{lab}/sessions/{session:guid}/hand-in", HandInFromPageAsync)
            .RequireAuthorization().RequireRateLimiting(RateLimits.Costly).ExcludeFromDescription();
        site.MapGet("/lab-sessions/{session:guid}/exam/changes", FollowTimeAsync).RequireAuthorization().ExcludeFromDescription();
    }

    public static void MapExamApi(this RouteGroupBuilder sessions)
    {
        sessions.MapGet("exam", GetTimeAsync)
            .WithSummary("Get a practical exam's end time by the server's clock, and unread messages from your instructors");
        sessions.MapPost("exam/hand-in", HandInAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Grade all labs of a practical exam one last time and end it early; if that fails, the exam continues");
    }

    /// <summary>
    /// The timing of a practical exam. It has the same fields as a quiz attempt's time, so one countdown script can handle both.
    /// </summary>
    /// <param name="Now">The server's time.</param>
    /// <param name="ClosesAt">When the learner's time runs out, including extra time.</param>
    /// <param name="SubmittedAt">When the learner submitted early; null if they have not.</param>
    /// <param name="Messages">Unread messages from class staff.</param>
    internal sealed record PracticalExamTimeJson(
        DateTimeOffset Now, DateTimeOffset ClosesAt, DateTimeOffset? SubmittedAt, IReadOnlyList<StaffMessage> Messages)
    {
        /// <summary>Why a running attempt ends when it does, as text for the learner; null if they have the usual time.</summary>
        public string? EndReason { get; init; }

        /// <summary>The labs of the exam, which share this time and are handed in together.</summary>
        public IReadOnlyList<ExamSessionJson> Parts { get; init; } = [];
    }

    /// <summary>A lab of a practical exam.</summary>
    /// <param name="Lab">The lab's id.</param>
    /// <param name="Weight">Its share of the exam, beside the weights of the other labs.</param>
    /// <param name="Session">Your session of it. Except for the first, it has no cluster until you start its practice cluster.</param>
    internal sealed record ExamSessionJson(string Lab, int Weight, Guid Session);

    private static async Task<IResult> HandInFromPageAsync(
        HttpContext http, string lab, Guid session, HandInExam handIn, LabView view, CancellationToken cancellationToken) =>
        await handIn.HandleAsync(http.User.UserId(), session, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Refusal: { } refusal } => await LabPages.ViewAsync(http, lab, view, refusal, null, cancellationToken),
            _ => new SeeOther(LabPages.Address(lab)),
        };

    private static async Task<Results<NoContent, ProblemHttpResult>> HandInAsync(
        HttpContext http, Guid session, HandInExam handIn, CancellationToken cancellationToken) =>
        await handIn.HandleAsync(http.User.UserId(), session, cancellationToken) switch
        {
            null => NoExam(),
            { Refusal: { } refusal } => TypedResults.Problem(refusal, statusCode: StatusCodes.Status409Conflict),
            _ => TypedResults.NoContent(),
        };

    private static async Task<Results<Ok<PracticalExamTimeJson>, ProblemHttpResult>> GetTimeAsync(
        HttpContext http, Guid session, ReadExamTime read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User.UserId(), session, cancellationToken) is { } time ? TypedResults.Ok(time) : NoExam();

    private static async Task<IResult> FollowTimeAsync(
        HttpContext http, Guid session, LabExams exams, Scoped<ReadExamTime> times, ClockStreams streams,
        CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        if (await exams.FindAsync(learner, session, cancellationToken) is not { } exam) return TypedResults.NotFound();
        var clock = new FollowedClock(
            exam.AssignmentId, exam.MemberId,
            async cancel => await times.RunAsync(read => read.HandleAsync(learner, session, cancel)));
        return streams.Open(http.User, clock);
    }

    private static ProblemHttpResult NoExam() =>
        TypedResults.Problem(T("해당 실기 시험을 찾을 수 없습니다.", "There is no such practical exam."), statusCode: StatusCodes.Status404NotFound);
}
