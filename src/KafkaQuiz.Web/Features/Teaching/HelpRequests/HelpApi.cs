using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>Requests for help under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class HelpApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/labs/{session:guid}/help", GetOwnAsync)
            .WithSummary("Get your requests for help with an assigned lab, and the replies");
        classes.MapPost("{id:guid}/labs/{session:guid}/help", AskAsync).WithMetadata(AtBench.Seen).TakeOnce()
            .WithSummary("Ask the staff of a class for help with an assigned lab, which lets them see the session's terminals and code");
        classes.MapDelete("{id:guid}/labs/{session:guid}/help", WithdrawAsync)
            .WithSummary("Withdraw your open requests for help with a lab");
        classes.MapGet("{id:guid}/help", ListAsync).WithSummary("List the learners who are waiting for help, the longest wait first");
        classes.MapGet("{id:guid}/members/{member:guid}/labs/{session:guid}/workspace", GetWorkspaceAsync).WithMetadata(AtBench.Seen)
            .WithSummary("Get a learner's requests for help, terminal text and code in an assigned lab, with credentials masked");
        classes.MapPost("{id:guid}/members/{member:guid}/help-replies", ReplyAsync).TakeOnce()
            .WithSummary("Reply to a request for help, or close it");
    }

    /// <param name="MayAsk">Whether the assignment is open.</param>
    /// <param name="IsShared">Whether the staff can watch this session now.</param>
    /// <param name="Questions">Oldest first.</param>
    internal sealed record OwnHelpJson(bool MayAsk, bool IsShared, IReadOnlyList<AskedQuestion> Questions);

    /// <param name="IsShared">Whether the session can be watched now.</param>
    /// <param name="Terminals">The end of each terminal's text; null if the session is not shared or its cluster is suspended.</param>
    /// <param name="AskedTranscript">The terminals' text at the latest request, if there is no live one; otherwise empty.</param>
    /// <param name="Questions">Oldest first.</param>
    /// <param name="Program">In a shared programming lab, the code in the editor of a learner who has asked; otherwise null.</param>
    internal sealed record SharedWorkspaceJson(
        bool IsShared, IReadOnlyList<string>? Terminals, string AskedTranscript, IReadOnlyList<AskedQuestion> Questions,
        SharedProgram? Program);

    private static async Task<Results<Ok<OwnHelpJson>, NotFound>> GetOwnAsync(
        HttpContext http, Guid id, Guid session, AskForHelp ask, CancellationToken cancellationToken) =>
        await ask.ReadAsync(http.User, id, session, cancellationToken) is { } help
            ? TypedResults.Ok(new OwnHelpJson(help.MayAsk, help.IsShared, help.Questions))
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AskAsync(
        HttpContext http, Guid id, Guid session, HelpForm body, AskForHelp ask, CancellationToken cancellationToken) =>
        (await ask.HandleAsync(http.User, id, session, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> WithdrawAsync(
        HttpContext http, Guid id, Guid session, AskForHelp ask, CancellationToken cancellationToken) =>
        (await ask.WithdrawAsync(http.User, id, session, cancellationToken)).ToApi();

    private static async Task<Results<Ok<List<WaitingLearner>>, NotFound>> ListAsync(
        HttpContext http, Guid id, ClassAccess access, HelpQueue queue, CancellationToken cancellationToken) =>
        await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is { } seat
            ? TypedResults.Ok(await queue.ReadAsync(seat.Class, cancellationToken))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<SharedWorkspaceJson>, NotFound>> GetWorkspaceAsync(
        HttpContext http, Guid id, Guid member, Guid session, SeeWorkspace see, CancellationToken cancellationToken) =>
        await see.HandleAsync(http.User, id, member, session, cancellationToken) is { } seen
            ? TypedResults.Ok(new SharedWorkspaceJson(seen.IsShared, seen.Terminals, seen.AskedTranscript, seen.Questions, seen.Program))
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ReplyAsync(
        HttpContext http, Guid id, Guid member, HelpReplyForm body, ReplyToHelp reply, CancellationToken cancellationToken) =>
        (await reply.HandleAsync(http.User, id, member, body, cancellationToken)).ToApi();
}
