using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>The grid and a learner's own skills for programs.</summary>
internal static class SkillsApi
{
    /// <param name="Id">The skill's id.</param>
    /// <param name="Title">In the caller's language.</param>
    /// <param name="Labs">Ids of the course's labs that show it.</param>
    internal sealed record SkillJson(string Id, string Title, IReadOnlyList<string> Labs);

    /// <param name="Skill">The skill's id.</param>
    /// <param name="Level"><c>passed</c> means that it is not known whether help was used.</param>
    /// <param name="Lab">The id of the lab that shows it; null if none does.</param>
    /// <param name="At">When that lab was passed, or the last question answered; null for the level <c>none</c>.</param>
    internal sealed record SkillCellJson(string Skill, [property: Values(typeof(SkillLevel))] string Level, string? Lab, DateTimeOffset? At);

    /// <param name="Member">The member's id.</param>
    /// <param name="Name">That of the roster, else that of the account.</param>
    /// <param name="StudentNumber">The student or employee number; may be empty.</param>
    /// <param name="Department">May be empty.</param>
    /// <param name="Status">The status of the completion.</param>
    /// <param name="Qualified">Whether the person has a completion that is valid today.</param>
    /// <param name="ValidUntil">Null without a completion, and for one that never expires.</param>
    /// <param name="CompleteBy">The deadline of somebody who has yet to complete; else null.</param>
    /// <param name="Skills">One entry for each of the class's skills.</param>
    internal sealed record SkillPersonJson(
        Guid Member,
        string Name,
        string StudentNumber,
        string Department,
        [property: Values("completed", GridQuery.NotCompleted, GridQuery.Expired, GridQuery.UnderReview, GridQuery.Revoked)] string Status,
        bool Qualified,
        DateTimeOffset? ValidUntil,
        DateTimeOffset? CompleteBy,
        IReadOnlyList<SkillCellJson> Skills);

    /// <param name="Skill">The skill's id.</param>
    /// <param name="Unaided">How many passed one of its labs unaided.</param>
    /// <param name="Passed">How many passed one, with help or without.</param>
    internal sealed record SkillTallyJson(string Skill, int Unaided, int Passed);

    /// <param name="Department">Empty for people without one.</param>
    /// <param name="People">Its number of learners.</param>
    /// <param name="Qualified">How many have a completion that is valid today.</param>
    /// <param name="CompleteBy">The department's own last day; null if it has none.</param>
    /// <param name="Weakest">The id of the skill that fewer have shown than any other, and under 75 %; otherwise null.</param>
    /// <param name="Skills">The skills that have a lab in the class.</param>
    internal sealed record SkillDepartmentJson(
        string Department, int People, int Qualified, DateOnly? CompleteBy, string? Weakest, IReadOnlyList<SkillTallyJson> Skills);

    /// <param name="Skills">The skills that the class's work can show.</param>
    /// <param name="Departments">Their figures ignore <c>status</c> and <c>search</c>.</param>
    /// <param name="Total">The number of people on all pages.</param>
    /// <param name="People">One page, by department and name.</param>
    internal sealed record SkillGridJson(
        IReadOnlyList<SkillJson> Skills,
        IReadOnlyList<SkillDepartmentJson> Departments,
        int Total,
        IReadOnlyList<SkillPersonJson> People);

    /// <param name="Class">The id of a class.</param>
    /// <param name="Level">The level that its staff and education managers see.</param>
    internal sealed record SkillInClassJson(Guid Class, [property: Values(typeof(SkillLevel))] string Level);

    /// <param name="Title">In the caller's language.</param>
    /// <param name="Own">By all your work, private practice included.</param>
    /// <param name="Classes">By the work that each of your classes knows.</param>
    /// <param name="NextLab">The id of the lab that would raise a level; null if none would.</param>
    internal sealed record OwnSkillJson(string Title, SkillCellJson Own, IReadOnlyList<SkillInClassJson> Classes, string? NextLab);

    /// <param name="Department">The exact name on the roster.</param>
    /// <param name="CompleteBy">The last day, such as <c>2027-03-02</c>, in the class's time zone; empty for the class's deadline.</param>
    internal sealed record DepartmentDeadlineJson(string? Department, string? CompleteBy);

