using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Assignments.Json;

/// <summary>A problem with an assignment's questions.</summary>
/// <param name="Assignment">The id of the assignment.</param>
/// <param name="Kind"><c>broken</c> if questions are missing, or <c>overlap</c> if it shares questions or a solution with other work.</param>
/// <param name="Message">The cause and the remedy.</param>
internal sealed record AssignmentProblemJson(Guid Assignment, [Values("broken", "overlap")] string Kind, string Message);

internal static class AssignmentProblemApi
{
    public static void Map(IEndpointRouteBuilder classes) => classes.MapGet("{id:guid}/assignment-problems", ListAsync)
        .WithSummary("List the assignments that lack questions or share them with a pending exam");

    private static async Task<Results<Ok<List<AssignmentProblemJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ClassAccess access, AssignmentProblems problems, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var found = await problems.ListAsync(seat, cancellationToken);
        return TypedResults.Ok(found.ConvertAll(
            problem => new AssignmentProblemJson(problem.Assignment.Id, problem.IsBroken ? "broken" : "overlap", problem.Message)));
    }
}
