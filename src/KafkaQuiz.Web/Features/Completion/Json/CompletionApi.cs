using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.Pages;
using KafkaQuiz.Web.Features.Completion.Reports;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Completion.Json;

/// <summary>Completions and certificates for programs.</summary>
internal static class CompletionApi
{
    /// <param name="CompletedAt">When the course was completed; null if it has not been.</param>
    /// <param name="Certificate">The latest certificate; null if none has been issued.</param>
    /// <param name="HasBadge">Whether a badge is available; false if the server has no public address.</param>
    internal sealed record OwnJson(DateTimeOffset? CompletedAt, CertificateJson? Certificate, bool HasBadge);

    /// <param name="RevokedReason">The administrator's reason; null unless the certificate is revoked.</param>
    /// <param name="MayBeReplaced">Whether a replacement can be issued after revocation.</param>
    internal sealed record CertificateJson(string Number, string Name, DateTimeOffset IssuedAt, DateTimeOffset? RevokedAt, string? RevokedReason, bool MayBeReplaced);

    /// <param name="Name">The name to print on the certificate; it cannot be changed later.</param>
    internal sealed record NameJson(string? Name);

    /// <param name="Reason">Shown to the learner; up to 500 characters.</param>
    /// <param name="MayBeReplaced">Whether the learner may request a replacement, for example with a corrected name.</param>
    internal sealed record RevocationJson(string? Reason, bool MayBeReplaced);

    /// <param name="Total">Number of entries across all pages.</param>
    internal sealed record ReportJson(int Total, IReadOnlyList<CompletionRow> Completions);