    public static void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/me/skills", GetOwnAsync).WithTags("skills").WithSummary("Get your level in each skill, and the lab that would raise it");
        var ofClass = api.MapGroup("/skills/classes/{id:guid}").RequireAuthorization(AccountPolicies.Account).WithTags("skills");
        ofClass.MapGet("", GetGridAsync).LogList()
            .WithSummary("List the status and skills of a class's learners, 50 per page (class staff and education managers)");
        ofClass.MapGet("/grid.xlsx", DownloadAsync).LogList().RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download the status and skills of a class's learners as a workbook");
        ofClass.MapGet("/members/{member:guid}", GetMemberAsync).LogMember().WithSummary("Get one learner's status and skills");
        ofClass.MapPut("/department-deadline", SetDeadlineAsync)
            .WithSummary("Set or remove a department's completion deadline (class staff and education managers)");
    }

    /// <param name="department">The exact name, or <c>-</c> for people without one.</param>
    /// <param name="status"><c>qualified</c>: completed and valid today. <c>expiring</c>: valid at most until the end of next month.</param>
    /// <param name="search">Part of a name or number.</param>
    internal static async Task<Results<PushStreamHttpResult, NotFound>> DownloadAsync(
        HttpContext http,
        Guid id,
        string? department,
        [Values(typeof(GridQuery), From = nameof(GridQuery.Statuses))] string? status,
        string? search,
        ReadSkillGrid read,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var query = new GridQuery(department, status, search, null);
        if (await read.HandleAsync(http.User, id, query, GridRows.All, cancellationToken) is not { } grid) return TypedResults.NotFound();
        var (sheets, zone) = (SkillSheets.Create(grid, course.Content), new ClassCalendar(grid.Seat.Class).Zone);
        return TypedResults.Stream(
            file => SheetWriter.WriteWorkbookAsync(file, sheets, zone, cancellationToken),
            SheetWriter.WorkbookType,
            $"{SkillTexts.Title} {grid.Seat.Class.Name}.xlsx");
    }

    /// <param name="department">The exact name, or <c>-</c> for people without one.</param>
    /// <param name="status"><c>qualified</c>: completed and valid today. <c>expiring</c>: valid at most until the end of next month.</param>
    /// <param name="search">Part of a name or number.</param>
    /// <param name="page">Page number, starting at 1.</param>
    private static async Task<Results<Ok<SkillGridJson>, NotFound>> GetGridAsync(
        HttpContext http,
        Guid id,
        string? department,
        [Values(typeof(GridQuery), From = nameof(GridQuery.Statuses))] string? status,
        string? search,
        int? page,
        ReadSkillGrid read,
        CancellationToken cancellationToken)
    {
        var query = new GridQuery(department, status, search, page);
        if (await read.HandleAsync(http.User, id, query, GridRows.OnePage, cancellationToken) is not { } grid) return TypedResults.NotFound();
        return TypedResults.Ok(new SkillGridJson(
            [.. grid.Skills.Select(skill => new SkillJson(skill.Id, skill.Title.Shown(), skill.Labs))],
            [.. grid.Departments.Select(group => ToJson(group, grid.Seat.Class))],
            grid.Found.Count,
            [.. grid.Rows.Select(ToJson)]));
    }

    private static async Task<Results<Ok<SkillPersonJson>, NotFound>> GetMemberAsync(
        HttpContext http, Guid id, Guid member, ReadSkillGrid read, CancellationToken cancellationToken) =>
        await read.ReadMemberAsync(http.User, id, member, cancellationToken) is { Row: var row }
            ? TypedResults.Ok(ToJson(row))
            : TypedResults.NotFound();

    private static async Task<Ok<IReadOnlyList<OwnSkillJson>>> GetOwnAsync(
        HttpContext http, ReadOwnSkills read, CancellationToken cancellationToken)
    {
        var own = await read.HandleAsync(http.User, cancellationToken);
        var skills = own.Skills.Select(skill =>
        {
            var inClasses =
                from seen in own.Classes.Zip(skill.InClasses)
                where seen.Second is not null
                select new SkillInClassJson(seen.First.Id, SkillTexts.Key(seen.Second!.Level));
            return new OwnSkillJson(skill.Own.Skill.Title.Shown(), ToJson(skill.Own), [.. inClasses], skill.NextLab);
        });
        return TypedResults.Ok<IReadOnlyList<OwnSkillJson>>([.. skills]);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetDeadlineAsync(
        HttpContext http, Guid id, DepartmentDeadlineJson body, SetDepartmentDeadline set, CancellationToken cancellationToken) =>
        (await set.HandleAsync(http.User, id, body.Department, body.CompleteBy, cancellationToken)).ToApi();

    private static SkillCellJson ToJson(ShownSkill cell) => new(cell.Skill.Id, SkillTexts.Key(cell.Level), cell.Pass?.Lab, cell.At);

    private static SkillPersonJson ToJson(SkillRow row) => new(
        row.Person.Member.Id,
        row.Person.Name,
        row.Person.Member.StudentNumber,
        row.Person.Member.Department,
        StatusTexts.GetKey(row.Person.Status),
        row.Person.IsQualified,
        row.Person.ValidUntil,
        row.Person.CompleteBy,
        [.. row.Cells.Select(ToJson)]);

    private static SkillDepartmentJson ToJson(SkillGroup group, Classroom classroom) => new(
        group.Name,
        group.People.Count,
        group.Count(GridQuery.Qualified),
        DepartmentDeadline.ReadAll(classroom).GetValueOrDefault(group.Name)?.LastDay,
        group.Weakest?.Skill.Id,
        [.. group.Tallies.OfType<SkillTally>().Select(tally => new SkillTallyJson(tally.Skill.Id, tally.Unaided, tally.Passed))]);
}
