using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments.Pages;

/// <summary>An exam and its key, laid out for the browser's print dialog.</summary>
internal static class PrintPages
{
    public static void Map(IEndpointRouteBuilder classes) => classes.MapGet("{id:guid}/assignments/{assignment:guid}/print", ShowAsync);

    public static string Address(ExamPaper paper, string version, bool isKey) =>
        $"{AssignmentPages.Address(paper.Assignment)}/print?draw={paper.Draw}&version={version}{(isKey ? "&key=1" : "")}";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, string? version, int? draw, string? key, PrintAssignment print, ExamineeKeys keys,
        CancellationToken cancellationToken)
    {
        if (await print.HandleAsync(http.User, id, assignment, version ?? "A", draw, cancellationToken) is not { } paper) return TypedResults.NotFound();
        if (await keys.WithholdsBankOfAsync(http.User, QuizPlan.Read(paper.Assignment.Questions), cancellationToken))
            return ExamineeKeysFilter.Refuse(http);

        // With the draw in its address, the page stays the same when it is reloaded or returned to.
        if (draw is null) return new SeeOther(Address(paper, paper.Version, key is not null));
        var withheld = await keys.WithheldAsync(http.User, cancellationToken);
        return PrintPage.Render(new() { Paper = paper, IsKey = key is not null, Withheld = withheld });
    }
}
