using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs.WorkLogs;

namespace KafkaQuiz.Web.Features.Grades.WorkLogs;

/// <summary>Learners' work logs for the staff: the page, its forms, and the API.</summary>
internal static class AssignedLogEndpoints
{
    private const string Route = "{id:guid}/assignments/{assignment:guid}/members/{member:guid}/log";

    public static string Hidden => T(
        "이 학습자는 실기 시험의 작업 기록을 안내하는 개인정보 처리 안내에 동의하기 전에 응시했으므로, 작업 기록을 볼 수 없습니다.",
        "This learner sat the exam before agreeing to the privacy notice that covers an exam's work log, so the log is hidden.");

    public static string Missing => T(
        "이 과제의 작업 기록이 없습니다. 과제가 열리기 전에 시작한 개인 연습은 보이지 않습니다.",
        "There is no work log for this assignment. Private practice that began before it opened is not shown.");

    public static IServiceCollection AddAssignedLogs(this IServiceCollection services) =>
        services.AddScoped<AssignedSessions>().AddScoped<ReadAssignedLog>().AddScoped<CommentOnStep>().AddScoped<ListHarmfulSteps>()
            .AddScoped<FindLoggedNeighbours>().AddScoped<FindLogAddress>();

    public static void MapPages(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, ShowAsync);
        classes.MapPost(Route, SubmitAsync);
    }

    public static void MapApi(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, GetAsync).WithName("getAssignedWorkLog")
            .WithSummary("Get a page of a learner's work log for a lab assignment; by default of the session that counts");
        classes.MapPut($"{Route}/comment", CommentAsync).WithName("putWorkStepComment")
            .WithSummary("Set or delete your comment on a step of a learner's work log");
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/harmful-steps", ListHarmfulAsync).WithName("getHarmfulSteps")
            .WithSummary("List the most common harmful steps of each task of a lab assignment, and how many learners took them");
    }

    /// <param name="Log">Null if the learner has no log for this assignment that you may see.</param>
    /// <param name="Hidden">Whether an exam's log is hidden, because its learner had agreed only to an earlier privacy notice.</param>
    internal sealed record AssignedLogJson(WorkLogJson? Log, bool Hidden);

    /// <param name="Steps">Up to three for each task, the most common first.</param>
    internal sealed record HarmfulStepsJson(IReadOnlyList<HarmfulStep> Steps);

    private static Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, Guid? session, int? step, int? page, ReadAssignedLog logs,
        FindLoggedNeighbours others) =>
        RenderAsync(http, logs, others, new(id, assignment, member), session, new(step, page), typed: null, []);

    private static async Task<IResult> RenderAsync(
        HttpContext http, ReadAssignedLog logs, FindLoggedNeighbours others, LogAddress address, Guid? session, LogPosition position,
        IFormCollection? typed, FormErrors errors)
    {
        var found = await logs.HandleAsync(http.User, address, session, position, http.RequestAborted);
        if (found is null) return TypedResults.NotFound();

        var neighbours = await others.HandleAsync(found.Work, http.RequestAborted);
        return AssignedLogPage.Render(new() { View = found, Neighbours = neighbours, Typed = typed, Errors = errors })
            .WithStatus(errors);
    }

    private static async Task<IResult> SubmitAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, IFormCollection form, CommentOnStep comment, DecideGrade decide,
        NoteAccess access, ReadAssignedLog logs, FindLoggedNeighbours others)
    {
        var address = new LogAddress(id, assignment, member);
        if (!Guid.TryParse(form["session"], out var session) || !int.TryParse(form["step"], out int step)) return TypedResults.NotFound();

        bool isDone;
        FormErrors? errors;
        if (form["do"] == "grade")
        {
            var changes = form.Changes();
            var decision = new DecisionForm(changes["grade"], null, null, null, null, form["why"]);
            var answer = await decide.HandleAsync(http.User, id, assignment, member, decision, http.RequestAborted);
            (isDone, errors) = (answer.IsDone, answer.Errors);
        }
        else
        {
            var answer = await comment.HandleAsync(http.User, address, new(session, step, form["text"]), http.RequestAborted);
            (isDone, errors) = (answer.IsDone, answer.Errors);
        }

        string anchor = form["do"] == "grade" ? "result" : $"step-{step}";
        if (isDone) return new SeeOther($"{address.LogPage}?session={session}&step={step}#{anchor}");
        if (errors is null) return TypedResults.NotFound();

        // A refused form shows the log again, which is a view like any other.
        if (!await access.TryRecordAsync(http, AccessKind.WorkLog)) return NoteAccess.Refuse(http);
        return await RenderAsync(http, logs, others, address, session, new(step, null), form, errors);
    }

    private static async Task<Results<Ok<AssignedLogJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, Guid? session, int? step, int? page, ReadAssignedLog logs,
        CancellationToken cancellationToken)
    {
        var found = await logs.HandleAsync(http.User, new(id, assignment, member), session, new(step, page), cancellationToken);
        if (found is null) return TypedResults.NotFound();
        return TypedResults.Ok(new AssignedLogJson(found.Log is { } log ? WorkLogJson.From(log, found.Attempts) : null, found.IsHidden));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> CommentAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, StepCommentForm body, CommentOnStep comment,
        CancellationToken cancellationToken) =>
        (await comment.HandleAsync(http.User, new(id, assignment, member), body, cancellationToken)).ToApi();

    private static async Task<Results<Ok<HarmfulStepsJson>, NotFound>> ListHarmfulAsync(
        HttpContext http, Guid id, Guid assignment, ClassAccess access, AssignedWorks works, ListHarmfulSteps harmful,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        if (await works.FindAsync(seat, assignment, cancellationToken) is not { } found) return TypedResults.NotFound();
        return TypedResults.Ok(new HarmfulStepsJson(await harmful.HandleAsync(found, cancellationToken)));
    }
}
