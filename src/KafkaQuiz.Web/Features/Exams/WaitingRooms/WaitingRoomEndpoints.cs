using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Exams.WaitingRooms;

/// <summary>The waiting room's page, its event stream and its API.</summary>
internal static class WaitingRoomEndpoints
{
    /// <summary>The field by which the room's start form names the pass to come back with.</summary>
    public const string PassField = "pass";

    private const string Route = "{id:guid}/assignments/{assignment:guid}/waiting-room";

    public static void MapPages(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, ShowAsync);
        classes.MapPost(Route, EnterAsync).RequireRateLimiting(RateLimits.Costly);
        classes.MapGet(Route + "/changes", FollowAsync);
    }

    public static void MapApi(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, GetTimeAsync)
            .WithSummary("Get an exam's opening time by the server's clock, and unread messages, from one hour before it opens");
        classes.MapPost(Route, PostAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Enter an exam's waiting room: checks the access code, and shows you as present in the live view");
    }

    public static string Address(Guid classId, Guid assignment, string? pass = null, string suffix = "") =>
        $"{ClassPages.Address(classId)}/assignments/{assignment}/waiting-room{suffix}"
        + (string.IsNullOrEmpty(pass) ? "" : $"?{PassField}={Uri.EscapeDataString(pass)}");

    /// <summary>Leads a learner who pressed the room's start button too early back to the room; otherwise null.</summary>
    public static async Task<IResult?> BackIfEarlyAsync(
        HttpContext http, Guid classId, Guid assignment, IFormCollection form, Scoped<WaitingRoom> rooms)
    {
        if (!form.ContainsKey(PassField)) return null;
        var found = await rooms.RunAsync(room => room.FindAsync(http.User, classId, assignment, http.RequestAborted));
        return found is AssignedWork work && WaitingRoom.IsOpen(work)
            ? new SeeOther($"{Address(classId, assignment, form[PassField])}#{WaitingRoomPage.Early}")
            : null;
    }

    /// <param name="AccessCode">The exam's access code, if it has one.</param>
    internal sealed record EnterWaitingRoomJson(string? AccessCode);

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, string? pass, WaitingRoom room, WaitingRoomPasses passes,
        CancellationToken cancellationToken)
    {
        var found = await room.FindAsync(http.User, id, assignment, cancellationToken);
        if (found is not AssignedWork work) return Leave(id, found);

        // A pass no longer admits once the instructor has changed the code.
        string? code = passes.Read(http.User, assignment, pass);
        bool isAdmitted = room.Enter(work, code) is null;
        return WaitingRoomPage.Render(new() { Work = work, IsAdmitted = isAdmitted, AccessCode = code, Pass = pass });
    }

    private static async Task<IResult> EnterAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, WaitingRoom room, WaitingRoomPasses passes,
        RecordRefusal refusals, CancellationToken cancellationToken)
    {
        var found = await room.FindAsync(http.User, id, assignment, cancellationToken);
        if (found is not AssignedWork work) return Leave(id, found);
        if (room.Enter(work, form["accessCode"]) is { } error)
        {
            await refusals.HandleAsync(assignment, http.User.UserId(), RefusalCause.WrongCode, cancellationToken);
            return WaitingRoomPage.Render(new() { Work = work, Error = error }, StatusCodes.Status422UnprocessableEntity);
        }

        return new SeeOther(Address(id, assignment, passes.Create(http.User, assignment, work.AccessCode)));
    }

    private static async Task<IResult> FollowAsync(
        HttpContext http, Guid id, Guid assignment, string? pass, WaitingRoom room, WaitingRoomPasses passes, WaitingRoomPresence presence,
        Scoped<WaitingRoom> rooms, ClockStreams streams, CancellationToken cancellationToken)
    {
        var user = http.User;
        if (await room.FindAsync(user, id, assignment, cancellationToken) is not AssignedWork work) return TypedResults.NotFound();
        if (room.Enter(work, passes.Read(user, assignment, pass)) is not null) return TypedResults.NotFound();

        var member = work.Seat.Member!.Id;
        var clock = new FollowedClock(
            assignment, member, cancel => rooms.RunAsync(again => ReadTimeAsync(again, user, id, assignment, cancel)))
        {
            OnConnected = () => presence.Renew(assignment, member),
        };
        return streams.Open(user, clock);
    }

    private static async Task<object?> ReadTimeAsync(
        WaitingRoom room, ClaimsPrincipal user, Guid classId, Guid assignment, CancellationToken cancellationToken)
    {
        var found = await room.FindAsync(user, classId, assignment, cancellationToken);
        return found is AssignedWork work ? await room.ReadTimeAsync(user, work, cancellationToken) : null;
    }

    private static async Task<Results<Ok<WaitingRoomTime>, NotFound, ValidationProblem>> GetTimeAsync(
        HttpContext http, Guid id, Guid assignment, WaitingRoom room, CancellationToken cancellationToken) =>
        await room.FindAsync(http.User, id, assignment, cancellationToken) switch
        {
            AssignedWork work => TypedResults.Ok(await room.ReadTimeAsync(http.User, work, cancellationToken)),
            FormErrors errors => errors.ToProblem(),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PostAsync(
        HttpContext http, Guid id, Guid assignment, EnterWaitingRoomJson? body, WaitingRoom room, RecordRefusal refusals,
        CancellationToken cancellationToken)
    {
        var found = await room.FindAsync(http.User, id, assignment, cancellationToken);
        if (found is AssignedWork work && room.Enter(work, body?.AccessCode) is { } error)
        {
            await refusals.HandleAsync(assignment, http.User.UserId(), RefusalCause.WrongCode, cancellationToken);
            return new FormErrors("accessCode", error).ToProblem();
        }

        return found.ToApi();
    }

    /// <summary>The class page shows what the learner can do instead, such as continuing the attempt that they have started.</summary>
    private static IResult Leave(Guid classId, ClassAnswer<AssignedWork> found) =>
        found is not FormErrors ? TypedResults.NotFound() : new SeeOther(ClassPages.Address(classId));
}
