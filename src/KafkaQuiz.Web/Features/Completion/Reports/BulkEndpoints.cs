using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>Certificates in bulk and rates by department. All take the query of the report.</summary>
internal static class BulkEndpoints
{
    public static void MapPages(IEndpointRouteBuilder report)
    {
        report.MapPost("/certificates", IssueOnPageAsync).RequireRateLimiting(RateLimits.Costly);
        report.MapGet("/certificates.zip", DownloadOnPageAsync).RequireRateLimiting(RateLimits.Costly);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var report = api.MapGroup(ReportPages.Address)
            .RequireAuthorization(AccountPolicies.Completions)
            .WithMetadata(new TokenScope(TokenScope.Admin))
            .WithTags("administration");
        report.MapGet("/departments", GetRatesAsync).WithSummary("Get completion rates by department for learners on rosters");
        report.MapPost("/certificates", IssueAsync)
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Issue missing class certificates using the names on the rosters, up to 500 per request");
        report.MapGet("/certificates.zip", DownloadAsync)
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download up to 500 valid certificates as a ZIP archive of PDF files");
    }

    /// <param name="of"><c>classes</c> for class completions; defaults to course completions.</param>
    /// <param name="class">Id of a class; includes only its learners.</param>
    private static async Task<Ok<IReadOnlyList<DepartmentRate>>> GetRatesAsync(
        HttpContext http,
        [Values(ReportPages.Classes, ReportPages.All)] string? of,
        [Uuid] string? @class,
        DepartmentRates rates,
        CancellationToken cancellationToken) =>
        TypedResults.Ok(await rates.HandleAsync(http.User, ReportPages.Filter(null, null, null, of, @class, null), cancellationToken));

    /// <param name="from">Earliest completion date in Korean time, yyyy-MM-dd.</param>
    /// <param name="to">Latest completion date.</param>
    /// <param name="search">Part of a name, number, department, e-mail address or class.</param>
    /// <param name="of"><c>classes</c> or <c>all</c>; defaults to course completions.</param>
    /// <param name="class">Id of a class; includes only its learners.</param>
    /// <param name="department">The exact name of a department, or <c>-</c> for people without one.</param>
    private static async Task<Results<Ok<BulkIssue>, ValidationProblem>> IssueAsync(
        HttpContext http,
        [Day] string? from,
        [Day] string? to,
        string? search,
        [Values(ReportPages.Classes, ReportPages.All)] string? of,
        [Uuid] string? @class,
        string? department,
        BulkCertificates bulk,
        CancellationToken cancellationToken)
    {
        var filter = ReportPages.Filter(from, to, search, of, @class, null).Narrow(department, batch: null);
        if (await bulk.IssueAsync(http.User, filter, cancellationToken) is not { } result) return TooMany();
        return TypedResults.Ok(result);
    }

    /// <param name="from">Earliest completion date in Korean time, yyyy-MM-dd.</param>
    /// <param name="to">Latest completion date.</param>
    /// <param name="search">Part of a name, number, department, e-mail address or class.</param>
    /// <param name="of"><c>classes</c> or <c>all</c>; defaults to course completions.</param>
    /// <param name="class">Id of a class; includes only its learners.</param>
    /// <param name="department">The exact name of a department, or <c>-</c> for people without one.</param>
    /// <param name="batch">Id of a bulk issue; includes only the people whose certificates it made.</param>
    private static async Task<Results<PushStreamHttpResult, ValidationProblem>> DownloadAsync(
        HttpContext http,
        [Day] string? from,
        [Day] string? to,
        string? search,
        [Values(ReportPages.Classes, ReportPages.All)] string? of,
        [Uuid] string? @class,
        string? department,
        [Uuid] string? batch,
        BulkCertificates bulk,
        CancellationToken cancellationToken)
    {
        var filter = ReportPages.Filter(from, to, search, of, @class, null).Narrow(department, batch);
        if (await CreateZipAsync(http, filter, bulk, cancellationToken) is not { } zip) return TooMany();
        return zip;
    }

    private static async Task<IResult> IssueOnPageAsync(HttpContext http, BulkCertificates bulk, CancellationToken cancellationToken)
    {
        var result = await bulk.IssueAsync(http.User, ReportPages.Filter(http.Request), cancellationToken);
        if (result is null) return BackToReport(http, "too-many");

        string done = result.Skipped > 0 ? "issued-some" : "issued";
        return new SeeOther($"{ReportPages.Address}{http.Request.QueryString.Add("done", done).Add("made", $"{result.Batch}")}");
    }

    private static async Task<IResult> DownloadOnPageAsync(HttpContext http, BulkCertificates bulk, CancellationToken cancellationToken)
    {
        if (await CreateZipAsync(http, ReportPages.Filter(http.Request), bulk, cancellationToken) is { } zip) return zip;
        return BackToReport(http, "too-many");
    }

    /// <returns>Null if the filter finds too many certificates.</returns>
    private static async Task<PushStreamHttpResult?> CreateZipAsync(
        HttpContext http, CompletionFilter filter, BulkCertificates bulk, CancellationToken cancellationToken)
    {
        if (await bulk.FindAsync(http.User, filter, cancellationToken) is not { } certificates) return null;
        return TypedResults.Stream(
            output => bulk.WriteZipAsync(output, certificates, others: [], cancellationToken), "application/zip", "certificates.zip");
    }

    private static ValidationProblem TooMany() => new FormErrors("", BulkCertificates.TooMany).ToProblem();

    private static SeeOther BackToReport(HttpContext http, string done) =>
        new(ReportPages.Address + http.Request.QueryString.Add("done", done));
}
