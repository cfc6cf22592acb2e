using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials;
using KafkaQuiz.Credentials.Badges;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion.Design;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Makes the files of a certificate anew each time: only a renewal changes them, so nothing of them is stored.</summary>
internal sealed class CertificateFiles(IssuerKeys keys, CertificateDesigns designs, KafkaQuizDbContext database, Settings settings)
{
    // A person may open the file: Hangul as itself. It is never part of a page.
    private static readonly JsonSerializerOptions readable = new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    // Read once for a request, which may make hundreds of files.
    private CertificateDesign? _design;

    /// <summary>Whether badges can be made: their issuer is known by the site's public address.</summary>
    public bool HasBadges => WebDid.Of(settings.PublicUrl) is not null;

    /// <summary>The certificate on paper. It links to its check if the site has a lasting address, and else names a contact.</summary>
    public async Task<byte[]> PdfAsync(IssuedCertificate issued, CancellationToken cancellationToken)
    {
        _design ??= await designs.ReadAsync(cancellationToken);
        var classroom = issued.Completion!.ClassId is { } classId ? await database.ReadClassroomAsync(classId, cancellationToken) : null;
        var images = CertificateIssuer.OwnsImages(settings, classroom, issued) ? new(_design.Logo, _design.Seal) : CertificateImages.None;
        string? check = CertificateAddress.IsLasting(settings) ? settings.PublicSite + CertificateAddress.Of(issued.Number) : null;
        return CertificatePdf.Write(Of(issued) with { IssuerContact = CertificateIssuer.GetContact(settings, classroom) }, check, images);
    }

    /// <summary>Where wallets and validators fetch the badge by themselves; only with <see cref="HasBadges"/>.</summary>
    public string BadgeAddress(IssuedCertificate issued) => CertificateAddress.Site(settings) + CertificateAddress.Of(issued.Number) + CertificateAddress.OfBadge;

    /// <returns>The badge as JSON with a proof inside, or null without <see cref="HasBadges"/>.</returns>
    public Task<string?> BadgeAsync(IssuedCertificate issued, CancellationToken cancellationToken) => SignAsync(
        issued, (badge, key, did) => CourseBadge.Sign(Of(issued), badge, key, did).ToJsonString(readable), cancellationToken);

    /// <returns>The badge as a JWT, or null without <see cref="HasBadges"/>.</returns>
    public Task<string?> JwtAsync(IssuedCertificate issued, CancellationToken cancellationToken) => SignAsync(issued, CredentialJwt.Sign, cancellationToken);

    private async Task<string?> SignAsync(IssuedCertificate issued, Func<JsonObject, IssuerKey, string, string> sign, CancellationToken cancellationToken)
    {
        if (WebDid.Of(settings.PublicUrl) is not { } did) return null;
        var site = CertificateAddress.Site(settings);
        var badge = CourseBadge.Of(Of(issued), did, site, site + CertificateAddress.Of(issued.Number), CertificateAddress.Status(settings, issued.Place));
        using var key = await keys.CurrentAsync(cancellationToken);
        return sign(badge, key, did);
    }

    private static Certificate Of(IssuedCertificate issued)
    {
        var completion = issued.Completion!;
        var certificate = new Certificate(
            issued.Number, issued.Name, completion.TitleKo, completion.TitleEn, issued.Issuer, 0, 0, 0, completion.CompletedAt, issued.IssuedAt);
        certificate = certificate with
        {
            BadgeForm = issued.BadgeForm,
            ValidUntil = completion.ValidUntil,
            RenewedAt = completion.RenewedAt,
            Zone = ReaderZone.Find(issued.TimeZone),
            Period = issued is { PeriodStart: { } start, PeriodEnd: { } end } ? (Certificate.Day(start), Certificate.Day(end)) : null,
            Hours = TrainingHours.FromMinutes(issued.TrainingMinutes),
        };
        // What a class asked for is its own: the certificate names the class.
        if (completion.ClassId is not null) return certificate with { Class = completion.ClassName, Term = completion.Term };
        var record = RecordCompletion.Read(completion);
        return certificate with { Chapters = record.Chapters.Count, ChapterPass = record.Rule.ChapterPass * 100, Labs = record.Labs.Count };
    }
}
