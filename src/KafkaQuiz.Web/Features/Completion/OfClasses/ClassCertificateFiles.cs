using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.Pages;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>The files of a learner's own certificate of a class.</summary>
internal static class ClassCertificateFiles
{
    /// <summary>The same for pages and the API.</summary>
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/certificate/pdf", PdfAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download your class certificate as a PDF file");
        classes.MapGet("{id:guid}/certificate/badge", BadgeAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download your class badge as an Open Badges 3.0 credential with a Data Integrity proof");
        classes.MapGet("{id:guid}/certificate/jwt", JwtAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download your class badge as a signed JWT");
    }

    private static async Task<Results<FileContentHttpResult, NotFound>> PdfAsync(
        HttpContext http, Guid id, OwnClassCompletion own, CertificateFiles files, CancellationToken cancellationToken) =>
        await CertificatePages.DownloadPdfAsync(files, await own.CertificateAsync(http.User, id, cancellationToken), cancellationToken);

    private static async Task<Results<FileContentHttpResult, NotFound>> BadgeAsync(
        HttpContext http, Guid id, OwnClassCompletion own, CertificateFiles files, CancellationToken cancellationToken) =>
        await CertificatePages.FileAsync(await own.CertificateAsync(http.User, id, cancellationToken), files.BadgeAsync, "json", "application/json", cancellationToken);

    private static async Task<Results<FileContentHttpResult, NotFound>> JwtAsync(
        HttpContext http, Guid id, OwnClassCompletion own, CertificateFiles files, CancellationToken cancellationToken) =>
        await CertificatePages.FileAsync(await own.CertificateAsync(http.User, id, cancellationToken), files.JwtAsync, "jwt", "application/jwt", cancellationToken);
}
