using System.Text.Json;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Labs.Json;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Exams.Live.Json;

/// <summary>The live view of a class under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class LiveApi
{
    public static void Map(IEndpointRouteBuilder api, IEndpointRouteBuilder classes)
    {
        ProctorApi.Map(classes);
        ExtraTime.TimeGrantApi.Map(classes);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/live", GetAsync)
            .WithSummary("Get each learner's progress on an assignment, including where they are stuck; poll at most once per second");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/messages", SendAsync).TakeOnce()
            .WithSummary("Send a message to learners working on an assignment; their pages show it within 5 seconds");
        classes.MapGet("{id:guid}/live", LabsAsync)
            .WithSummary("List learners who have a lab page open, whether or not the lab is assigned");
        classes.MapGet("{id:guid}/members/{member:guid}/labs/{session:guid}", LabAsync).WithMetadata(AtBench.Seen)
            .WithSummary("Get a learner's lab session with its latest verdict and running practice cluster; private practice has neither");

        var own = api.MapGroup("/me/messages").RequireAuthorization(AccountPolicies.Account).WithTags("classes");
        own.MapGet("", ListAsync)
            .WithSummary("List unread lab messages from your instructors; quiz messages are returned by /attempts/{id}/time");
        own.MapPost("{message:guid}/read", ReadAsync).WithSummary("Mark a message as read");
    }

    /// <param name="At">When this snapshot was taken, UTC.</param>
    /// <param name="EndsAt">
    /// When the last attempt in progress ends, or otherwise when the assignment closes, UTC; null if there is no end time.
    /// </param>
    /// <param name="Columns">The questions or tasks; empty for a quiz that nobody has started.</param>
    /// <param name="StopsMost">The obstacle that blocks the most learners; null unless it blocks at least two.</param>
    /// <param name="Learners">Learners who are stuck are listed first.</param>
    internal sealed record LiveJson(DateTimeOffset At, DateTimeOffset? EndsAt, IReadOnlyList<LiveColumn> Columns, LiveObstacle? StopsMost, IReadOnlyList<LiveLearnerJson> Learners)
    {
        /// <summary>When time is up in the current sitting, without anybody's own extra time, UTC; null if there is no end time.</summary>
        public DateTimeOffset? RoomEndsAt { get; init; }
    }

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    /// <param name="State">What the learner is doing.</param>
    /// <param name="QuietMinutes">For a stuck learner, minutes since their last progress; otherwise null.</param>
    /// <param name="Work">Id of the attempt or lab session; null if the learner has not started.</param>
    /// <param name="Done">Number of questions answered or tasks completed.</param>
    /// <param name="Cells">In the order of the columns.</param>
    /// <param name="TimeFactor">The member's time limit multiplier for every exam; normally 1.</param>
    internal sealed record LiveLearnerJson(
        Guid Member,
        string Name,
        string StudentNumber,
        [Values(typeof(LiveState))] string State,
        int? QuietMinutes,
        Guid? Work,
        int Done,
        [Values(typeof(LiveCell))] IReadOnlyList<string> Cells,
        decimal TimeFactor)
    {
        /// <summary>When the learner's current timed exam ends, including extra time, UTC; otherwise null.</summary>
        public DateTimeOffset? EndsAt { get; init; }

        /// <summary>How the learner's practical exam ended; otherwise null.</summary>
        [Values(typeof(PracticalExamEnd))]
        public string? EndedBy { get; init; }

        /// <summary>Whether the learner has not started and is in the exam's waiting room.</summary>
        public bool IsWaiting { get; init; }
    }

    /// <param name="Members">Number of recipients.</param>
    internal sealed record SentJson(int Members);

    /// <param name="Labs">Sorted by lab and name.</param>
    internal sealed record LabsNowJson(IReadOnlyList<LabNow> Labs);

    /// <param name="Member">Id of the member.</param>
    /// <param name="Lab">Id of the lab.</param>
    /// <param name="Verdict">The verdict of the latest evaluation; null before the first.</param>
    /// <param name="Cluster">The cluster as the learner sees it; null if no practice cluster is running.</param>
    internal sealed record SeenLabJson(Guid Member, string Lab, JsonElement? Verdict, ClusterJson? Cluster);

    /// <param name="Messages">Oldest first.</param>
    internal sealed record MessagesJson(IReadOnlyList<StaffMessage> Messages);

    private static async Task<Results<Ok<LiveJson>, NotFound>> GetAsync(HttpContext http, Guid id, Guid assignment, ReadLive read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, assignment, cancellationToken) is (_, var board)
            ? TypedResults.Ok(new LiveJson(
                board.At, board.EndsAt, board.Columns, board.Worst,
                [.. board.Rows.Concat(board.ClaimedRows).OrderBy(row => row.Place).Select(row => new LiveLearnerJson(
                    row.Member, row.Name, row.StudentNumber, Names.Kebab(row.State), row.Quiet, row.Work, row.Done, [.. row.Cells.Select(cell => Names.Kebab(cell))],
                    MemberTexts.TimeFactor(row.MoreTime))
                {
                    EndsAt = row.EndsAt,
                    IsWaiting = row.IsWaiting,
                    EndedBy = row.EndedBy is { } end ? Names.Kebab(end) : null,
                })])
            {
                RoomEndsAt = board.GetSitting(key: null).RoomEndsAt,
            })
            : TypedResults.NotFound();

    private static async Task<Results<Ok<SentJson>, NotFound, ValidationProblem>> SendAsync(
        HttpContext http, Guid id, Guid assignment, MessageForm body, SendMessage send, CancellationToken cancellationToken) =>
        (await send.HandleAsync(http.User, id, assignment, body, cancellationToken)).ToApi(members => new SentJson(members));

    private static async Task<Results<Ok<LabsNowJson>, NotFound>> LabsAsync(HttpContext http, Guid id, ReadLive read, CancellationToken cancellationToken) =>
        await read.LabsAsync(http.User, id, cancellationToken) is (_, var labs) ? TypedResults.Ok(new LabsNowJson(labs)) : TypedResults.NotFound();

    private static async Task<Results<Ok<SeenLabJson>, NotFound>> LabAsync(
        HttpContext http, Guid id, Guid member, Guid session, SeeLab see, CancellationToken cancellationToken) =>
        await see.HandleAsync(http.User, id, member, session, cancellationToken) is { } seen
            ? TypedResults.Ok(new SeenLabJson(
                member, seen.Run.Session.LabId, seen.Verdict is { } verdict ? JsonSerializer.Deserialize<JsonElement>(VerdictJson.Write(verdict)) : null,
                seen.Picture?.Cluster is { } cluster ? ClusterJson.Of(cluster) : null))
            : TypedResults.NotFound();

    private static async Task<Ok<MessagesJson>> ListAsync(HttpContext http, string? lab, OwnMessages messages, CancellationToken cancellationToken) =>
        // PostgreSQL takes no text with a NUL, which a query can hold.
        TypedResults.Ok(new MessagesJson(
            lab is null || lab.Contains('\0', StringComparison.Ordinal) ? [] : await messages.AtLabAsync(http.User.UserId(), lab, cancellationToken) ?? []));

    private static async Task<Results<NoContent, NotFound>> ReadAsync(HttpContext http, Guid message, OwnMessages messages, CancellationToken cancellationToken) =>
        await messages.NoteReadAsync(http.User.UserId(), message, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();
}
