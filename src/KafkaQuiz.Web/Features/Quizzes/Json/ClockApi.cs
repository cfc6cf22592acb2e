using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>The time that an attempt has left, to poll or as an event stream.</summary>
internal static class ClockApi
{
    public static void Map(IEndpointRouteBuilder attempts) =>
        attempts.MapGet("{id:guid}/time", GetAsync)
            .WithSummary("Get an attempt's closing time by the server's clock, and unread messages from your instructors");

    public static void MapStream(IEndpointRouteBuilder attemptPages) => attemptPages.MapGet("{id:guid}/time/changes", FollowAsync);

    private static async Task<IResult> FollowAsync(
        HttpContext http, Guid id, AttemptClock clock, ClockStreams streams, CancellationToken cancellationToken) =>
        await clock.FollowAsync(http.User.UserId(), id, cancellationToken) is { } followed
            ? streams.Open(http.User, followed)
            : TypedResults.NotFound();

    private static async Task<Results<Ok<AttemptTime>, ProblemHttpResult>> GetAsync(HttpContext http, Guid id, AttemptClock clock, CancellationToken cancellationToken) =>
        await clock.HandleAsync(http.User.UserId(), id, cancellationToken) is { } time ? TypedResults.Ok(time) : AttemptApi.NoSuchAttempt();
}
