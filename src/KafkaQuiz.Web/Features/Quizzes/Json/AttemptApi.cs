using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes.MockExams;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>Attempts under <c>/api/v1/attempts</c>: the same use cases as the pages. Saving is <see cref="SaveApi"/>.</summary>
internal static class AttemptApi
{
    public static void MapAttemptApi(this IEndpointRouteBuilder api)
    {
        var attempts = api.MapGroup("/attempts").WithTags("attempts").AddEndpointFilter(DeviceLog.FilterAsync);
        attempts.MapGet("", ListAsync).WithSummary("List your attempts, newest first");
        attempts.MapPost("", StartAsync).WithSummary("Start a practice or a chapter quiz; reusing an id returns the same attempt");
        attempts.MapGet("{id:guid}", GetAsync).WithSummary("Get an attempt with its questions and answers, and its outcomes once released");
        attempts.MapPost("{id:guid}/items/{position:int}/check", CheckAsync)
            .WithSummary("Grade one answer immediately, in a practice with feedback after each question");
        attempts.MapPost("{id:guid}/items/{position:int}/tries", TryAgainAsync)
            .WithSummary("Retry a checked question without changing its grade, or reveal the answer");
        attempts.MapPost("{id:guid}/submit", SubmitAsync).WithSummary("Submit an attempt; submitting again has no effect");
        attempts.MapPost("{id:guid}/retry", RetryAsync).WithSummary("Start a practice with the questions you missed");
        SaveApi.Map(attempts);
        ClockApi.Map(attempts);
        MockExamApi.Map(api);
    }

    /// <param name="Id">Client-generated id (any UUID); if omitted, the server generates one.</param>
    /// <param name="Kind">What to start.</param>
    /// <param name="Scope">Section (<c>4.3</c>) or chapter (<c>4</c>).</param>
    /// <param name="Feedback"><c>each</c> or <c>end</c> (default); a quiz is always <c>end</c>.</param>
    internal sealed record StartJson(
        Guid? Id,
        [Values(typeof(AttemptNames), From = nameof(AttemptNames.OwnKinds))] string Kind,
        string Scope,
        [Values(typeof(FeedbackTiming))] string? Feedback)
    {
        /// <summary>
        /// Maximum number of questions in a practice, 1 to 20. Defaults to 10 for a section and 15 for a chapter. A quiz sets its own
        /// number.
        /// </summary>
        public int? Questions { get; init; }
    }

    /// <param name="Id">Client-generated id for the new attempt; if omitted, the server generates one.</param>
    internal sealed record RetryJson(Guid? Id);

    /// <param name="Response">Fields by name, as when saving.</param>
    /// <param name="Tell">Stops retrying and reveals the answer. No response is needed in that case.</param>
    internal sealed record TryJson(JsonElement Response, bool Tell = false);

    /// <param name="Attempts">At most 30.</param>
    /// <param name="Before">Value of <c>before</c> for the next page; null on the last page.</param>
    internal sealed record ListJson(IReadOnlyList<AttemptSummaryJson> Attempts, string? Before);

    private static async Task<Results<Ok<ListJson>, ProblemHttpResult>> ListAsync(
        HttpContext http, ListAttempts list, string? before, CancellationToken cancellationToken)
    {
        DateTimeOffset? limit = null;
        if (before is not null)
        {
            if (!DateTimeOffset.TryParse(before, CultureInfo.InvariantCulture, out var parsed))
                return Problem(400, T("before는 앞 응답의 before 값이어야 합니다.", "before must be the before value from the previous response."));
            limit = parsed;
        }

        var (attempts, more) = await list.HandleAsync(http.User.UserId(), limit, cancellationToken);
        return TypedResults.Ok(new ListJson(
            [.. attempts.Select(AttemptSummaryJson.Of)], more ? attempts[^1].StartedAt.ToString("O", CultureInfo.InvariantCulture) : null));
    }

