using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes.Grades;
using KafkaQuiz.Web.Features.Privacy.Accesses;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Classes.Counting;

/// <summary>A learner's current total before and after a change, in millionths; null if nothing counts any more.</summary>
public sealed record LoweredTotal(MemberEntry Learner, int Before, int? After);

/// <summary>
/// Asks before a form lowers a total or closes an open assignment. It makes the change, compares the gradebook, and rolls back, so it
/// cannot disagree with what saving does.
/// </summary>
/// <remarks>Only for use cases that write through EF Core, which then run in its transaction.</remarks>
internal sealed class ChangePreview(ClassAccess access, Gradebook gradebook, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>The field with which the preview sends the form again.</summary>
    public const string ConfirmedField = "previewed";

    private const string Savepoint = "preview";

    public async Task<object?> RunAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var http = call.HttpContext;
        var cancellationToken = http.RequestAborted;
        if (!http.Request.HasFormContentType || http.Request.Form.ContainsKey(ConfirmedField)) return await next(call);
        if (!Guid.TryParse(http.GetRouteValue("id") as string, out var classId)) return await next(call);
        if (await access.FindAsync(http.User, classId, ClassAct.Manage, cancellationToken) is not { } seat) return await next(call);

        return await database.InOneTransactionAsync(
            async () =>
            {
                // A savepoint, because the transaction may be that of an idempotent request.
                var transaction = database.Database.CurrentTransaction!;
                await transaction.CreateSavepointAsync(Savepoint, cancellationToken);

                // Both gradebooks are for the same moment: a deadline that passes meanwhile is no effect of the change.
                var now = time.GetUtcNow();
                var before = await gradebook.ReadAtAsync(classId, now, cancellationToken);
                var answer = await next(call);
                var after = await gradebook.ReadAtAsync(classId, now, cancellationToken);
                var lowered = FindLowered(before.Rows, after.Rows);
                var closed = FindClosed(before.Assignments, after.Assignments, now);
                if (lowered.Count + closed.Count == 0) return answer;

                await transaction.RollbackToSavepointAsync(Savepoint, cancellationToken);
                database.ChangeTracker.Clear();
                http.Shows(classId);
                return new RazorComponentResult<ChangePreviewPage>(new { Seat = seat, Lowered = lowered, Closed = closed })
                {
                    StatusCode = StatusCodes.Status409Conflict,
                };
            },
            cancellationToken);
    }

    private static List<LoweredTotal> FindLowered(IReadOnlyList<GradeRow> before, IReadOnlyList<GradeRow> after) =>
    [
        .. from earlier in before
           join later in after on earlier.Entry.Member.Id equals later.Entry.Member.Id
           where earlier.Total > (later.Total ?? 0)
           select new LoweredTotal(later.Entry, earlier.Total!.Value, later.Total),
    ];

    private static List<Assignment> FindClosed(IReadOnlyList<Assignment> before, IReadOnlyList<Assignment> after, DateTimeOffset now) =>
    [
        .. from earlier in before
           join later in after on earlier.Id equals later.Id
           where later.Kind != AssignmentKind.Offline
           where AssignmentTimes.Of(earlier, null).IsOpen(now) && !AssignmentTimes.Of(later, null).IsOpen(now)
           select later,
    ];
}

/// <summary>Puts <see cref="ChangePreview"/> before a page's endpoint.</summary>
internal static class ChangePreviewSetup
{
    /// <summary>For a form below <c>/classes/{id}</c>. Call it after <c>TakeOnce</c>.</summary>
    public static RouteHandlerBuilder PreviewLosses(this RouteHandlerBuilder endpoint) => endpoint.AddEndpointFilter(async (call, next) =>
        await call.HttpContext.RequestServices.GetRequiredService<ChangePreview>().RunAsync(call, next));
}