    public static void Map(IEndpointRouteBuilder api)
    {
        var own = api.MapGroup("/me/certificate").RequireAuthorization(AccountPolicies.Account).WithTags("certificates");
        own.MapGet("", OwnAsync).WithSummary("Get your course completion status and certificate");
        own.MapPost("", IssueAsync).WithSummary("Issue your course certificate in the name that you confirm");
        own.MapGet("/pdf", CertificatePages.PdfAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download your course certificate as a PDF file");
        own.MapGet("/badge", (HttpContext http, OwnCertificate certificate, CertificateFiles files, CancellationToken cancellationToken) =>
            CertificatePages.FileAsync(http, certificate, files.BadgeAsync, "json", "application/json", cancellationToken))
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download your course badge as an Open Badges 3.0 credential with a Data Integrity proof");
        own.MapGet("/jwt", (HttpContext http, OwnCertificate certificate, CertificateFiles files, CancellationToken cancellationToken) =>
            CertificatePages.FileAsync(http, certificate, files.JwtAsync, "jwt", "application/jwt", cancellationToken))
            .RequireRateLimiting(RateLimits.Costly).WithSummary("Download your course badge as a signed JWT");

        api.MapGet("/certificates/{number}", CheckAsync).AllowAnonymous().WithTags("certificates")
            .WithSummary("Verify that a certificate is genuine and valid; available to anyone who has its number");

        api.MapGet("/completions", ReportAsync).RequireAuthorization(AccountPolicies.Completions).WithMetadata(new TokenScope(TokenScope.Admin)).WithTags("administration")
            .WithSummary("List completed or outstanding course and class completions, most recent first, 50 per page; "
                + "for education managers, administrators and instructors (who may be limited to learners in their own classes)");
        var admin = api.MapGroup("/admin").RequireAuthorization(AccountPolicies.Administrator).WithMetadata(new TokenScope(TokenScope.Admin)).WithTags("administration");
        admin.MapPost("/certificates/{number}/revoke", RevokeAsync).WithSummary("Revoke a certificate and its badge");
        admin.MapPost("/issuer-key", ReplaceKeyAsync).TakeOnce()
            .WithSummary("Rotate the badge signing key; badges already signed remain valid");
    }

    private static async Task<Ok<OwnJson>> OwnAsync(
        HttpContext http, OwnCourseCompletion completion, OwnCertificate own, CertificateFiles files, CancellationToken cancellationToken)
    {
        var completed = await completion.TryFindAsync(http.User.UserId(), cancellationToken);
        var certificate = await own.FindAsync(http.User.UserId(), cancellationToken);
        return TypedResults.Ok(new OwnJson(completed?.CompletedAt, certificate is null ? null : Of(certificate), files.HasBadges));
    }

    private static async Task<Results<Ok<CertificateJson>, ValidationProblem>> IssueAsync(
        HttpContext http, NameJson body, OwnCourseCompletion completion, OwnCertificate own, CancellationToken cancellationToken)
    {
        var errors = await completion.IssueAsync(http.User.UserId(), body.Name, cancellationToken);
        return errors.Count == 0 ? TypedResults.Ok(Of((await own.FindAsync(http.User.UserId(), cancellationToken))!)) : errors.ToProblem();
    }

    private static async Task<Results<Ok<CheckedCertificate>, NotFound>> CheckAsync(string number, CheckCertificate check, CancellationToken cancellationToken) =>
        await check.HandleAsync(number, cancellationToken) is { } found ? TypedResults.Ok(found) : TypedResults.NotFound();

    /// <param name="from">
    /// Start date in Korean time, yyyy-MM-dd. Filters by completion date; by last activity for learners in progress; and by sign-up or join
    /// date for those who have not started.
    /// </param>
    /// <param name="to">End date (inclusive) in Korean time, yyyy-MM-dd.</param>
    /// <param name="search">Part of a name, student number, department, e-mail address or class, or a certificate number.</param>
    /// <param name="of">
    /// <c>classes</c> for class completions (all classes for education managers and administrators, their own for instructors), or
    /// <c>all</c> for both kinds. Defaults to course completions.
    /// </param>
    /// <param name="class">Id of a class; returns only its learners.</param>
    /// <param name="state">
    /// <c>done</c> (default), <c>on-the-way</c>, <c>not-begun</c> or <c>all</c>; for classes with a deadline also <c>behind</c>,
    /// <c>overdue</c> and <c>late</c> (completed after it).
    /// </param>
    /// <param name="department">The exact name of a department, or <c>-</c> for people without one.</param>
    /// <param name="batch">Id of a bulk issue; returns only the completions whose certificates it made.</param>
    /// <param name="page">Page number, starting at 1.</param>
    private static async Task<Ok<ReportJson>> ReportAsync(
        HttpContext http,
        CompletionReport report,
        [Day] string? from,
        [Day] string? to,
        string? search,
        [Values(ReportPages.Classes, ReportPages.All)] string? of,
        [Uuid] string? @class,
        [Values(typeof(CompletionStates), From = nameof(CompletionStates.Known))] string? state,
        string? department,
        [Uuid] string? batch,
        int? page,
        CancellationToken cancellationToken)
    {
        var filter = ReportPages.Filter(from, to, search, of, @class, state).Narrow(department, batch);
        var (rows, total) = await report.HandleAsync(http.User, filter, page ?? 1, cancellationToken);
        return TypedResults.Ok(new ReportJson(total, rows));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RevokeAsync(
        HttpContext http, string number, RevocationJson body, RevokeCertificate revoke, CancellationToken cancellationToken) =>
        await revoke.HandleAsync(http.User.UserId(), number, body.Reason, body.MayBeReplaced, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Count: 0 } => TypedResults.NoContent(),
            var errors => errors.ToProblem(),
        };

    private static async Task<NoContent> ReplaceKeyAsync(HttpContext http, IssuerKeys keys, CancellationToken cancellationToken)
    {
        await keys.ReplaceAsync(http.User.UserId(), cancellationToken);
        return TypedResults.NoContent();
    }

    private static CertificateJson Of(IssuedCertificate certificate) => new(
        certificate.Number, certificate.Name, certificate.IssuedAt, certificate.RevokedAt, certificate.RevokedReason, certificate.MayBeReplaced);
}