    private static async Task<Results<Created<AttemptJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, StartJson body, StartAttempt start, AttemptReader reader, TimeProvider time, CancellationToken cancellationToken)
    {
        if (!AttemptNames.TryParse(body.Kind, out var kind))
        {
            string kinds = string.Join(", ", AttemptNames.OwnKinds);
            return Problem(400, T($"kind는 {kinds} 중 하나여야 합니다.", $"kind must be one of {kinds}."));
        }

        if (body.Feedback is not (null or "each" or "end")) return Problem(400, T("feedback은 each 또는 end여야 합니다.", "feedback must be each or end."));
        if (body.Questions is < 1 or > QuestionDraw.Longest) return Problem(400, WrongLength);
        var learner = http.User.UserId();
        var request = new StartAttempt.Request(
            body.Id ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow()), kind, body.Scope, body.Feedback == "each" ? FeedbackTiming.Each : FeedbackTiming.End)
        {
            Length = body.Questions,
        };
        return await BegunAsync(await start.HandleAsync(learner, request, cancellationToken), learner, reader, cancellationToken);
    }

    private static async Task<Results<Created<AttemptJson>, ProblemHttpResult>> RetryAsync(
        HttpContext http, Guid id, RetryJson? body, RetryWrong retry, AttemptReader reader, TimeProvider time, CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        var started = await retry.HandleAsync(learner, id, body?.Id ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow()), cancellationToken);
        return started.HasValue ? await BegunAsync(started.Value, learner, reader, cancellationToken) : NoSuchAttempt();
    }

    internal static async Task<Results<Created<AttemptJson>, ProblemHttpResult>> BegunAsync(
        StartAttempt.Result started, Guid learner, AttemptReader reader, CancellationToken cancellationToken) =>
        started switch
        {
            // Only an attempt that was there before is read.
            StartAttempt.Started(var id, var run) => TypedResults.Created(
                $"/api/v1/attempts/{id}", AttemptJson.Of(run ?? (await reader.FindAsync(learner, id, cancellationToken))!)),
            StartAttempt.Refused refused => Problem(422, refused.Why),
        };

    private static async Task<Results<Ok<AttemptJson>, ProblemHttpResult>> GetAsync(
        HttpContext http, Guid id, bool? hold, SubmitAttempt submit, ReadGains gains, CancellationToken cancellationToken)
    {
        if (await submit.ReadAsync(http.User.UserId(), id, cancellationToken) is not { } run) return NoSuchAttempt();
        var attempt = AttemptJson.Of(run, hold == true);
        return TypedResults.Ok(run.IsSubmitted ? attempt with { Gains = [.. (await gains.OfAsync(run, cancellationToken)).Select(GainJson.Of)] } : attempt);
    }

    private static async Task<Results<Ok<ItemJson>, ProblemHttpResult>> CheckAsync(
        HttpContext http, Guid id, int position, bool? hold, CheckAnswer check, AttemptReader reader, CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        switch (await check.HandleAsync(learner, id, position, cancellationToken))
        {
            case CheckAnswer.Outcome.Done:
                var run = await reader.FindAsync(learner, id, cancellationToken);
                return TypedResults.Ok(ItemJson.Of(run!, run!.Items[position - 1], hold == true));
            case CheckAnswer.Outcome.NotFound:
                return NoSuchAttempt();
            case CheckAnswer.Outcome.Submitted:
                return AlreadySubmitted();
            case CheckAnswer.Outcome.AtTheEnd:
                return Problem(409, T("이 시도는 제출한 뒤에 정답을 알려 줍니다.", "This attempt reveals the correct answers only after it is submitted."));
            case CheckAnswer.Outcome.HeldBack:
                return HeldBack();
            case CheckAnswer.Outcome.NothingToCheck:
                return Problem(422, T("채점할 수 있는 답이 없습니다. 먼저 답을 저장하세요.", "There is no answer that can be graded. Save one first."));
            default:
                return Busy();
        }
    }

    private static async Task<Results<Ok<ItemJson>, ProblemHttpResult>> TryAgainAsync(
        HttpContext http, Guid id, int position, TryJson body, TryAgain next, AttemptReader reader, CancellationToken cancellationToken)
    {
        if (!Response.TryRead(body.Response, out var answer) && !body.Tell)
            return Problem(400, T("response는 필드 이름과 문자열(또는 문자열 배열)로 된 객체여야 합니다.", "response must be an object of field names and strings (or arrays of strings)."));
        var learner = http.User.UserId();
        var tried = await next.HandleAsync(learner, id, position, body.Tell ? null : answer, cancellationToken);
        switch (tried.Outcome)
        {
            case TryAgain.Outcome.Done or TryAgain.Outcome.Same:
                var run = await reader.FindAsync(learner, id, cancellationToken);
                return TypedResults.Ok(ItemJson.Of(run!, run!.Items[position - 1], hold: true));
            case TryAgain.Outcome.Submitted:
                return AlreadySubmitted();
            case TryAgain.Outcome.NotChecked:
                return Problem(409, T("아직 확인하지 않은 문제입니다. 먼저 답을 저장하고 확인하세요.", "This question has not been checked yet. Save an answer and check it first."));
            case TryAgain.Outcome.HeldBack:
                return HeldBack();
            case TryAgain.Outcome.NoAnswer:
                return Problem(422, T("답이 비어 있습니다. 정답을 보려면 tell을 true로 보내세요.", "The answer is empty. To reveal the correct answer, set tell to true."));
            case TryAgain.Outcome.Refused:
                return Problem(422, tried.Why!.Shown());
            default:
                return NoSuchAttempt();
        }
    }

    private static async Task<Results<Ok<AttemptJson>, ProblemHttpResult>> SubmitAsync(
        HttpContext http, Guid id, SubmitAttempt submit, CancellationToken cancellationToken)
    {
        var (outcome, run) = await submit.HandleAsync(http.User.UserId(), id, cancellationToken);
        return outcome switch
        {
            GradeOutcome.NotFound => NoSuchAttempt(),
            GradeOutcome.Changed => Busy(),
            _ => TypedResults.Ok(AttemptJson.Of(run!)),
        };
    }

    /// <summary>Why a practice cannot have as many questions as was asked for.</summary>
    internal static string WrongLength => T($"questions는 1에서 {QuestionDraw.Longest} 사이의 정수여야 합니다.", $"questions must be a whole number from 1 to {QuestionDraw.Longest}.");

    internal static ProblemHttpResult NoSuchAttempt() => Problem(404, T("해당 시도를 찾을 수 없습니다.", "There is no such attempt."));

    internal static ProblemHttpResult AlreadySubmitted() =>
        Problem(409, T("이미 제출한 시도입니다. 답을 더 받지 않습니다.", "This attempt has been submitted and no longer accepts answers."));

    internal static ProblemHttpResult Problem(int status, string detail) => TypedResults.Problem(detail, statusCode: status);

    private static ProblemHttpResult HeldBack() => Problem(409, Words.Withheld);

    private static ProblemHttpResult Busy() =>
        Problem(409, T("답을 저장하는 중입니다. 잠시 뒤에 다시 시도하세요.", "Answers are still being saved. Try again in a moment."));
}
