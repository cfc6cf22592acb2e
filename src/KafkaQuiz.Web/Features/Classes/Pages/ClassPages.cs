using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes.Announcements.Pages;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Appeals.Pages;
using KafkaQuiz.Web.Features.Grades.Pages;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Grades.Totals.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Classes.Pages;

/// <summary>The pages of classes. Every form works without a script; what the use cases refuse is a page that was not found.</summary>
internal static class ClassPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = MapGroup(site);
        pages.MapGet("", ListAsync);
        pages.MapPost("", CreateAsync).TakeOnce();
        pages.MapGet("{id:guid}/settings", ShowSettingsAsync);
        pages.MapPost("{id:guid}/settings", ChangeAsync).PreviewLosses();
        pages.MapPost("{id:guid}/archive", ArchiveAsync);
        pages.MapPost("{id:guid}/join-code", ChangeCodeAsync);
        JoinPages.Map(site);
        MemberPages.Map(pages);
        AssignmentPages.Map(pages);
        TimePages.Map(pages);
        GradePages.Map(pages);
        GradeEntryEndpoints.MapPages(pages);
        TotalsPages.Map(pages);
        AppealPages.Map(pages);
        GradeImportPages.Map(pages);
        RosterPages.Map(pages);
        RosterReviewPages.Map(pages);
        InvitationPages.Map(site, pages);
        CopyPages.Map(pages);
        LeavePages.Map(pages);
        LivePages.Map(site, pages);
        AnnouncementPages.Map(pages);
        Mailings.Pages.MailingPages.Map(pages);
        Teaching.HelpRequests.Pages.HelpPages.Map(pages);
    }

    /// <summary>The group for every page below <c>/classes</c>, including those that higher features map.</summary>
    public static RouteGroupBuilder MapGroup(IEndpointRouteBuilder site) =>
        site.MapGroup("/classes").RequireAuthorization().AddEndpointFilter(SignUpFirstAsync).AddEndpointFilter(GradeLockFilter.RunAsync);

    public static string Address(Guid id) => ClassLink.Address(id);

    /// <summary>A guest has no name that an instructor would know: they sign up, keep their work, and come back.</summary>
    private static ValueTask<object?> SignUpFirstAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var request = context.HttpContext.Request;
        if (!context.HttpContext.User.IsGuest()) return next(context);
        var back = HttpMethods.IsGet(request.Method) ? request.Path + request.QueryString : "/classes";
        return ValueTask.FromResult<object?>(TypedResults.LocalRedirect("/sign-up?returnUrl=" + Uri.EscapeDataString(back)));
    }

    private static async Task<IResult> ListAsync(HttpContext http, ClassAccess access, CancellationToken cancellationToken) =>
        await ListPageAsync(http.User, access, new(null, null, null), [], cancellationToken);

    private static async Task<RazorComponentResult> ListPageAsync(
        ClaimsPrincipal user, ClassAccess access, ClassForm form, FormErrors errors, CancellationToken cancellationToken) =>
        ClassListPage.Render(new(await access.OfAsync(user, all: true, cancellationToken), form, errors)).WithStatus(errors);

    private static async Task<IResult> CreateAsync(
        HttpContext http, IFormCollection form, CreateClass create, ClassAccess access, CancellationToken cancellationToken)
    {
        var typed = Read(form);
        return await create.HandleAsync(http.User, typed, cancellationToken) switch
        {
            Data.Classes.Classroom classroom => new SeeOther(Address(classroom.Id)),
            FormErrors errors => await ListPageAsync(http.User, access, typed, errors, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static Task<IResult> ShowSettingsAsync(HttpContext http, Guid id, ShowClassSettings page) =>
        page.HandleAsync(http, id, null, []);

    private static async Task<IResult> ChangeAsync(
        HttpContext http, Guid id, IFormCollection form, ChangeClass change, ShowClassSettings page, CancellationToken cancellationToken) =>
        await change.HandleAsync(http.User, id, Read(form.Changes()), cancellationToken) switch
        {
            Data.Classes.Classroom => new SeeOther(Address(id)),
            FormErrors errors => await page.HandleAsync(http, id, Read(form), errors),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> ArchiveAsync(
        HttpContext http, Guid id, IFormCollection form, ChangeClass change, ShowClassSettings page, CancellationToken cancellationToken)
    {
        var answer = await change.ArchiveAsync(http.User, id, form["to"] == "archived", cancellationToken);
        return answer is FormErrors errors
            ? await page.HandleAsync(http, id, null, errors)
            : Done(answer, Address(id) + "/settings");
    }

    private static async Task<IResult> ChangeCodeAsync(HttpContext http, Guid id, IFormCollection form, ChangeClass change, CancellationToken cancellationToken) =>
        Done(await change.ChangeCodeAsync(http.User, id, form["to"] != "closed", cancellationToken), Address(id));

    internal static IResult Done<T>(ClassAnswer<T> answer, string address)
        where T : class => answer is not T ? TypedResults.NotFound() : new SeeOther(address);

    private static ClassForm Read(IFormCollection form) => new(form["name"], form["term"], form["timeZone"])
    {
        DropLowest = form.ContainsKey("dropLowest") ? TypedNumber.Whole(form["dropLowest"].ToString()) ?? -1 : null,
        RecordYears = string.IsNullOrEmpty(form["recordYears"]) ? null : TypedNumber.Whole(form["recordYears"].ToString()) ?? -1,
        RemindsOfDue = form.ContainsKey("remindsOfDue") ? form["remindsOfDue"].Any(value => value == "1") : null,
        IsCompany = form.ContainsKey("isCompany") ? form["isCompany"].Contains("1") : null,
        AsksAboutZone = form[ZoneChange.Field] != form["timeZone"],
    };
}
