using System.Globalization;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Teaching.Learners;

namespace KafkaQuiz.Web.Features.Grades.Totals.Pages;

/// <summary>The pages of categories and final grades, and the overview of an assignment.</summary>
internal static class TotalsPages
{
    /// <summary>Precedes an assignment's id in the name of the field that holds its category's row number.</summary>
    public const string AssignmentField = "assignment-";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/overview", ShowOverviewAsync);
        classes.MapGet("{id:guid}/categories", ShowCategoriesAsync);
        classes.MapPost("{id:guid}/categories", SetCategoriesAsync).PreviewLosses();
        classes.MapGet("{id:guid}/final-grades", ShowFinalGradesAsync);
        classes.MapGet("{id:guid}/final-grades/scale", ShowScaleAsync);
        classes.MapPost("{id:guid}/final-grades/scale", SetScaleAsync);
        classes.MapPost("{id:guid}/final-grades/reopen", ReopenAsync);
        classes.MapPost("{id:guid}/final-grades/{member:guid}", OverrideAsync);
        RegistrarSheet.Map(classes);
    }

    public static string FinalGradesAddress(Guid classId) => ClassPages.Address(classId) + "/final-grades";

    public static string CategoriesAddress(Guid classId) => ClassPages.Address(classId) + "/categories";

    public static string OverviewAddress(Assignment assignment) => AssignmentPages.Address(assignment) + "/overview";

    private static async Task<IResult> ShowOverviewAsync(
        HttpContext http, Guid id, Guid assignment, int? page, ReadAssignmentOverview reader, ReadAssignmentWarnings warnings,
        ReadAssignedContent content, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, assignment, cancellationToken) is not { } overview) return TypedResults.NotFound();
        return AssignmentOverviewPage.Render(new(
            overview,
            await warnings.HandleAsync(overview.Seat, assignment, cancellationToken),
            await content.HandleAsync(http.User, overview.Seat, overview.Assignment, cancellationToken),
            page ?? 1));
    }

    private static Task<IResult> ShowCategoriesAsync(
        HttpContext http, Guid id, SetCategories categories, CancellationToken cancellationToken) =>
        RenderCategoriesAsync(http, id, categories, null, [], cancellationToken);

    private static async Task<IResult> SetCategoriesAsync(
        HttpContext http, Guid id, IFormCollection form, SetCategories categories, CancellationToken cancellationToken)
    {
        var typed = form.ContainsKey("remove") ? [] : ReadCategories(form);
        var answer = await categories.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer is FormErrors errors) return await RenderCategoriesAsync(http, id, categories, typed, errors, cancellationToken);
        return answer.IsDone ? new SeeOther(ClassPages.Address(id) + "/grades") : TypedResults.NotFound();
    }

    private static List<CategoryInput> ReadCategories(IFormCollection form)
    {
        var rowsByAssignment = new List<(string Row, Guid Assignment)>();
        foreach (string key in form.Keys.Where(key => key.StartsWith(AssignmentField, StringComparison.Ordinal)))
        {
            if (Guid.TryParse(key[AssignmentField.Length..], out var assignment)) rowsByAssignment.Add((form[key].ToString(), assignment));
        }

        var inputs = new List<CategoryInput>();
        for (int number = 1; number <= SetCategories.MaxCategories; number++)
        {
            string row = number.ToString(CultureInfo.InvariantCulture);
            var assignments = rowsByAssignment.Where(pair => pair.Row == row).Select(pair => pair.Assignment).ToList();
            inputs.Add(new(form["name-" + row], form["weight-" + row], form["drop-" + row], assignments));
        }

        return inputs;
    }

    private static async Task<IResult> RenderCategoriesAsync(
        HttpContext http,
        Guid id,
        SetCategories categories,
        List<CategoryInput>? typed,
        FormErrors errors,
        CancellationToken cancellationToken)
    {
        if (await categories.ReadAsync(http.User, id, cancellationToken) is not { } found) return TypedResults.NotFound();
        return CategoriesPage.Render(
            new() { Seat = found.Seat, Assignments = found.Assignments, Typed = typed, Errors = errors }).WithStatus(errors);
    }

    private static Task<IResult> ShowFinalGradesAsync(
        HttpContext http, Guid id, int? page, ReadFinalGrades reader, Scoped<FinalGradeChecks> checks,
        CancellationToken cancellationToken) =>
        RenderFinalGradesAsync(http, id, page ?? 1, reader, checks, [], cancellationToken);

    private static async Task<IResult> RenderFinalGradesAsync(
        HttpContext http, Guid id, int page, ReadFinalGrades reader, Scoped<FinalGradeChecks> checks, FormErrors errors,
        CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } table) return TypedResults.NotFound();
        bool offersFinish = table is { MayChange: true, Scale: not null, Rows.Count: > 0 };
        var stillOpen = offersFinish ? await checks.RunAsync(check => check.ListAsync(table, cancellationToken)) : null;
        return FinalGradesPage.Render(new() { Table = table, StillOpen = stillOpen, Page = page, Errors = errors })
            .WithStatus(errors);
    }

    private static async Task<IResult> ShowScaleAsync(
        HttpContext http, Guid id, string? preset, ClassAccess access, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var scale = LetterScaleForm.GetPreset(preset) ?? seat.Class.GetLetterScale() ?? LetterScaleForm.GetPreset(LetterScaleForm.Cutoffs)!;
        return LetterScalePage.Render(new() { Seat = seat, Form = LetterScaleForm.FromScale(scale) });
    }

    private static async Task<IResult> SetScaleAsync(
        HttpContext http, Guid id, IFormCollection form, DecideFinalGrades decide, ClassAccess access, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var typed = new LetterScaleForm(
            form["method"], [.. form["letter"].Zip(form["limit"])], form["failLetter"], form["ties"], form["passMark"])
        {
            PerSection = form["perSection"] == "1",
        };
        var answer = await decide.SetScaleAsync(http.User, id, typed, cancellationToken);
        if (answer is not FormErrors errors) return ToFinalGrades(answer, id);
        return LetterScalePage.Render(new() { Seat = seat, Form = typed, Errors = errors }).WithStatus(errors);
    }

    private static async Task<IResult> ReopenAsync(
        HttpContext http,
        Guid id,
        IFormCollection form,
        DecideFinalGrades decide,
        ReadFinalGrades reader,
        Scoped<FinalGradeChecks> checks,
        CancellationToken cancellationToken)
    {
        var answer = await decide.ReopenAsync(http.User, id, form["why"], cancellationToken);
        if (answer is not FormErrors errors) return ToFinalGrades(answer, id);
        return await RenderFinalGradesAsync(http, id, 1, reader, checks, errors, cancellationToken);
    }

    private static async Task<IResult> OverrideAsync(
        HttpContext http,
        Guid id,
        Guid member,
        IFormCollection form,
        DecideFinalGrades decide,
        LearnerPages pages,
        CancellationToken cancellationToken)
    {
        var answer = await decide.OverrideAsync(http.User, id, member, form["letter"], form["why"], cancellationToken);
        if (answer is not FormErrors errors) return ToFinalGrades(answer, id);
        return await pages.ShowAsync(http, id, member, new(LearnerSection.FinalGrade, form, errors));
    }

    private static IResult ToFinalGrades(ClassAnswer<Classroom> answer, Guid id) =>
        answer.IsDone ? new SeeOther(FinalGradesAddress(id)) : TypedResults.NotFound();
}
