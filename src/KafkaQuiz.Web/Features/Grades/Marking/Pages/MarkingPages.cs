using System.Globalization;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Grades.Regrades;

namespace KafkaQuiz.Web.Features.Grades.Marking.Pages;

/// <summary>The pages on which the staff of a class mark essays and change their rubric.</summary>
internal static class MarkingPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet(EssayRoute.AssignmentPattern, ListAsync);
        classes.MapGet(EssayRoute.Pattern, ShowAsync);
        classes.MapPost(EssayRoute.Pattern, MarkAsync);
        classes.MapGet(EssayRoute.Pattern + "/rubric", ShowRubricAsync);
        classes.MapPost(EssayRoute.Pattern + "/rubric", ChangeRubricAsync);
    }

    public static string Address(Assignment assignment) => AssignmentPages.Address(assignment) + "/marking";

    public static string Address(Assignment assignment, string questionId) => $"{Address(assignment)}/{questionId}";

    /// <summary>The page of one essay; without an attempt, of the first one that waits.</summary>
    public static string Address(MarkingSheet sheet, Guid? attempt, bool isAnonymous) =>
        Address(sheet.Assignment, sheet.QuestionId) + Query(attempt, isAnonymous);

    public static string RubricAddress(MarkingSheet sheet, Guid? attempt, bool isAnonymous) =>
        Address(sheet.Assignment, sheet.QuestionId) + "/rubric" + Query(attempt, isAnonymous);

    private static string Query(Guid? attempt, bool isAnonymous)
    {
        var query = QueryString.Empty;
        if (attempt is { } id) query = query.Add("attempt", id.ToString());
        return (isAnonymous ? query.Add("anonymous", "true") : query).ToUriComponent();
    }

    private static bool IsAnonymous(HttpContext http) => http.Request.Query["anonymous"] == "true";

    private static Guid? Attempt(HttpContext http) => Guid.TryParse(http.Request.Query["attempt"], out var id) ? id : null;

    private static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out int number) ? number : null;

    private static async Task<IResult> ListAsync(
        HttpContext http, Guid id, Guid assignment, ReadMarking marking, CancellationToken cancellationToken) =>
        await marking.OverviewAsync(http.User, id, assignment, cancellationToken) is { } overview
            ? MarkingListPage.Render(overview)
            : TypedResults.NotFound();

    private static Task<IResult> ShowAsync(
        HttpContext http, [AsParameters] EssayRoute route, ReadMarking marking, SubmittedEssays essays, GraderNames names,
        CancellationToken cancellationToken) =>
        MarkPageAsync(http, route, null, [], marking, essays, names, cancellationToken);

    private static async Task<IResult> MarkAsync(
        HttpContext http, [AsParameters] EssayRoute route, IFormCollection form, SaveMark save, ReadMarking marking,
        SubmittedEssays essays, GraderNames names, CancellationToken cancellationToken)
    {
        if (Attempt(http) is not { } attempt) return TypedResults.NotFound();
        var items = form["item"].Select(Number).OfType<int>().ToList();
        var typed = new MarkForm(items, form["points"], form["comment"], Number(form["revision"]) ?? 0);
        var saved = await save.HandleAsync(http.User, route, attempt, typed, cancellationToken);
        if (saved is FormErrors errors) return await MarkPageAsync(http, route, typed, errors, marking, essays, names, cancellationToken);
        if (saved is not MarkingSheet sheet) return TypedResults.NotFound();
        return new SeeOther(
            sheet.NextWaiting(attempt) is { } next ? Address(sheet, next.AttemptId, IsAnonymous(http)) : Address(sheet.Assignment));
    }

    private static async Task<IResult> MarkPageAsync(
        HttpContext http, EssayRoute route, MarkForm? typed, FormErrors errors, ReadMarking marking, SubmittedEssays essays,
        GraderNames names, CancellationToken cancellationToken)
    {
        if (await marking.SheetAsync(http.User, route, ClassAct.Oversee, cancellationToken) is not { } sheet) return TypedResults.NotFound();
        var essay = Attempt(http) is { } attempt
            ? sheet.Essays.FirstOrDefault(found => found.AttemptId == attempt)
            : sheet.NextWaiting(null) ?? sheet.Essays[0];
        if (essay is null) return TypedResults.NotFound();

        var items = await essays.ReadAsync([essay], cancellationToken);
        var graders = await names.OfAsync([essay.Grade], cancellationToken);
        return MarkPage.Render(new()
        {
            Sheet = sheet,
            Essay = essay,
            Item = items[0],
            Authors = await marking.AuthorsAsync(sheet, IsAnonymous(http), cancellationToken),
            Grader = graders.Values.FirstOrDefault(),
            IsAnonymous = IsAnonymous(http),
            Typed = typed,
            Errors = errors,
        }).WithStatus(errors);
    }

    private static Task<IResult> ShowRubricAsync(
        HttpContext http, [AsParameters] EssayRoute route, ReadMarking marking, CancellationToken cancellationToken) =>
        RubricPageAsync(http, route, null, [], marking, cancellationToken);

    private static async Task<IResult> ChangeRubricAsync(
        HttpContext http, [AsParameters] EssayRoute route, IFormCollection form, ChangeRubric change, ReadMarking marking,
        CancellationToken cancellationToken)
    {
        var rows = new List<RubricRow>();
        for (int index = 0; form.ContainsKey($"text-{index}"); index++)
            rows.Add(new(Number(form[$"id-{index}"]), form[$"text-{index}"], form[$"points-{index}"]));
        var typed = new RubricForm(rows, Number(form["revision"]) ?? -1);
        var changed = await change.HandleAsync(http.User, route, typed, cancellationToken);
        if (changed is FormErrors errors) return await RubricPageAsync(http, route, typed, errors, marking, cancellationToken);
        if (changed is not int count) return TypedResults.NotFound();

        var query = new QueryString(Query(Attempt(http), IsAnonymous(http))).Add("changed", count.ToString(provider: null));
        return new SeeOther($"{ClassPages.Address(route.Id)}/assignments/{route.Assignment}/marking/{route.QuestionId}/rubric{query}");
    }

    private static async Task<IResult> RubricPageAsync(
        HttpContext http, EssayRoute route, RubricForm? typed, FormErrors errors, ReadMarking marking, CancellationToken cancellationToken)
    {
        if (await marking.SheetAsync(http.User, route, ClassAct.Manage, cancellationToken) is not { } sheet) return TypedResults.NotFound();
        return RubricPage.Render(new()
        {
            Sheet = sheet,
            Attempt = Attempt(http),
            IsAnonymous = IsAnonymous(http),
            Changed = Number(http.Request.Query["changed"]),
            Typed = typed,
            Errors = errors,
        }).WithStatus(errors);
    }
}
