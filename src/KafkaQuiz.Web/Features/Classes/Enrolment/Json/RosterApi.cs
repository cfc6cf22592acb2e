using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Json;

/// <summary>Import of rosters under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class RosterApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/roster", PreviewAsync).WithMetadata(SheetUpload.PreviewLimit).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Preview each row of a roster file without saving; send the .xlsx, .xls or CSV file as the raw request body");
        classes.MapPost("{id:guid}/members", ImportAsync).WithMetadata(SheetUpload.ConfirmLimit).ReportLosses().TakeOnce()
            .WithSummary("Add people to the roster; existing members are matched by student number or e-mail address");
    }

    /// <param name="Row">Row number in the file.</param>
    /// <param name="Verdict"><c>taken</c>, <c>doubtful</c> (needs review) or <c>skipped</c>.</param>
    /// <param name="Plan">What the import does with the row; <c>skip</c> unless it is accepted.</param>
    /// <param name="Person">The person in the row; null if it identifies nobody.</param>
    /// <param name="Notes">The reasons for this outcome.</param>
    internal sealed record RowJson(
        int Row,
        [Values(typeof(RosterVerdict))] string Verdict,
        [Values(typeof(RosterPlan))] string Plan,
        RosterEntry? Person,
        IReadOnlyList<string> Notes);

    /// <param name="People">At most 2,000.</param>
    internal sealed record PeopleJson(IReadOnlyList<RosterEntry> People);

    private static async Task<Results<Ok<IReadOnlyList<RowJson>>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http,
        Guid id,
        string? sheet,
        string? numberColumn,
        string? nameColumn,
        string? familyNameColumn,
        string? emailColumn,
        string? departmentColumn,
        string? groupColumn,
        string? teamColumn,
        string? statusColumn,
        string? roleColumn,
        ImportRoster import,
        CancellationToken cancellationToken)
    {
        var choice = new SheetChoice
        {
            Sheet = sheet,
            NumberColumn = numberColumn,
            NameColumn = nameColumn,
            FamilyNameColumn = familyNameColumn,
            EmailColumn = emailColumn,
            DepartmentColumn = departmentColumn,
            GroupColumn = groupColumn,
            TeamColumn = teamColumn,
            StatusColumn = statusColumn,
            RoleColumn = roleColumn,
        };
        return await import.PreviewAsync(http.User, id, http.Request.Body, choice.ToOptions(canAsk: false), cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Refusal: { } refusal } refused => new FormErrors("", MemberTexts.Describe(refused.Seat.Class, refusal)).ToProblem(),
            var preview => TypedResults.Ok<IReadOnlyList<RowJson>>([.. preview.Rows.Select(planned => new RowJson(
                planned.Row.Number, Verdict(planned), Name(planned.Plan), planned.Entry,
                [.. planned.Notes.Select(note => MemberTexts.Word(preview.Seat.Class, note))]))]),
        };
    }

    private static async Task<Results<Ok<ImportedRoster>, NotFound, ValidationProblem>> ImportAsync(
        HttpContext http, Guid id, PeopleJson body, ImportRoster import, CancellationToken cancellationToken) =>
        (await import.HandleAsync(http.User, id, body.People, cancellationToken)).ToApi(imported => imported);

    private static string Verdict(PlannedRow planned)
    {
        if (planned.Plan == RosterPlan.Skip) return "skipped";
        return planned.IsSure ? "taken" : "doubtful";
    }

    private static string Name(RosterPlan plan) => plan switch
    {
        RosterPlan.Add => "add",
        RosterPlan.Update => "update",
        RosterPlan.Same => "same",
        RosterPlan.Removed => "removed",
        _ => "skip",
    };
}
