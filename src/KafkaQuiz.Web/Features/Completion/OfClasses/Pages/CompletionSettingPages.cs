using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Teaching.Schedules.Pages;

namespace KafkaQuiz.Web.Features.Completion.OfClasses.Pages;

/// <summary>The pages that apply a changed rule at once, and that set what a class's certificates state.</summary>
internal static class CompletionSettingPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/apply", PreviewAsync);
        classes.MapPost("{id:guid}/completion/apply", ApplyAsync);
        classes.MapGet("{id:guid}/completion/certificate", ShowTrainingAsync);
        classes.MapPost("{id:guid}/completion/certificate", SetTrainingAsync);
    }

    private static async Task<IResult> PreviewAsync(HttpContext http, Guid id, ApplyClassRule apply, CancellationToken cancellationToken)
    {
        if (await apply.PreviewAsync(http.User, id, cancellationToken) is not { } preview) return TypedResults.NotFound();
        return ApplyRulePage.Render(new() { Preview = preview });
    }

    private static async Task<IResult> ApplyAsync(
        HttpContext http, Guid id, IFormCollection form, ApplyClassRule apply, CancellationToken cancellationToken)
    {
        var answer = await apply.HandleAsync(http.User, id, form["version"], cancellationToken);
        if (answer.IsDone) return new SeeOther(LearnersLink.Details(id));
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        if (await apply.PreviewAsync(http.User, id, cancellationToken) is not { } preview) return TypedResults.NotFound();
        return ApplyRulePage.Render(new() { Preview = preview, Errors = errors }).WithStatus(errors);
    }

    private static Task<IResult> ShowTrainingAsync(HttpContext http, Guid id, ShowPlan plan) =>
        plan.ShowAsync(http, id, new(PlanFocus.Training));

    private static async Task<IResult> SetTrainingAsync(
        HttpContext http, Guid id, IFormCollection form, SetTrainingDetails training, ShowPlan plan, CancellationToken cancellationToken)
    {
        var typed = new TrainingForm(form["start"], form["end"], form["hours"]);
        var answer = await training.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(PlanFocus.SavedAddress(id, PlanFocus.Training));
        if (answer is not FormErrors errors) return TypedResults.NotFound();
        return await plan.ShowAsync(http, id, new(PlanFocus.Training) { TypedTraining = typed, Errors = errors });
    }
}
