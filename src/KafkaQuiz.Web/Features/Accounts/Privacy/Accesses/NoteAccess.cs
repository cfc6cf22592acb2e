using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;

/// <summary>
/// Notes who looks at learners' data before they see it. What cannot be noted is not shown: a log with gaps proves nothing to the learner, and whoever looks can
/// come again in a moment.
/// </summary>
internal sealed class NoteAccess(IDatabaseReader reader, IDurableWriter writer, IDatabaseEngine engine, TimeProvider time)
{
    /// <param name="kind">What the address shows.</param>
    /// <param name="context">The request.</param>
    /// <param name="next">Makes the answer.</param>
    public async ValueTask<object?> RunAsync(AccessKind kind, EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        // Where a use case lets somebody in, its answer is looked at first. Elsewhere the role has done so, and a file may leave with the answer.
        bool isAnswered = IsSaid(kind) || Id(http, "id") is not null;
        var answer = isAnswered ? await next(context) : null;
        if (isAnswered && !IsShown(answer)) return answer;
        if (!await TryRecordAsync(http, kind)) return Refuse(http);
        return isAnswered ? answer : await next(context);
    }

    /// <summary>Logs an access. A page that shows personal data only at times calls this itself.</summary>
    /// <returns>False if it could not be logged; the data must not be shown then.</returns>
    public async Task<bool> TryRecordAsync(HttpContext http, AccessKind kind)
    {
        try
        {
            if (await RecordsAsync(http, kind) is { Count: > 0 } records)
                await writer.WriteAsync(database => AccessRows.Records.InsertAllAsync(database, records), http.RequestAborted);
        }
        catch (Exception fault) when (engine.FaultOf(fault) is not null)
        {
            return false;
        }

        return true;
    }

    /// <summary>Whether the answer says whose work it shows, and not its address.</summary>
    private static bool IsSaid(AccessKind kind) => kind is AccessKind.Regrades or AccessKind.Requests;

    /// <returns>
    /// One for each class whose list was shown, else a single one, and one for each workspace; none where the data is the reader's own.
    /// </returns>
    private async Task<List<AccessRecord>> RecordsAsync(HttpContext http, AccessKind kind)
    {
        var shown = IsSaid(kind) ? http.Features.Get<ShownWork>()
            : new(Id(http, "id"), Id(http, "member"), kind == AccessKind.QuestionAnswers ? $"{http.Request.RouteValues["section"]}/{http.Request.RouteValues["name"]}" : "");
        if (shown is null) return [];
        var (by, member, attempt) = (http.User.UserId(), shown.MemberId, Id(http, "attempt"));
        if (shown.ClassId is { } id)
        {
            (var own, member) = await reader.ReadAsync(
                async state => (
                    await ClassLookups.FindMembershipAsync(state, id, by),
                    attempt is null ? member : await ClassLookups.FindMemberOfAttemptAsync(state, attempt.Value)),
                http.RequestAborted);
            // Learners are shown nothing else; staff may try an assignment too.
            // An education manager, however, may be a learner of the class whose lists they read.
            bool isManagersList = kind is AccessKind.Completions or AccessKind.Completion or AccessKind.Mailings;
            if ((own is (_, ClassRole.Learner) && !isManagersList) || (own is (var self, _) && self == member)) return [];
        }

        var now = time.GetUtcNow();
        var lists = await ListsAsync(http, kind, shown.ClassId);
        return
        [
            .. lists.Select(list => Record(list.Kind, list.ClassId, member, shown.Subject)),
            .. shown.Workspaces.Select(owner => Record(AccessKind.Workspace, shown.ClassId, owner, subject: "")),
        ];

        AccessRecord Record(AccessKind seen, Guid? classId, Guid? memberId, string subject) => new()
        {
            Id = Guid.CreateVersion7(now),
            At = now,
            ById = by,
            ByName = http.User.Identity?.Name ?? "",
            Kind = seen,
            ClassId = classId,
            MemberId = memberId,
            Subject = subject,
        };
    }

    /// <summary>What was shown, with the class whose learners they were; without one for those of the whole server.</summary>
    private static async Task<List<(AccessKind Kind, Guid? ClassId)>> ListsAsync(HttpContext http, AccessKind kind, Guid? shown) =>
        // The report of completions holds several lists. Whoever sees own classes alone was shown one of each of them, which concerns nobody else.
        kind == AccessKind.Completions && shown is null
            ? await http.RequestServices.GetRequiredService<ICompletionReportLists>().ShownAsync(http)
            : [(kind, shown)];

    private static Guid? Id(HttpContext http, string name) => Guid.TryParse(http.Request.RouteValues[name]?.ToString(), out var id) ? id : null;

    /// <summary>Whether an answer shows what was asked for: not one that refuses, finds nothing or leads elsewhere.</summary>
    private static bool IsShown(object? answer) => answer switch
    {
        INestedHttpResult nested => IsShown(nested.Result),
        IStatusCodeHttpResult { StatusCode: >= 300 } or RedirectHttpResult or SeeOther => false,
        _ => true,
    };

    /// <summary>The answer in place of data whose access could not be logged.</summary>
    public static IResult Refuse(HttpContext http)
    {
        http.Response.Headers.RetryAfter = "5";
        return http.Request.Path.StartsWithSegments("/api")
            ? TypedResults.Problem(AccessTexts.NotNoted, statusCode: StatusCodes.Status503ServiceUnavailable)
            : new RazorComponentResult<NotNotedPage>() { StatusCode = StatusCodes.Status503ServiceUnavailable };
    }
}

/// <summary>Puts <see cref="NoteAccess"/> before the addresses of <see cref="LoggedPages"/>.</summary>
internal static class AccessLog
{
    /// <param name="group">All that is mapped in it, also later.</param>
    public static void LogAccess(this IEndpointConventionBuilder group) => group.Add(endpoint =>
    {
        if (endpoint is not RouteEndpointBuilder { RoutePattern.RawText: { } pattern } || LoggedPages.KindOf(pattern) is not { } kind) return;
        if (!endpoint.Metadata.OfType<IHttpMethodMetadata>().Any(methods => methods.HttpMethods.Any(method => LoggedPages.IsRead(pattern, method)))) return;
        endpoint.FilterFactories.Add((_, next) => context => context.HttpContext.RequestServices.GetRequiredService<NoteAccess>().RunAsync(kind, context, next));
    });
}
