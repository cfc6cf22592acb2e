using System.Globalization;
using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Completion.Design;

/// <summary>The certificate design, for administrators: its page and its API.</summary>
internal static class DesignEndpoints
{
    public const string Address = "/admin/certificate-design";
    public const string Logo = "logo";
    public const string Seal = "seal";

    // Well above what is accepted, so that an ordinary photo gets the message that names the limit.
    private static readonly BodyLimit Limit = new(20 * CertificateImages.MaxBytes);

    public static void MapPages(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup(Address).RequireAuthorization(AccountPolicies.Administrator);
        pages.MapGet("", ShowAsync);
        pages.MapPost("", SaveAsync).WithMetadata(Limit);
        pages.MapGet("{image}", GetImageAsync);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var design = api.MapGroup(Address)
            .RequireAuthorization(AccountPolicies.Administrator)
            .WithMetadata(new TokenScope(TokenScope.Admin))
            .WithTags("administration");
        design.MapGet("", GetAsync).WithSummary("Get the certificate design: whether there is a logo and a seal, and the course hours");
        design.MapPut("", SetHoursAsync).WithSummary("Set the hours shown on new course certificates; null for none");
        design.MapGet("{image}", GetImageAsync).WithSummary("Get the logo or seal image printed on certificates");
        design.MapPut("{image}", PutImageAsync).WithMetadata(Limit)
            .WithSummary("Upload the logo or seal; send the PNG or JPEG file as the raw request body");
        design.MapDelete("{image}", DeleteImageAsync).WithSummary("Remove the logo or seal");
    }

    /// <param name="HasLogo">Whether a logo is printed.</param>
    /// <param name="HasSeal">Whether a seal is printed.</param>
    /// <param name="Hours">The hours shown on new course certificates; null for none.</param>
    internal sealed record CertificateDesignJson(bool HasLogo, bool HasSeal, decimal? Hours);

    /// <param name="Hours">The hours shown on new course certificates; null for none.</param>
    [WritesBack(typeof(CertificateDesignJson))]
    internal sealed record CourseHoursJson(decimal? Hours);

    private static async Task<IResult> ShowAsync(string? saved, CertificateDesigns designs, CancellationToken cancellationToken) =>
        DesignPage.Render(new() { Design = await designs.ReadAsync(cancellationToken), IsSaved = saved is not null });

    private static async Task<IResult> SaveAsync(
        HttpContext http, IFormCollection form, CertificateDesigns designs, CancellationToken cancellationToken)
    {
        var change = new DesignChange(await ReadImageAsync(Logo), await ReadImageAsync(Seal), form["hours"]);
        var errors = await designs.ChangeAsync(http.User.UserId(), change, cancellationToken);
        if (errors.Count == 0) return new SeeOther(Address + "?saved=1");
        return DesignPage.Render(
            new() { Design = await designs.ReadAsync(cancellationToken), Hours = change.Hours, Errors = errors }).WithStatus(errors);

        async Task<byte[]?> ReadImageAsync(string name)
        {
            if (form.Files[name] is not { Length: > 0 } file) return form["remove"].Contains(name) ? [] : null;
            await using var stream = file.OpenReadStream();
            return await ReadFileAsync(stream, cancellationToken);
        }
    }

    private static async Task<Ok<CertificateDesignJson>> GetAsync(CertificateDesigns designs, CancellationToken cancellationToken)
    {
        var design = await designs.ReadAsync(cancellationToken);
        decimal? hours = TrainingHours.FromMinutes(design.CourseMinutes);
        return TypedResults.Ok(new CertificateDesignJson(design.Logo is not null, design.Seal is not null, hours));
    }

    private static Task<Results<NoContent, NotFound, ValidationProblem>> SetHoursAsync(
        HttpContext http, CourseHoursJson body, CertificateDesigns designs, CancellationToken cancellationToken) =>
        ChangeAsync(http, new(Hours: body.Hours?.ToString(CultureInfo.InvariantCulture) ?? ""), designs, cancellationToken);

    /// <param name="image"><c>logo</c> or <c>seal</c>.</param>
    private static async Task<Results<FileContentHttpResult, NotFound>> GetImageAsync(
        string image, CertificateDesigns designs, CancellationToken cancellationToken)
    {
        var design = await designs.ReadAsync(cancellationToken);
        byte[]? file = image switch { Logo => design.Logo, Seal => design.Seal, _ => null };
        return file is null ? TypedResults.NotFound() : TypedResults.File(file, CertificateImages.GetMediaType(file));
    }

    /// <param name="image"><c>logo</c> or <c>seal</c>.</param>
    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PutImageAsync(
        HttpContext http, string image, CertificateDesigns designs, CancellationToken cancellationToken)
    {
        byte[] file = await ReadFileAsync(http.Request.Body, cancellationToken);
        if (file.Length == 0) return new FormErrors("", T("본문에 이미지 파일을 보내 주세요.", "Send the image file as the request body.")).ToProblem();
        return await ChangeAsync(http, ToChange(image, file), designs, cancellationToken);
    }

    /// <param name="image"><c>logo</c> or <c>seal</c>.</param>
    private static Task<Results<NoContent, NotFound, ValidationProblem>> DeleteImageAsync(
        HttpContext http, string image, CertificateDesigns designs, CancellationToken cancellationToken) =>
        ChangeAsync(http, ToChange(image, []), designs, cancellationToken);

    private static DesignChange? ToChange(string image, byte[] file) => image switch
    {
        Logo => new(Logo: file),
        Seal => new(Seal: file),
        _ => null,
    };

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, DesignChange? change, CertificateDesigns designs, CancellationToken cancellationToken)
    {
        if (change is null) return TypedResults.NotFound();
        var errors = await designs.ChangeAsync(http.User.UserId(), change, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    /// <summary>Reads one byte more than is accepted, which is enough to refuse a larger file.</summary>
    private static async Task<byte[]> ReadFileAsync(Stream stream, CancellationToken cancellationToken)
    {
        byte[] buffer = new byte[CertificateImages.MaxBytes + 1];
        int length = await stream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return buffer[..length];
    }
}
