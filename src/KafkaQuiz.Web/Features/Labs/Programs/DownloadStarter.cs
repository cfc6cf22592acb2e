using System.IO.Compression;
using System.Text;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Api;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The starter project of a programming lab as a ZIP file. It holds a password for this session only, and no solution.</summary>
internal sealed class DownloadStarter(LabSessions sessions, PracticeBenches benches, DescribeConnection connection, Settings settings)
{
    public const string MediaType = "application/zip";

    /// <returns>Null if the learner has no such session, or its lab has no starter in the language.</returns>
    public async Task<(string Name, byte[] Zip)?> HandleAsync(HttpContext http, Guid sessionId, string? language, CancellationToken cancel)
    {
        var run = await sessions.FindAsync(http.User.UserId(), sessionId, cancel);
        if (language is null || run is not { Lab.Program: not null }) return null;

        // These addresses work on the server's own computer. A starter uses them only if it has no tunnel.
        var bench = await benches.FindAsync(sessionId, makesRoom: false, cancel);
        string servers = (bench is null ? null : await bench.ServersAsync()) ?? StarterProject.DefaultServers;
        if (StarterProject.Read(settings.Content, run.Lab, language, servers) is not { } project) return null;
        var files = project.ToList();
        if (WriteTunnelFile(http, run) is { } tunnel) files.Add(new(StarterProject.TunnelFile, tunnel));

        string folder = $"{run.Lab.Definition.Id}-{language}";
        using var buffer = new MemoryStream();
        await using (var archive = new ZipArchive(buffer, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, bytes) in files)
            {
                await using var entry = await archive.CreateEntry($"{folder}/{name}").OpenAsync(cancel);
                await entry.WriteAsync(bytes, cancel);
            }
        }
        return ($"{folder}.zip", buffer.ToArray());
    }

    /// <summary>Only <see cref="StarterProject.TunnelFile"/>, for a project whose password has expired.</summary>
    /// <returns>Null if the learner has no such session of a programming lab.</returns>
    public async Task<byte[]?> RenewAsync(HttpContext http, Guid sessionId, CancellationToken cancel) =>
        await sessions.FindAsync(http.User.UserId(), sessionId, cancel) is { Lab.Program: not null } run
            ? WriteTunnelFile(http, run)
            : null;

    private byte[]? WriteTunnelFile(HttpContext http, LabRun run)
    {
        // The password can change the cluster, so a token that may only read does not get it.
        var scopes = http.User.FindAll(TokenAuthentication.ScopeClaim).Select(claim => claim.Value).ToList();
        if (scopes.Count > 0 && !scopes.Contains(TokenScope.Write)) return null;
        if (connection.Handle(run, http.Request) is not { } details) return null;

        http.Response.Headers.CacheControl = "no-store";
        string page = PublicAddress.Of(settings, http.Request, LabPages.Address(run.Session.LabId));
        return Encoding.UTF8.GetBytes(StarterSettings.Write(details, page));
    }
}
