using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Pages;

/// <summary>The administrator's list of reports about the course's questions, as a page and in the API.</summary>
internal static class CourseReportEndpoints
{
    public const string Address = "/admin/question-reports";

    public static void MapPages(IEndpointRouteBuilder site)
    {
        var reports = site.MapGroup(Address).RequireAuthorization(AccountPolicies.Administrator);
        reports.MapGet("", ShowAsync);
        reports.MapPost("/{report:guid}/resolve", ResolveOnPageAsync);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var reports = api.MapGroup(Address).RequireAuthorization(AccountPolicies.Administrator).WithTags("banks");
        reports.MapGet("", ListAsync).WithSummary("List the 200 oldest open learner reports about course questions");
        reports.MapPost("/{report:guid}/resolve", ResolveAsync).WithSummary("Mark a report about a course question as resolved");
    }

    private static async Task<IResult> ShowAsync(CourseReports reports, CancellationToken cancellationToken) =>
        CourseReportsPage.Render(new(await reports.ListOpenAsync(cancellationToken)));

    private static async Task<IResult> ResolveOnPageAsync(Guid report, CourseReports reports, CancellationToken cancellationToken)
    {
        await reports.ResolveAsync(report, cancellationToken);
        return new SeeOther(Address);
    }

    private static async Task<Ok<List<OpenCourseReport>>> ListAsync(CourseReports reports, CancellationToken cancellationToken) =>
        TypedResults.Ok(await reports.ListOpenAsync(cancellationToken));

    private static async Task<Results<NoContent, NotFound>> ResolveAsync(
        Guid report, CourseReports reports, CancellationToken cancellationToken) =>
        await reports.ResolveAsync(report, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();
}
