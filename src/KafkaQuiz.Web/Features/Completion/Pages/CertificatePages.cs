using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Issuing;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Completion.Pages;

/// <summary>The learner's own certificate, and the page where anybody checks one.</summary>
internal static class CertificatePages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var own = site.MapGroup("/progress/certificate").RequireAuthorization(AccountPolicies.Account);
        own.MapPost("", IssueAsync);
        // The page after a mistake, when it is loaded again.
        own.MapGet("", () => TypedResults.LocalRedirect("/progress#certificate"));
        own.MapGet("/pdf", PdfAsync).RequireRateLimiting(RateLimits.Costly);
        own.MapGet("/badge", (HttpContext http, OwnCertificate certificate, CertificateFiles files, CancellationToken cancellationToken) =>
            FileAsync(http, certificate, files.BadgeAsync, "json", "application/json", cancellationToken)).RequireRateLimiting(RateLimits.Costly);
        own.MapGet("/jwt", (HttpContext http, OwnCertificate certificate, CertificateFiles files, CancellationToken cancellationToken) =>
            FileAsync(http, certificate, files.JwtAsync, "jwt", "application/jwt", cancellationToken)).RequireRateLimiting(RateLimits.Costly);
        site.MapGet(CertificateAddress.Checks, Look);
        site.MapGet(CertificateAddress.Checks + "/{number}", CheckAsync);
    }

    /// <summary>The learner's certificate, while it counts.</summary>
    public static async Task<IssuedCertificate?> InForceAsync(HttpContext http, OwnCertificate own, CancellationToken cancellationToken) =>
        await own.FindAsync(http.User.UserId(), cancellationToken) is { RevokedAt: null } certificate ? certificate : null;

    /// <summary>The PDF as a download; also for the API.</summary>
    public static async Task<Results<FileContentHttpResult, NotFound>> PdfAsync(
        HttpContext http, OwnCertificate own, CertificateFiles files, CancellationToken cancellationToken) =>
        await DownloadPdfAsync(files, await InForceAsync(http, own, cancellationToken), cancellationToken);

    /// <summary>The same of any certificate that counts; null where there is none.</summary>
    public static async Task<Results<FileContentHttpResult, NotFound>> DownloadPdfAsync(
        CertificateFiles files, IssuedCertificate? found, CancellationToken cancellationToken) =>
        found is { } certificate
            ? TypedResults.File(await files.PdfAsync(certificate, cancellationToken), "application/pdf",
                $"kafkaquiz-{certificate.Number}.pdf")
            : TypedResults.NotFound();

    /// <summary>A form of the badge as a download; also for the API.</summary>
    public static async Task<Results<FileContentHttpResult, NotFound>> FileAsync(
        HttpContext http, OwnCertificate own, Func<IssuedCertificate, CancellationToken, Task<string?>> make, string extension, string type, CancellationToken cancellationToken) =>
        await FileAsync(await InForceAsync(http, own, cancellationToken), make, extension, type, cancellationToken);

    /// <summary>The same of any certificate that counts; null where there is none.</summary>
    public static async Task<Results<FileContentHttpResult, NotFound>> FileAsync(
        IssuedCertificate? found, Func<IssuedCertificate, CancellationToken, Task<string?>> make, string extension, string type, CancellationToken cancellationToken) =>
        found is { } certificate && await make(certificate, cancellationToken) is { } text
            ? TypedResults.File(System.Text.Encoding.UTF8.GetBytes(text), type, $"kafkaquiz-{certificate.Number}.{extension}")
            : TypedResults.NotFound();

    private static async Task<IResult> IssueAsync(
        HttpContext http, OwnCourseCompletion completion, OwnCertificate own, CertificateNames names, [FromForm] string? name,
        CancellationToken cancellationToken)
    {
        var errors = await completion.IssueAsync(http.User.UserId(), name, cancellationToken);
        if (errors.Count == 0) return TypedResults.LocalRedirect("/progress#certificate");

        var newest = await own.FindAsync(http.User.UserId(), cancellationToken);
        string? rosterName = await names.SuggestForFormAsync(http.User, classId: null, newest, cancellationToken);
        return NamePage.Render(new() { Own = newest, RosterName = rosterName, Errors = errors, Typed = name })
            .WithStatus(errors);
    }

    /// <summary>The form; a number that was typed leads to its certificate.</summary>
    private static IResult Look(string? number) => CertificateNumber.Read(number) is { } read
        ? TypedResults.LocalRedirect(CertificateAddress.Of(read))
        : CheckPage.Render(new() { Typed = number }, number is null ? StatusCodes.Status200OK : StatusCodes.Status422UnprocessableEntity);

    private static async Task<RazorComponentResult> CheckAsync(HttpContext http, string number, CheckCertificate check, CancellationToken cancellationToken)
    {
        // Whoever has the number may read the name; a search engine has no business with it.
        http.Response.Headers["X-Robots-Tag"] = "noindex";
        var found = await check.HandleAsync(number, cancellationToken);
        return CheckPage.Render(
            new() { Typed = number, Found = found }, found is null ? StatusCodes.Status404NotFound : StatusCodes.Status200OK);
    }
}
