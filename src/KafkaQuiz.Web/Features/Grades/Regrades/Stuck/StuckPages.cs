using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.Pages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>The list of stuck learners, and the preview from which an instructor accepts what a group did.</summary>
internal static class StuckPages
{
    public const string Route = "/stuck/{id:guid}/{assignment:guid}";

    public static string Title => T("막힌 학습자", "Stuck learners");

    public static string Address(Assignment assignment) => $"{RegradePages.Address}/stuck/{assignment.ClassId}/{assignment.Id}";

    public static string PreviewAddress(Assignment assignment, Observation observation) =>
        $"{Address(assignment)}/preview?observation={observation.Key}";

    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(Route, ListAsync).RequireRateLimiting(RateLimits.Costly);
        regrades.MapGet(Route + "/preview", PreviewAsync).RequireRateLimiting(RateLimits.Costly);
        regrades.MapPost(Route, AcceptAsync).RequireRateLimiting(RateLimits.Costly);
    }

    private static Task<IResult> ListAsync(HttpContext http, Guid id, Guid assignment, ListStuckLearners stuck, NoteAccess access) =>
        RenderListAsync(http, id, assignment, stuck, access, []);

    private static async Task<IResult> PreviewAsync(
        HttpContext http,
        Guid id,
        Guid assignment,
        string? observation,
        PreviewAcceptance preview,
        ListStuckLearners stuck,
        LearnerCommands commands,
        NoteAccess access)
    {
        var answer = await preview.HandleAsync(http.User, id, assignment, observation, http.RequestAborted);
        if (answer is FormErrors errors) return await RenderListAsync(http, id, assignment, stuck, access, errors);
        if (answer is not AcceptancePreview found) return TypedResults.NotFound();

        var typed = await commands.ReadAsync(found.List.Assignment, found.Group, http.RequestAborted);
        http.Shows(new ShownWork(id, null, found.List.Assignment.Scope) { Workspaces = [.. typed.Select(one => one.Learner.Member)] });
        return AcceptancePage.Render(found with { Commands = typed });
    }

    private static async Task<IResult> AcceptAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, AcceptObservation accept, ListStuckLearners stuck,
        NoteAccess access)
    {
        var typed = new AcceptanceForm(form["observation"], form["why"], form["allClasses"] == "1");
        return await accept.HandleAsync(http.User, id, assignment, RegradePages.Id(form["id"]), typed, http.RequestAborted) switch
        {
            Data.Regrades.RegradeRun run => new SeeOther($"{RegradePages.Address}/stuck/{id}/{assignment}#accepted-{run.Id}"),
            FormErrors errors => await RenderListAsync(http, id, assignment, stuck, access, errors),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> RenderListAsync(
        HttpContext http, Guid id, Guid assignment, ListStuckLearners stuck, NoteAccess access, FormErrors errors)
    {
        var list = await stuck.HandleAsync(http.User, id, assignment, ClassAct.Oversee, http.RequestAborted);
        if (list is null) return TypedResults.NotFound();

        http.Shows(id, subject: list.Assignment.Scope);

        // The log's filter skips posts and refusals, but this refusal shows the learners again.
        if (errors.Count > 0 && !await access.TryRecordAsync(http, AccessKind.Regrades)) return NoteAccess.Refuse(http);
        return StuckPage.Render(new(list, errors)).WithStatus(errors);
    }
}
