using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The program that a learner writes in the page, under <c>/api/v1</c>.</summary>
internal static class DraftEndpoints
{
    public static void MapDraftApi(this RouteGroupBuilder sessions)
    {
        sessions.MapGet("program", ReadAsync).WithSummary("Get the program in a programming lab's editor");
        sessions.MapPut("program", SaveAsync).WithSummary("Save the program in the editor; 409 if the revision is out of date");
        sessions.MapGet("program/runs", ListRunsAsync).WithSummary("List the sources of the last 50 runs in the page, newest first");
    }

    /// <param name="Runs">Newest first.</param>
    internal sealed record RunSourcesJson(IReadOnlyList<RunSourceJson> Runs);

    private static async Task<Results<Ok<DraftJson>, ProblemHttpResult>> ReadAsync(
        HttpContext http, Guid session, LabSessions sessions, ProgramDrafts drafts, CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { Lab.Program: not null } run
            ? TypedResults.Ok(await drafts.ReadAsync(run, cancellationToken))
            : ProgramEndpoints.NoProgrammingLab();

    private static async Task<Results<Ok<DraftJson>, ProblemHttpResult>> SaveAsync(
        HttpContext http, Guid session, DraftJson body, LabSessions sessions, ProgramDrafts drafts, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is not { Lab.Program: not null })
            return ProgramEndpoints.NoProgrammingLab();
        if (!ProgramDrafts.CanStore(body))
        {
            string problem = T(
                $"프로그램은 {ProgramDraft.MaxLength:N0}자까지 저장할 수 있고 NUL 문자를 담을 수 없습니다.",
                $"A program may have at most {ProgramDraft.MaxLength:N0} characters, and no NUL character.");
            return TypedResults.Problem(problem, statusCode: StatusCodes.Status422UnprocessableEntity);
        }

        return await drafts.SaveAsync(session, body, cancellationToken) is { } stored
            ? TypedResults.Ok(stored)
            : TypedResults.Problem(RunStarter.ChangedElsewhere, statusCode: StatusCodes.Status409Conflict);
    }

    private static async Task<Results<Ok<RunSourcesJson>, ProblemHttpResult>> ListRunsAsync(
        HttpContext http, Guid session, LabSessions sessions, ProgramSources sources, CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { Lab.Program: not null } run
            ? TypedResults.Ok(new RunSourcesJson(await sources.ListAsync(run, cancellationToken)))
            : ProgramEndpoints.NoProgrammingLab();
}
