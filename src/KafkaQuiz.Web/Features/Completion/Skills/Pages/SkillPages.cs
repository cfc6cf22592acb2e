using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.Reports;

namespace KafkaQuiz.Web.Features.Completion.Skills.Pages;

/// <summary>The grid, one person's row, and the learner's own.</summary>
internal static class SkillPages
{
    public const string Start = "/skills";

    public const string Own = "/progress/skills";

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet(Start, OpenNewestAsync).RequireAuthorization(AccountPolicies.Completions);
        site.MapGet(Own, ShowOwnAsync).RequireAuthorization();
        var ofClass = site.MapGroup(Start + "/classes/{id:guid}").RequireAuthorization(AccountPolicies.Account);
        ofClass.MapGet("", ShowGridAsync).LogList();
        ofClass.MapGet("/grid.xlsx", SkillsApi.DownloadAsync).LogList().RequireRateLimiting(RateLimits.Costly);
        ofClass.MapGet("/members/{member:guid}", ShowMemberAsync).LogMember();
        ofClass.MapGet("/department-deadline", ShowDeadlineAsync);
        ofClass.MapPost("/department-deadline", SetDeadlineAsync);
    }

    public static string Address(Guid classId, GridQuery? query = null) => $"{Start}/classes/{classId}{query?.Write()}";

    public static string AddressOfMember(Guid classId, Guid memberId) => $"{Address(classId)}/members/{memberId}";

    public static string AddressOfDeadline(Guid classId, string department) =>
        $"{Address(classId)}/department-deadline?department={Uri.EscapeDataString(department)}";

    /// <returns>Null unless the reader is on the class's staff, and the pass has a log that they may open.</returns>
    public static string? FindWorkLog(ClassSeat seat, Guid memberId, LabPass? pass) =>
        seat.IsStaff && pass is { Assignment: { } assignment, Session: { } session }
            ? $"/classes/{seat.Class.Id}/assignments/{assignment}/members/{memberId}/log?session={session}"
            : null;

    /// <summary>Without a class that can be completed, there is only the list of who completed the course.</summary>
    private static async Task<RedirectHttpResult> OpenNewestAsync(HttpContext http, CompletionAccess access, CancellationToken cancellationToken)
    {
        var classes = await access.CompletableClassesAsync(http.User, cancellationToken);
        var newest = classes.Select(found => found.Class).MinBy(classroom => (classroom.ArchivedAt is not null, !classroom.HasDeadline));
        return TypedResults.LocalRedirect(newest is null ? ReportPages.Address : Address(newest.Id));
    }

    private static async Task<IResult> ShowGridAsync(
        HttpContext http, Guid id, string? department, string? status, string? search, int? page, ReadSkillGrid read,
        CompletionAccess access, CancellationToken cancellationToken)
    {
        var query = new GridQuery(department, status, search, page);
        if (await read.HandleAsync(http.User, id, query, GridRows.FoldedIfMany, cancellationToken) is not { } grid) return TypedResults.NotFound();
        var others = (await access.CompletableClassesAsync(http.User, cancellationToken))
            .Select(found => found.Class)
            .Where(other => other.Id != id && other.ArchivedAt is null);
        return SkillGridPage.Render(new() { Grid = grid, OtherClasses = others.ToList() });
    }

    private static async Task<IResult> ShowMemberAsync(
        HttpContext http, Guid id, Guid member, ReadSkillGrid read, CancellationToken cancellationToken) =>
        await read.ReadMemberAsync(http.User, id, member, cancellationToken) is var (seat, row)
            ? MemberSkillsPage.Render(new(seat, row))
            : TypedResults.NotFound();

    private static async Task<RazorComponentResult> ShowOwnAsync(HttpContext http, ReadOwnSkills read, CancellationToken cancellationToken) =>
        OwnSkillsPage.Render(await read.HandleAsync(http.User, cancellationToken));

    private static Task<IResult> ShowDeadlineAsync(
        HttpContext http, Guid id, string? department, ReadSkillGrid read, CancellationToken cancellationToken) =>
        RenderDeadlineAsync(http, id, department, typed: null, errors: [], read, cancellationToken);

    private static async Task<IResult> SetDeadlineAsync(
        HttpContext http, Guid id, IFormCollection form, SetDepartmentDeadline set, ReadSkillGrid read, CancellationToken cancellationToken)
    {
        string? department = form["department"];
        string? typed = form[MoveDeadline.Field];
        var answer = await set.HandleAsync(http.User, id, department, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(Address(id, GridQuery.Everybody with { Department = department }));
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        return await RenderDeadlineAsync(http, id, department, typed, errors, read, cancellationToken);
    }

    private static async Task<IResult> RenderDeadlineAsync(
        HttpContext http, Guid id, string? department, string? typed, FormErrors errors, ReadSkillGrid read, CancellationToken cancellationToken)
    {
        if (await read.FindSeatAsync(http.User, id, cancellationToken) is not { } seat) return TypedResults.NotFound();
        if (string.IsNullOrEmpty(department)) return new SeeOther(Address(id));
        return DepartmentDeadlinePage.Render(
            new() { Class = seat.Class, Department = department, Typed = typed, Errors = errors }).WithStatus(errors);
    }
}
