using System.Globalization;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Marking.Json;

/// <summary>Marking under <c>/api/v1/classes</c>: the same use cases as the pages.</summary>
internal static class MarkingApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet(EssayRoute.AssignmentPattern, ListAsync)
            .WithSummary("List an assignment's essay questions with the number of answers awaiting marking");
        classes.MapGet(EssayRoute.Pattern, GetAsync)
            .WithSummary("Get every learner's essay for a question, with the rubric; anonymous=true omits names");
        classes.MapPut(EssayRoute.Pattern + "/answers/{attempt:guid}", MarkAsync)
            .WithSummary("Mark an essay; returns 409 if its grade has changed since you read it");
        classes.MapPut(EssayRoute.Pattern + "/rubric", ChangeRubricAsync)
            .WithSummary("Replace the rubric and update the marks that use a changed item; "
                + "returns 409 if it has changed since you read it");
    }

    /// <summary>An essay question with at least one answer.</summary>
    /// <param name="Question">Its full id.</param>
    /// <param name="Ask">Markdown.</param>
    /// <param name="Essays">Number of non-blank answers.</param>
    /// <param name="Waiting">Number of those awaiting marking.</param>
    internal sealed record EssayProgressJson(string Question, string Ask, int Essays, int Waiting);

    /// <summary>A question with every learner's essay.</summary>
    /// <param name="Rubric">The marking criteria.</param>
    /// <param name="Essays">In a stable order that does not follow the roster.</param>
    internal sealed record MarkingSheetJson(RubricJson Rubric, IReadOnlyList<EssayJson> Essays);

    /// <summary>The rubric that an assignment uses to mark a question.</summary>
    /// <param name="Items">In order.</param>
    /// <param name="OutOf">Maximum points on the rubric's scale.</param>
    /// <param name="Revision">Send this back when you update the rubric.</param>
    internal sealed record RubricJson(IReadOnlyList<RubricItemJson> Items, decimal OutOf, int Revision);

    /// <summary>A learner's essay.</summary>
    /// <param name="Attempt">Id of the attempt.</param>
    /// <param name="Member">Id of the member; null if anonymous.</param>
    /// <param name="Name">The learner's name; null if anonymous.</param>
    /// <param name="Ask">The question as shown to this learner, in Markdown.</param>
    /// <param name="Notes">The author's notes for markers, in Markdown; or null.</param>
    /// <param name="Text">The answer, plain text.</param>
    /// <param name="Points">Points earned in the attempt; null while it awaits marking.</param>
    /// <param name="Mark">Null if the essay has not been marked.</param>
    /// <param name="Revision">Send this back with a mark.</param>
    internal sealed record EssayJson(
        Guid Attempt, Guid? Member, string? Name, string Ask, string? Notes, string Text, decimal? Points, MarkJson? Mark, int Revision);

    /// <summary>A mark. It requires at least one rubric item or an adjustment.</summary>
    /// <param name="Revision">The essay's <c>revision</c> when you last read it.</param>
    /// <param name="Items">Ids of the rubric items that apply.</param>
    /// <param name="Adjustment">Points added to the items' total; may be negative. Default 0, or full marks if all items deduct.</param>
    /// <param name="Comment">Comment for the learner.</param>
    internal sealed record MarkInput(int Revision, IReadOnlyList<int>? Items, decimal? Adjustment, string? Comment);

    /// <summary>A complete rubric. Omitted items are removed.</summary>
    /// <param name="Revision">The rubric's <c>revision</c> when you last read it.</param>
    /// <param name="Items">In order.</param>
    internal sealed record RubricInput(int Revision, IReadOnlyList<RubricItemInput> Items);

    /// <summary>An item of a rubric.</summary>
    /// <param name="Id">Omit for a new item.</param>
    /// <param name="Text">Markdown.</param>
    /// <param name="Points">Negative for a deduction.</param>
    internal sealed record RubricItemInput(int? Id, string Text, decimal Points);

    /// <summary>The result of a rubric change.</summary>
    /// <param name="Changed">The number of essays whose points changed.</param>
    internal sealed record RubricChangeJson(int Changed);

    private static async Task<Results<Ok<IReadOnlyList<EssayProgressJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, Guid assignment, ReadMarking marking, CancellationToken cancellationToken)
    {
        if (await marking.OverviewAsync(http.User, id, assignment, cancellationToken) is not { } overview) return TypedResults.NotFound();
        var questions = overview.Questions.Select(
            question => new EssayProgressJson(question.Id, question.Ask.Shown(), question.Essays, question.Waiting));
        return TypedResults.Ok<IReadOnlyList<EssayProgressJson>>([.. questions]);
    }

    private static async Task<Results<Ok<MarkingSheetJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, Guid assignment, string section, string name, bool? anonymous,
        ReadMarking marking, SubmittedEssays essays, CancellationToken cancellationToken)
    {
        var sheet = await marking.SheetAsync(http.User, new(id, assignment, section, name), ClassAct.Oversee, cancellationToken);
        if (sheet is null) return TypedResults.NotFound();
        var authors = await marking.AuthorsAsync(sheet, anonymous == true, cancellationToken);
        var items = await essays.ReadAsync(sheet.Essays, cancellationToken);
        var rubricItems = RubricEntry.ReadList(sheet.Rubric.Items).Select(RubricItemJson.From);
        return TypedResults.Ok(new MarkingSheetJson(
            new RubricJson([.. rubricItems], sheet.Rubric.OutOf / 100m, sheet.Rubric.Revision),
            [.. sheet.Essays.Zip(items, (essay, item) => ToJson(essay, item, authors.GetValueOrDefault(essay.Assigned.MemberId)))]));
    }

    private static EssayJson ToJson(SubmittedEssay essay, RunItem item, MemberEntry? author) => new(
        essay.AttemptId,
        author?.Member.Id,
        author?.Name,
        item.Variant.Ask.Shown(),
        ((EssayVariant)item.Variant).Notes?.Shown(),
        item.Response.Single("text") ?? "",
        essay.IsWaiting ? null : item.Points.ToDecimal(),
        MarkJson.From(item),
        essay.Grade.Revision);

    private static async Task<Results<NoContent, NotFound, ValidationProblem, ProblemHttpResult>> MarkAsync(
        HttpContext http, Guid id, Guid assignment, string section, string name, Guid attempt, MarkInput body,
        SaveMark save, CancellationToken cancellationToken)
    {
        var form = new MarkForm(body.Items ?? [], body.Adjustment?.ToString(CultureInfo.InvariantCulture), body.Comment, body.Revision);
        var saved = await save.HandleAsync(http.User, new(id, assignment, section, name), attempt, form, cancellationToken);
        if (saved.IsDone) return TypedResults.NoContent();
        if (saved is not FormErrors errors) return TypedResults.NotFound();
        return ToConflict(errors) is { } conflict ? conflict : errors.ToProblem();
    }

    private static async Task<Results<Ok<RubricChangeJson>, NotFound, ValidationProblem, ProblemHttpResult>> ChangeRubricAsync(
        HttpContext http, Guid id, Guid assignment, string section, string name, RubricInput body,
        ChangeRubric change, CancellationToken cancellationToken)
    {
        // A body without items must not be read as "remove them all".
        if (body.Items is null || body.Items.Any(item => item is null))
            return new FormErrors("items", Language.T("채점 기준 항목을 모두 보내세요.", "Send every item of the rubric.")).ToProblem();

        var rows = body.Items.Select(item => new RubricRow(item.Id, item.Text, item.Points.ToString(CultureInfo.InvariantCulture)));
        var form = new RubricForm([.. rows], body.Revision);
        var changed = await change.HandleAsync(http.User, new(id, assignment, section, name), form, cancellationToken);
        if (changed is int count) return TypedResults.Ok(new RubricChangeJson(count));
        if (changed is not FormErrors errors) return TypedResults.NotFound();
        return ToConflict(errors) is { } conflict ? conflict : errors.ToProblem();
    }

    private static ProblemHttpResult? ToConflict(FormErrors errors) =>
        errors.Of(SaveMark.Conflict) is { } message ? TypedResults.Problem(message, statusCode: StatusCodes.Status409Conflict) : null;
}
