using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Web;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Exams;

/// <summary>As much of an LMS as an LTI 1.3 launch needs: it signs tokens, and serves its public key on loopback.</summary>
internal sealed class LoadLms : IAsyncDisposable
{
    private const string Claim = "https://purl.imsglobal.org/spec/lti/claim/";
    private const string ClientId = "load";
    private const string Deployment = "1";
    private const string Course = "course";

    private readonly RSA key = RSA.Create(2048);
    private readonly JsonServer server;
    private readonly ExamClass exam;

    public LoadLms(ExamClass exam)
    {
        this.exam = exam;
        var parameters = key.ExportParameters(includePrivateParameters: false);
        var (n, e) = (Base64Url.EncodeToString(parameters.Modulus), Base64Url.EncodeToString(parameters.Exponent));
        server = new JsonServer(_ => new { keys = new[] { new { kty = "RSA", kid = "1", n, e } } });
    }

    /// <summary>Adds an LMS with one course, which is linked to a class. The caller saves them.</summary>
    public static (LtiRegistration Registration, LtiCourse Course) AddCourse(DbContext database, string issuer, Guid classId, Guid courseId)
    {
        var now = TimeProvider.System.GetUtcNow();
        var registration = new LtiRegistration
        {
            Id = Guid.NewGuid(),
            Name = "LMS",
            Issuer = issuer,
            ClientId = ClientId,
            AuthorizationUrl = issuer + "/authorize",
            TokenUrl = issuer + "/token",
            KeysUrl = issuer + "/keys",
            SiteOrigins = issuer,
            CreatedAt = now,
        };
        var course = new LtiCourse
        {
            Id = courseId,
            RegistrationId = registration.Id,
            DeploymentId = Deployment,
            ContextId = Course,
            ClassId = classId,
            CreatedAt = now,
        };
        database.AddRange(registration, new LtiDeployment { RegistrationId = registration.Id, DeploymentId = Deployment }, course);
        return (registration, course);
    }

    /// <summary>Registers the LMS and links the class and its learners, as after the first weeks of a term.</summary>
    public async Task SeedAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var (registration, course) = AddCourse(database, server.Origin, exam.ClassId, Guid.NewGuid());
        foreach (var member in await database.EnrolledLearners().AsNoTracking().ToListAsync(cancellationToken))
        {
            var user = member.UserId!.Value;
            string subject = user.ToString();
            database.Add(new LtiMember { CourseId = course.Id, Subject = subject, MemberId = member.Id, IsLearner = true });
            database.Add(new IdentityUserLogin<Guid> { LoginProvider = registration.LoginProvider, ProviderKey = subject, UserId = user });
        }

        await database.SaveChangesAsync(cancellationToken);
    }

    /// <summary>A click on the exam's link in the LMS, which opens in a window of its own.</summary>
    public Task<Page> LaunchAsync(SiteBrowser browser, Latencies pages, CancellationToken cancellationToken)
    {
        string login = $"/lti/login?iss={Uri.EscapeDataString(server.Origin)}&client_id={ClientId}&login_hint={browser.UserId}";
        return browser.LaunchAsync(login, authorization => Authorize(authorization, browser.UserId), pages, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        key.Dispose();
    }

    private static string Encode(object json) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(json));

    private KeyValuePair<string, string>[] Authorize(Uri request, Guid user)
    {
        var query = HttpUtility.ParseQueryString(request.Query);
        long now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var claims = new Dictionary<string, object?>
        {
            ["iss"] = server.Origin,
            ["aud"] = ClientId,
            ["sub"] = user,
            ["nonce"] = query["nonce"],
            ["iat"] = now,
            ["exp"] = now + 300,
            [Claim + "version"] = "1.3.0",
            [Claim + "message_type"] = "LtiResourceLinkRequest",
            [Claim + "deployment_id"] = Deployment,
            [Claim + "roles"] = (string[])["http://purl.imsglobal.org/vocab/lis/v2/membership#Learner"],
            [Claim + "context"] = new { id = Course },
            [Claim + "resource_link"] = new { id = "exam" },
            [Claim + "custom"] = new { kq_assignment = exam.ExamId },
        };
        string unsigned = $"{Encode(new { alg = "RS256", typ = "JWT", kid = "1" })}.{Encode(claims)}";
        byte[] signature;
        lock (key) signature = key.SignData(Encoding.ASCII.GetBytes(unsigned), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        return [new("id_token", $"{unsigned}.{Base64Url.EncodeToString(signature)}"), new("state", query["state"]!)];
    }
}
