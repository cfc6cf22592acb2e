using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Grades.Appeals.Pages;

/// <summary>The staff's page of appeals. Its checklist is read outside the transaction of a form that was refused.</summary>
internal sealed class ShowAppealsPage(ReadFinalGrades grades, Scoped<FinalGradeChecks> checks)
{
    public async Task<IResult> HandleAsync(HttpContext http, Guid id, FormErrors errors, IFormCollection? typed = null, Guid? member = null)
    {
        if (await grades.HandleAsync(http.User, id, http.RequestAborted) is not { } table) return TypedResults.NotFound();
        return AppealsPage.Render(new()
        {
            Table = table,
            StillOpen = table.MayChange ? await checks.RunAsync(check => check.ListAsync(table, http.RequestAborted)) : [],
            Typed = typed,
            RepliedTo = member,
            Errors = errors,
        }).WithStatus(errors);
    }
}
