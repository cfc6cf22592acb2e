using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Web.Features.Completion.Reports;

namespace KafkaQuiz.Web.Features.Completion.Finishing.Package;

/// <summary>The downloads of a finished class, the same for pages and the API.</summary>
internal static class PackageEndpoints
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/finish/package.zip", DownloadAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download the certificates, their register, the grades and the report as a ZIP archive");
        classes.MapGet("{id:guid}/finish/report.pdf", DownloadReportAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download the two-page training report as a PDF file");
    }

    /// <param name="part">From 1, the default. Each part has up to 500 certificates, and the first also has the other files.</param>
    private static async Task<Results<PushStreamHttpResult, NotFound>> DownloadAsync(
        HttpContext http,
        Guid id,
        int? part,
        ReadFinishState reader,
        ClassPackage package,
        BulkCertificates bulk,
        CancellationToken cancellationToken)
    {
        var state = await reader.HandleAsync(http.User, id, cancellationToken);
        if (state?.GetDownloads().ElementAtOrDefault((part ?? 1) - 1) is not { } certificates) return TypedResults.NotFound();

        var documents = part > 1 ? [] : await package.CreateDocumentsAsync(state, cancellationToken);
        string suffix = (part > 1 ? $" ({part})" : "") + DescribeGap(state);
        return TypedResults.Stream(
            output => bulk.WriteZipAsync(output, certificates, documents, cancellationToken),
            "application/zip",
            $"{T("교육 결과", "Results")} {state.Class.Name}{suffix}.zip");
    }

    private static string DescribeGap(FinishState state) => state switch
    {
        { Class.GradesLocked: false } => T(" (마무리 전)", " (not finished)"),
        { Unissued: > 0 and var left } => T($" (수료증 {left}장 미발급)", $" ({Plural(left, "certificate")} not issued)"),
        _ => "",
    };

    private static async Task<Results<FileContentHttpResult, NotFound>> DownloadReportAsync(
        HttpContext http, Guid id, ReadFinishState reader, ReadClassReport reports, CancellationToken cancellationToken)
    {
        if (await reader.ReadForReportAsync(http.User, id, cancellationToken) is not { } state) return TypedResults.NotFound();

        var report = await reports.HandleAsync(state, cancellationToken);
        return TypedResults.File(ReportPdf.Write(report), "application/pdf", $"{report.Kind} {state.Class.Name}.pdf");
    }
}
