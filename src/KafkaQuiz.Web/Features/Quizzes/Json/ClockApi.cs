using KafkaQuiz.Web.Features.Accounts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>The time that an attempt has left, for pages and programs that ask often.</summary>
internal static class ClockApi
{
    public static void Map(IEndpointRouteBuilder attempts) =>
        attempts.MapGet("{id:guid}/time", GetAsync)
            .WithSummary("Get an attempt's closing time by the server's clock, and unread messages from your instructors");

    private static async Task<Results<Ok<AttemptTime>, ProblemHttpResult>> GetAsync(HttpContext http, Guid id, AttemptClock clock, CancellationToken cancellationToken) =>
        await clock.HandleAsync(http.User.UserId(), id, cancellationToken) is { } time ? TypedResults.Ok(time) : AttemptApi.NoSuchAttempt();
}
