using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades.Regrades.Checks;
using KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;
using KafkaQuiz.Web.Features.Grades.Regrades.Rejected;
using KafkaQuiz.Web.Features.Grades.Regrades.Stuck;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Pages;

/// <summary>The pages of regrades. Every form works without a script; what the use cases refuse is a page that was not found.</summary>
internal static class RegradePages
{
    public const string Address = "/regrades";

    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup(Address).RequireAuthorization(AccountPolicies.Account).AddEndpointFilter(GradeLockFilter.RunAsync);
        pages.MapGet("", ListAsync);
        pages.MapPost("", StartAsync).RequireRateLimiting(RateLimits.Costly).WithholdKeysFromExaminees();
        pages.MapGet("/new", PreviewAsync).RequireRateLimiting(RateLimits.Costly).WithholdKeysFromExaminees();
        pages.MapGet("/{id:guid}", ShowAsync);
        pages.MapPost("/{id:guid}/undo", UndoAsync);
        RejectedAnswerPages.Map(pages);
        StuckPages.Map(pages);
        ContentUpdateEndpoints.MapPages(pages);
        RequestPages.Map(pages);
        AnswerPointsPages.Map(pages);
        GradeCheckPages.Map(pages);
    }

    /// <summary>An id of a form, whose empty field names none.</summary>
    internal static Guid? Id(string? typed) => Guid.TryParse(typed, out var id) ? id : null;

    private static async Task<IResult> ListAsync(
        HttpContext http, string? @class, ReadRegrades regrades, RegradeContent contents, LabCatalog labs, CancellationToken cancellationToken)
    {
        if (await regrades.ListAsync(http.User, Id(@class), cancellationToken) is not { } list) return TypedResults.NotFound();
        return RegradeListPage.Render(new()
        {
            List = list,
            Content = await contents.WithAssignedLabsAsync(list.Entries.Select(entry => entry.Run.ClassId), cancellationToken),
            OwnLabs = list.ClassId is { } classId ? await labs.ListAssignedAsync(classId, cancellationToken) : [],
        });
    }

    private static Task<IResult> PreviewAsync(
        HttpContext http, string? question, string? lab, string? @class, string? mode, string? accepted, string? neverLower, int? page, RegradeAccess access, PreviewRegrade preview,
        RegradeContent contents, CurrentCourse course, TimeProvider time, CancellationToken cancellationToken)
    {
        // A question that left the course can only be given full marks.
        bool isKnown = OwnQuestion.IsOwn(question ?? "") || course.Content.Question(question ?? "") is not null;
        string usual = isKnown ? "corrected" : "full-marks";
        var form = new RegradeForm(null, question, lab, Id(@class), string.IsNullOrEmpty(mode) ? usual : mode, accepted, neverLower == "1", null)
        {
            Reworded = http.Request.Query["reworded"] == "1",
        };
        return PageAsync(http, form, page, [], access, preview, contents, time, cancellationToken);
    }

    private static async Task<IResult> PageAsync(
        HttpContext http, RegradeForm form, int? page, FormErrors errors, RegradeAccess access, PreviewRegrade preview, RegradeContent contents, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var classes = await access.ClassesAsync(http.User, cancellationToken);
        bool isForAll = http.User.IsAdministrator();
        if (form.Class is null && !isForAll)
        {
            // An instructor reads there that it takes a class.
            if (classes.Count == 0) return http.User.IsInstructor() ? TypedResults.LocalRedirect(Address) : TypedResults.NotFound();
            form = form with { Class = classes[0].Class.Id };
        }

        var dry = await preview.HandleAsync(http.User, form, page, cancellationToken);
        if (dry is Missing) return TypedResults.NotFound();
        if (dry is RegradePreview { Run: var run }) http.Shows(run.ClassId, subject: run.Subject);
        var all = errors.Count > 0 ? errors : dry.Errors ?? [];
        return NewRegradePage.Render(new()
        {
            Form = form,
            Errors = all,
            Preview = dry.Value as RegradePreview,
            Classes = classes,
            IsForAll = isForAll,
            Content = await contents.ForFormAsync(http.User, form, cancellationToken),
            NewId = Guid.CreateVersion7(time.GetUtcNow()),
        }).WithStatus(all);
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, IFormCollection form, StartRegrade start, RegradeAccess access, PreviewRegrade preview, RegradeContent contents, TimeProvider time, CancellationToken cancellationToken)
    {
        var typed = new RegradeForm(Id(form["id"]), form["question"], form["lab"], Id(form["class"]), form["mode"], form["accepted"], form["neverLower"] == "1", form["why"])
        {
            Reworded = form["reworded"] == "1",
        };
        return await start.HandleAsync(http.User, typed, cancellationToken) switch
        {
            Data.Regrades.RegradeRun run => new SeeOther($"{Address}/{run.Id}"),
            FormErrors errors => await PageAsync(http, typed, null, errors, access, preview, contents, time, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, int? page, ReadRegrades regrades, RegradeContent contents, CancellationToken cancellationToken)
    {
        if (await regrades.FindAsync(http.User, id, page, cancellationToken) is not { Entry.Run: var run } view) return TypedResults.NotFound();
        http.Shows(run.ClassId, subject: run.Subject);
        var content = await contents.WithAssignedLabsAsync([run.ClassId], cancellationToken);
        return RegradePage.Render(new(view, content));
    }

    private static async Task<IResult> UndoAsync(HttpContext http, Guid id, UndoRegrade undo, CancellationToken cancellationToken) =>
        await undo.HandleAsync(http.User, id, cancellationToken) is not Data.Regrades.RegradeRun ? TypedResults.NotFound() : new SeeOther($"{Address}/{id}");
}
