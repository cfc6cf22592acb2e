using KafkaQuiz.Web.Features.Grades.Regrades.Pages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Json;

/// <summary>The points of single answers, under <c>/api/v1/regrades/answers</c>.</summary>
internal static class AnswerPointsApi
{
    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapPut(AnswerPointsPages.Route, SetAsync).WithSummary("Set the points of one answer in a submitted attempt");
        regrades.MapDelete(AnswerPointsPages.Route, WithdrawAsync).WithSummary("Withdraw the points that the staff set for one answer");
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetAsync(
        HttpContext http, Guid attempt, int position, AnswerPointsForm body, SetAnswerPoints points, CancellationToken cancellationToken) =>
        (await points.HandleAsync(http.User, attempt, position, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> WithdrawAsync(
        HttpContext http, Guid attempt, int position, SetAnswerPoints points, CancellationToken cancellationToken) =>
        (await points.WithdrawAsync(http.User, attempt, position, cancellationToken)).ToApi();
}
