using System.Buffers.Text;
using System.Net;
using System.Net.Sockets;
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

    // Not HttpListener: its waits take no cancellation token, so nothing bounds its shutdown.
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource stopped = new();
    private readonly string issuer;
    private readonly ExamClass exam;
    private readonly Task serving;

    public LoadLms(ExamClass exam)
    {
        this.exam = exam;
        listener.Start();
        issuer = $"http://{listener.LocalEndpoint}";
        serving = ServeKeyAsync();
    }

    /// <summary>Registers the LMS and links the class and its learners, as after the first weeks of a term.</summary>
    public async Task SeedAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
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
            Id = Guid.NewGuid(),
            RegistrationId = registration.Id,
            DeploymentId = Deployment,
            ContextId = Course,
            ClassId = exam.ClassId,
            CreatedAt = now,
        };
        database.AddRange(registration, new LtiDeployment { RegistrationId = registration.Id, DeploymentId = Deployment }, course);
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
        string login = $"/lti/login?iss={Uri.EscapeDataString(issuer)}&client_id={ClientId}&login_hint={browser.UserId}";
        return browser.LaunchAsync(login, authorization => Authorize(authorization, browser.UserId), pages, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await stopped.CancelAsync();
        await serving;
        listener.Dispose();
        stopped.Dispose();
        key.Dispose();
    }

    private static string Encode(object json) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(json));

    private KeyValuePair<string, string>[] Authorize(Uri request, Guid user)
    {
        var query = HttpUtility.ParseQueryString(request.Query);
        long now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var claims = new Dictionary<string, object?>
        {
            ["iss"] = issuer,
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

    private async Task ServeKeyAsync()
    {
        var parameters = key.ExportParameters(includePrivateParameters: false);
        var (n, e) = (Base64Url.EncodeToString(parameters.Modulus), Base64Url.EncodeToString(parameters.Exponent));
        var jwk = new { kty = "RSA", kid = "1", n, e };
        byte[] keys = JsonSerializer.SerializeToUtf8Bytes(new { keys = new[] { jwk } });
        string head = $"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: {keys.Length}\r\nConnection: close\r\n\r\n";
        byte[] response = [.. Encoding.ASCII.GetBytes(head), .. keys];
        while (!stopped.IsCancellationRequested)
        {
            try
            {
                using var client = await listener.AcceptTcpClientAsync(stopped.Token);
                using var request = new StreamReader(client.GetStream());
                while (await request.ReadLineAsync(stopped.Token) is { Length: > 0 })
                {
                    // Every request gets the keys. Closing with its headers unread would reset the connection.
                }

                await request.BaseStream.WriteAsync(response, stopped.Token);
            }
            catch (Exception fault) when (fault is IOException or SocketException or OperationCanceledException)
            {
                // The run is over, or the server that asked was killed.
            }
        }
    }
}
