using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>Practice clusters under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class PracticeApi
{
    public static void MapPracticeApi(this RouteGroupBuilder sessions)
    {
        sessions.MapPut("practice", StartAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Create a practice cluster and prepare it for the lab; returns when it is ready. "
                + "A damaged one is refused, unless recover=true takes it back to its last good point");
        sessions.MapGet("practice", LookAsync).WithSummary("Get the current state of the practice cluster: nodes, topics and groups");
        sessions.MapPost("practice/brokers/{node:int}", ActAsync)
            .WithSummary("Apply an action to a node: start, stop, kill, hang, slow, cut-off or heal");
        sessions.MapPost("practice/time", AdvanceAsync).WithSummary("Fast-forward time by 10, 60, 600, 3600, 86400 or 604800 seconds");
        sessions.MapPost("practice/undo", UndoAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Take the practice cluster back to the start of the current task; not in exams, incidents and programming labs");
        sessions.MapPost("practice/terminal", EnterAsync)
            .WithSummary("Send a line to terminal 1 (the default) or 2; its output appears in that terminal's transcript");
        sessions.MapGet("practice/terminal", TranscriptAsync).WithSummary("Get the terminal transcript from a given position");
        sessions.MapPost("practice/terminal/interrupt", InterruptAsync).WithSummary("Interrupt the running command (Ctrl+C)");
        sessions.MapPost("practice/terminal/end-input", EndInputAsync).WithSummary("End the running command's input (Ctrl+D)");
        sessions.MapPost("practice/terminal/completions", CompleteAsync).WithSummary("List completions at the cursor position");
        sessions.MapGet("practice/files", ListFilesAsync)
            .WithSummary("List the terminal's files with their text, or only the one at path; files that answer an open task are left out");
        sessions.MapPut("practice/files", SaveFileAsync).WithMetadata(WorkPractice.FileLimit).WithSummary("Save a terminal file");
    }

    /// <param name="Action">What to do to the node.</param>
    internal sealed record ActionJson([Values(typeof(BrokerAction))][property: Required] string? Action);

    /// <param name="Seconds">How far to advance the cluster's clock.</param>
    /// <param name="ExpireRecords">Without it, a jump that lets retention delete a lab's records is refused.</param>
    internal sealed record TimeJson(int Seconds, bool? ExpireRecords = null);

    /// <param name="Line">One line, or several pasted lines.</param>
    internal sealed record LineJson(string? Line);

    /// <param name="Line">As typed so far.</param>
    /// <param name="Caret">Cursor position, from 0 to the length of the line.</param>
    internal sealed record CaretJson(string? Line, int Caret);

    internal sealed record FileJson([property: Required] string? Path, string? Text);

    /// <param name="Path">The full path.</param>
    /// <param name="Text">The whole content.</param>
    internal sealed record StoredFileJson(string Path, string Text);

    /// <param name="Position">Position of the chunk's first character.</param>
    /// <param name="Kind">Where the text comes from.</param>
    internal sealed record ChunkJson(long Position, [Values(typeof(ConsoleChunkKind))] string Kind, int Job, string Text);

    /// <param name="End">The position to continue reading from.</param>
    /// <param name="Busy">Whether a command is running.</param>
    internal sealed record TranscriptJson(long End, bool Busy, IReadOnlyList<ChunkJson> Chunks);

    /// <param name="Start">Start of the word that the items replace.</param>
    internal sealed record CompletionsJson(int Start, int End, IReadOnlyList<CompletionJson> Items);

    internal sealed record CompletionJson(string Text, string Help, bool Continues);

    /// <param name="Servers">Addresses for clients on the server's own machine, or null if nothing is running.</param>
    /// <param name="Cluster">Null until a server has been started.</param>
    /// <param name="RestoredFrom">
    /// If the cluster's host server stopped unexpectedly and the cluster was restored on another: the restore point, UTC. Later changes may
    /// be missing. Otherwise null.
    /// </param>
    internal sealed record PictureJson(string? Servers, ClusterJson? Cluster, DateTimeOffset? RestoredFrom);

    private static async Task<Results<NoContent, ProblemHttpResult>> StartAsync(
        HttpContext http, Guid session, bool? recover, StartPractice start, RecoverPractice recovery, CancellationToken cancellationToken)
    {
        var result = recover == true
            ? await recovery.HandleAsync(http.User.UserId(), session, cancellationToken)
            : await start.HandleAsync(http.User.UserId(), session, cancellationToken);
        if (result is null) return NoBench();
        if (result.Ready) return TypedResults.NoContent();

        string hint = ReferenceEquals(result.Problem, StartPractice.Damaged)
            ? T(" API에서는 ?recover=true를 붙여 다시 요청하세요.", " With the API, repeat this request with ?recover=true.")
            : "";
        return TypedResults.Problem(result.Problem!.Shown() + hint, statusCode: 422);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> UndoAsync(
        HttpContext http, Guid session, UndoTask undo, WorkPractice work, CancellationToken cancellationToken)
    {
        if (!await work.OwnsAsync(http.User.UserId(), session, cancellationToken)) return NoBench();
        return await undo.HandleAsync(http.User.UserId(), session, cancellationToken) is { } problem
            ? TypedResults.Problem(problem.Shown(), statusCode: StatusCodes.Status422UnprocessableEntity)
            : TypedResults.NoContent();
    }

    private static async Task<Results<Ok<PictureJson>, ProblemHttpResult>> LookAsync(HttpContext http, Guid session, WorkPractice work, CancellationToken cancellationToken)
    {
        if (await work.FindAsync(http.User.UserId(), session, cancellationToken) is not { } bench) return NoBench();
        var picture = await bench.LookAsync();
        return TypedResults.Ok(new PictureJson(picture.Servers, picture.Cluster is { } cluster ? ClusterJson.Of(cluster) : null, picture.RestoredFrom));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ActAsync(HttpContext http, Guid session, int node, ActionJson body, WorkPractice work, CancellationToken cancellationToken) =>
        Done(await work.ActAsync(http.User.UserId(), session, body.Action, node, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> AdvanceAsync(
        HttpContext http, Guid session, TimeJson body, WorkPractice work, CancellationToken cancellationToken)
    {
        var result = await work.AdvanceAsync(
            http.User.UserId(), session, body.Seconds, body.ExpireRecords == true, SentId.ForNew(http), cancellationToken);
        if (!result.NeedsConfirmation) return Done(result.Problem);

        string hint = T("그래도 앞당기려면 expireRecords를 true로 보내세요.", "To go ahead, set expireRecords to true.");
        return TypedResults.Problem($"{result.Problem!.Shown()} {hint}", statusCode: 422);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EnterAsync(
        HttpContext http, Guid session, int? terminal, LineJson body, WorkPractice work, CancellationToken cancellationToken) =>
        Done(await work.EnterAsync(http.User.UserId(), session, terminal, body.Line, SentId.ForNew(http), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> InterruptAsync(
        HttpContext http, Guid session, int? terminal, WorkPractice work, CancellationToken cancellationToken) =>
        Done(await work.InterruptAsync(http.User.UserId(), session, terminal, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> EndInputAsync(
        HttpContext http, Guid session, int? terminal, WorkPractice work, CancellationToken cancellationToken) =>
        Done(await work.EndInputAsync(http.User.UserId(), session, terminal, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> SaveFileAsync(HttpContext http, Guid session, FileJson body, WorkPractice work, CancellationToken cancellationToken) =>
        Done(await work.SaveFileAsync(http.User.UserId(), session, body.Path, body.Text, cancellationToken));

    private static async Task<Results<Ok<List<StoredFileJson>>, ProblemHttpResult>> ListFilesAsync(
        HttpContext http, Guid session, string? path, WorkPractice work, CancellationToken cancellationToken) =>
        await work.ListFilesAsync(http.User.UserId(), session, path, cancellationToken) is { } files
            ? TypedResults.Ok(files.ConvertAll(file => new StoredFileJson(file.Path, file.Text)))
            : NoBench();

    private static async Task<Results<Ok<TranscriptJson>, ProblemHttpResult>> TranscriptAsync(
        HttpContext http, Guid session, long? from, int? terminal, WorkPractice work, CancellationToken cancellationToken)
    {
        if (await work.FindTerminalsAsync(http.User.UserId(), session, cancellationToken) is not { } bench) return NoBench();
        if (WorkPractice.FindTerminal(bench, terminal) is not { } chosen) return NoTerminal(terminal);
        var chunks = chosen.Transcript.From(from ?? 0);
        return TypedResults.Ok(new TranscriptJson(
            chunks.Count > 0 ? chunks[^1].End : from ?? 0,
            chosen.IsBusy,
            [.. chunks.Select(chunk => new ChunkJson(chunk.Position, PracticePanel.Kind(chunk.Kind), chunk.Job, chunk.Text))]));
    }

    private static async Task<Results<Ok<CompletionsJson>, ProblemHttpResult>> CompleteAsync(
        HttpContext http, Guid session, int? terminal, CaretJson body, WorkPractice work, CancellationToken cancellationToken)
    {
        if (body.Line is not { Length: <= WorkPractice.LongestLine } line || await work.FindTerminalsAsync(http.User.UserId(), session, cancellationToken) is not { } bench) return NoBench();
        if (WorkPractice.FindTerminal(bench, terminal) is not { } chosen) return NoTerminal(terminal);
        var found = await chosen.CompleteAsync(line, body.Caret, cancellationToken);
        return TypedResults.Ok(new CompletionsJson(found.Start, found.End, [.. found.Items.Select(item => new CompletionJson(item.Text, item.Help, item.Continues))]));
    }

    private static Results<NoContent, ProblemHttpResult> Done(LocalizedText? problem) =>
        problem is null ? TypedResults.NoContent() : ReferenceEquals(problem, WorkPractice.Gone) ? NoBench() : TypedResults.Problem(problem.Shown(), statusCode: 422);

    private static ProblemHttpResult NoTerminal(int? terminal) =>
        TypedResults.Problem(WorkPractice.CheckTerminal(terminal)?.Shown(), statusCode: 422);

    private static ProblemHttpResult NoBench() => TypedResults.Problem(
        T("이 세션에는 실행 중인 연습 클러스터가 없습니다.", "This session has no running practice cluster."), statusCode: 404);
}
