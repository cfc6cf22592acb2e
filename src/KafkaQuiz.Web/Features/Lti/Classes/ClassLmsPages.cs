using System.Globalization;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>The LMS page of a class, and its forms.</summary>
internal static class ClassLmsPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet("{id:guid}/lms", ShowAsync);
        classes.MapPost("{id:guid}/lms/roster", SyncRosterAsync);
        classes.MapPost("{id:guid}/lms/resend", ResendAsync);
        classes.MapPost("{id:guid}/lms/changed", ResolveChangedAsync);
        classes.MapPost("{id:guid}/lms/columns", RequestColumnsAsync);
        classes.MapPost("{id:guid}/lms/courses/{course:guid}/nightly", SetNightlyAsync);
        classes.MapPost("{id:guid}/lms/courses/{course:guid}/unlink", UnlinkAsync).TakeOnce();
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/lms";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, string? done, int? added, int? removed, ReadClassLms lms, CancellationToken cancellationToken)
    {
        if (await lms.HandleAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        string? confirmation = done switch
        {
            "roster" => T(
                $"명단을 동기화했습니다. 추가 {added ?? 0}명, 제외 {removed ?? 0}명입니다.",
                $"Roster synchronised: {added ?? 0} added, {removed ?? 0} removed."),
            "resend" => T("곧 다시 보냅니다. 잠시 뒤 새로 고침해 결과를 확인하세요.", "The grades will be sent shortly. Reload this page in a moment."),
            "columns" => T("곧 성적 열을 만듭니다. 잠시 뒤 새로 고침해 결과를 확인하세요.", "The columns will be created shortly. Reload this page in a moment."),
            _ => null,
        };
        return ClassLmsPage.Render(new() { View = view, Errors = new FormErrors(), Confirmation = confirmation });
    }

    private static async Task<IResult> SyncRosterAsync(
        HttpContext http, Guid id, ManageClassLms manage, ReadClassLms lms, CancellationToken cancellationToken)
    {
        var answer = await manage.SyncRosterAsync(http.User, id, cancellationToken);
        if (answer is Roster.RosterOutcome outcome)
            return new SeeOther(
                string.Create(CultureInfo.InvariantCulture, $"{Address(id)}?done=roster&added={outcome.Added}&removed={outcome.Removed}"));
        return await ShowRefusalAsync(http, id, answer.Errors, lms, cancellationToken);
    }

    private static async Task<IResult> ShowRefusalAsync(
        HttpContext http, Guid id, FormErrors? errors, ReadClassLms lms, CancellationToken cancellationToken)
    {
        if (errors is null || await lms.HandleAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        return ClassLmsPage.Render(new() { View = view, Errors = errors }).WithStatus(errors);
    }

    private static async Task<IResult> ResendAsync(
        HttpContext http, Guid id, IFormCollection form, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.ResendAsync(http.User, id, ReadId(form, "member"), form["all"] == "1", cancellationToken), id, "?done=resend");

    private static async Task<IResult> ResolveChangedAsync(
        HttpContext http, Guid id, IFormCollection form, ManageClassLms manage, CancellationToken cancellationToken)
    {
        var choice = new ChangedGradeChoice(ReadId(form, "member"), ReadId(form, "column"), form["overwrite"] == "1");
        return Done(await manage.ResolveChangedAsync(http.User, id, choice, cancellationToken), id, choice.Overwrite ? "?done=resend" : "");
    }

    private static async Task<IResult> RequestColumnsAsync(
        HttpContext http, Guid id, IFormCollection form, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.RequestColumnsAsync(http.User, id, ReadId(form, "assignment"), cancellationToken), id, "?done=columns");

    private static async Task<IResult> SetNightlyAsync(
        HttpContext http, Guid id, Guid course, IFormCollection form, ManageClassLms manage, CancellationToken cancellationToken) =>
        Done(await manage.SetNightlyAsync(http.User, id, course, form["to"] == "on", cancellationToken), id);

    private static async Task<IResult> UnlinkAsync(
        HttpContext http, Guid id, Guid course, ManageClassLms manage, ReadClassLms lms, CancellationToken cancellationToken)
    {
        var answer = await manage.UnlinkAsync(http.User, id, course, cancellationToken);
        return answer.IsDone ? new SeeOther(Address(id)) : await ShowRefusalAsync(http, id, answer.Errors, lms, cancellationToken);
    }

    /// <summary>A malformed id names nothing; it must not be read as "all".</summary>
    private static Guid? ReadId(IFormCollection form, string field)
    {
        if (!form.ContainsKey(field)) return null;
        return Guid.TryParse(form[field], out var id) ? id : Guid.Empty;
    }

    private static IResult Done(bool isFound, Guid classId, string query = "") =>
        isFound ? new SeeOther(Address(classId) + query) : TypedResults.NotFound();
}
