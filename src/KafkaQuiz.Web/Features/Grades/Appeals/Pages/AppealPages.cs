using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Grades.Appeals.Pages;

/// <summary>The appeal period: one page for the staff, and one for each learner.</summary>
internal static class AppealPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/final-grades/appeals", ShowAsync);
        classes.MapPost("{id:guid}/final-grades/publish", PublishAsync).TakeOnce();
        classes.MapPost("{id:guid}/final-grades/appeal-period", SetDeadlineAsync);
        classes.MapPost("{id:guid}/final-grades/{member:guid}/reply", ReplyAsync);
        classes.MapGet("{id:guid}/appeal", ShowOwnAsync);
        classes.MapPost("{id:guid}/appeal", SubmitAsync);
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/final-grades/appeals";

    public static string OwnAddress(Guid classId) => ClassPages.Address(classId) + "/appeal";

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, ShowAppealsPage page) => page.HandleAsync(http, id, []);

    private static async Task<IResult> PublishAsync(
        HttpContext http, Guid id, IFormCollection form, AppealPeriod period, ShowAppealsPage page, CancellationToken cancellationToken)
    {
        var typed = new PublishLettersForm(form["appealsUntil"], form["blanksAsZero"] == "1", form["version"], form["announce"] == "1");
        return await RespondAsync(http, id, await period.PublishAsync(http.User, id, typed, cancellationToken), page);
    }

    private static async Task<IResult> SetDeadlineAsync(
        HttpContext http, Guid id, IFormCollection form, AppealPeriod period, ShowAppealsPage page, CancellationToken cancellationToken)
    {
        return await RespondAsync(http, id, await period.SetDeadlineAsync(http.User, id, form["until"], cancellationToken), page);
    }

    private static async Task<IResult> ReplyAsync(
        HttpContext http,
        Guid id,
        Guid member,
        IFormCollection form,
        AppealPeriod period,
        ShowAppealsPage page,
        CancellationToken cancellationToken) =>
        await RespondAsync(http, id, await period.ReplyAsync(http.User, id, member, form["reply"], cancellationToken), page, member);

    private static async Task<IResult> RespondAsync(
        HttpContext http, Guid id, ClassAnswer<Classroom> answer, ShowAppealsPage page, Guid? member = null) =>
        answer is FormErrors errors
            ? await page.HandleAsync(http, id, errors, http.Request.Form, member)
            : ClassPages.Done(answer, Address(id));

    private static async Task<IResult> ShowOwnAsync(HttpContext http, Guid id, OwnAppeals appeals, CancellationToken cancellationToken) =>
        RenderOwn(await appeals.FindAsync(http.User, id, cancellationToken), null, []);

    private static async Task<IResult> SubmitAsync(
        HttpContext http, Guid id, IFormCollection form, OwnAppeals appeals, CancellationToken cancellationToken)
    {
        var answer = await appeals.SubmitAsync(http.User, id, form["why"], cancellationToken);
        if (answer.IsDone) return new SeeOther(OwnAddress(id));
        return RenderOwn(await appeals.FindAsync(http.User, id, cancellationToken), form["why"], answer.Errors ?? []);
    }

    private static IResult RenderOwn(OwnAppealView? view, string? why, FormErrors errors) => view is null
        ? TypedResults.NotFound()
        : OwnAppealPage.Render(new() { View = view, Why = why, Errors = errors }).WithStatus(errors);
}
