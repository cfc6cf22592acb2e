using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Credentials.Status;

namespace KafkaQuiz.Credentials.Badges;

/// <summary>
/// A certificate as an Open Badges 3.0 credential (AchievementCredential), which wallets and profiles take. It says what the certificate says
/// and nothing more: no address, no results.
/// </summary>
public static class CourseBadge
{
    /// <summary>
    /// How new badges are written. What was issued never changes, however often it is downloaded: whatever is written in another way needs another form.
    /// </summary>
    public const int CurrentForm = 1;

    // Readers show the picture in a small square; as part of the badge it needs no request that would tell the site who looks.
    private const string FirstPicture =
        """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 28 28"><rect width="28" height="28" rx="7" fill="#3142d6"/><g transform="translate(3.5 3.5) scale(.75)"><path fill="#fff" d="M3 5h9v5H3zM3 11.5h15v5H3zM3 18h6v5H3z"/><path fill="none" stroke="#fff" stroke-width="2.6" stroke-linecap="round" stroke-linejoin="round" d="M13.5 20.5l3.5 3 7.5-9"/></g></svg>""";

    // The icon of the site, 192 pixels wide. Wallets on phones draw no SVG.
    private static readonly string picture = ReadPicture();

    /// <summary>The credential without a proof.</summary>
    /// <param name="certificate">What it says.</param>
    /// <param name="did">The issuer, from <see cref="WebDid"/>.</param>
    /// <param name="site">Address of the site, <c>https://quiz.example.com</c>.</param>
    /// <param name="address">Where anybody can check the certificate.</param>
    /// <param name="status">Where revocation is told.</param>
    public static JsonObject Of(Certificate certificate, string did, string site, string address, StatusEntry status)
    {
        var pass = certificate.ChapterPass.ToString("0.##", CultureInfo.InvariantCulture);
        var criteria = certificate.Class is not null
            ? $"수업 '{certificate.ClassAndTerm}'에서 정한 수료 조건을 모두 채웠습니다.\n\nMet all requirements of the class '{certificate.ClassAndTerm}'."
            : $"{certificate.Chapters}개 장의 퀴즈를 각각 {pass}% 이상 맞히고, 클러스터에서 채점되는 필수 실습 {certificate.Labs}개를 마쳤습니다.\n\n"
            + $"Passed the quizzes of {certificate.Chapters} chapters with {pass}% or more each, and completed {certificate.Labs} required labs that are graded on a cluster.";
        var badge = new JsonObject
        {
            ["@context"] = Contexts.Of(Contexts.Credentials, Contexts.OpenBadges),
            ["id"] = address,
            ["type"] = new JsonArray("VerifiableCredential", "AchievementCredential"),
            ["name"] = certificate.CourseEn,
            ["issuer"] = new JsonObject { ["id"] = did, ["type"] = new JsonArray("Profile"), ["name"] = certificate.Issuer, ["url"] = site },
            ["validFrom"] = Instant.Text(certificate.BadgeIssuedAt),
            ["awardedDate"] = Instant.Text(certificate.CompletedAt),
            ["credentialSubject"] = new JsonObject
            {
                // Of this certificate alone: two certificates of one person cannot be told to be one person's.
                ["id"] = Urn(certificate.Number),
                ["type"] = new JsonArray("AchievementSubject"),
                ["identifier"] = new JsonArray(new JsonObject
                {
                    ["type"] = "IdentityObject",
                    ["identityType"] = "name",
                    ["identityHash"] = certificate.Name,
                    ["hashed"] = false,
                }),
                ["licenseNumber"] = certificate.Number,
                ["achievement"] = new JsonObject
                {
                    // The same for all who met the same criteria.
                    ["id"] = Urn($"{did}\n{certificate.CourseEn}\n{criteria}"),
                    ["type"] = new JsonArray("Achievement"),
                    ["achievementType"] = "CertificateOfCompletion",
                    ["name"] = $"{certificate.CourseKo} · {certificate.CourseEn}",
                    ["description"] = certificate.Class is not null
                        ? $"수업 '{certificate.ClassAndTerm}'에서 {certificate.CourseKo} 과정을 수료했습니다. Completed the course {certificate.CourseEn} in the class '{certificate.ClassAndTerm}'."
                        : $"{certificate.CourseKo} 과정을 모두 마쳤습니다. Completed the whole course {certificate.CourseEn}.",
                    ["criteria"] = new JsonObject { ["narrative"] = criteria },
                    ["image"] = new JsonObject
                    {
                        ["id"] = certificate.BadgeForm == 0 ? "data:image/svg+xml;base64," + Convert.ToBase64String(Encoding.UTF8.GetBytes(FirstPicture)) : picture,
                        ["type"] = "Image",
                    },
                },
            },
            ["credentialStatus"] = status.ToJson(),
        };
        if (certificate.ValidUntil is { } until) badge["validUntil"] = Instant.Text(until);
        return badge;
    }

    /// <summary>The badge as it is handed out, with its proof.</summary>
    /// <param name="certificate">What it says.</param>
    /// <param name="badge">What <see cref="Of"/> made of it.</param>
    /// <param name="key">Signs it.</param>
    /// <param name="did">The issuer.</param>
    public static JsonObject Sign(Certificate certificate, JsonObject badge, IssuerKey key, string did)
    {
        var signed = DataIntegrity.Sign(badge, key, did, certificate.BadgeIssuedAt);
        // To readers of plain JSON, whatever there may be several of is a list: so says the published schema.
        if (certificate.BadgeForm > 0) signed["proof"] = new JsonArray(signed["proof"]!.DeepClone());
        return signed;
    }

    private static string ReadPicture()
    {
        using var file = typeof(CourseBadge).Assembly.GetManifestResourceStream("badge.png")!;
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return "data:image/png;base64," + Convert.ToBase64String(bytes);
    }

    /// <summary>An identifier that follows from a text and tells nothing of it (a UUID of version 8, RFC 9562).</summary>
    private static string Urn(string of)
    {
        var bytes = SHA256.HashData(Encoding.UTF8.GetBytes(of))[..16];
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x80);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return $"urn:uuid:{new Guid(bytes, bigEndian: true)}";
    }
}
