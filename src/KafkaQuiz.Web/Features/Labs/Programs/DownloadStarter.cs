using System.IO.Compression;
using System.Text;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The starter project of a lab as a ZIP file. It holds a password for this session only, and no solution.</summary>
internal sealed class DownloadStarter(LabSessions sessions, PracticeBenches benches, DescribeConnection connection, Settings settings)
{
    public const string MediaType = "application/zip";

    /// <returns>Null if the learner has no such session, or its lab has no starter in the language.</returns>
    public async Task<(string Name, byte[] Zip)?> HandleAsync(HttpContext http, Guid sessionId, string? language, CancellationToken cancel)
    {
        var run = await sessions.FindAsync(http.User.UserId(), sessionId, cancel);
        language ??= run?.Lab.Download?.Starter;
        if (language is null || run is null) return null;

        string servers = await FindServersAsync(run, cancel);
        var project = language == run.Lab.Download?.Starter
            ? StarterProject.ReadDownload(settings.Content, run.Lab, servers)
            : StarterProject.Read(settings.Content, run.Lab, language, servers);
        if (project is null) return null;
        var files = project.ToDictionary();
        if (WriteCredential(http, run) is { } credential) files[credential.Name] = credential.Bytes;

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

    /// <summary>Only the file with the password, for a project in which that has expired.</summary>
    /// <returns>Null if the learner has no such session of a lab with a starter.</returns>
    public async Task<(string Name, byte[] Bytes)?> RenewAsync(HttpContext http, Guid sessionId, CancellationToken cancel)
    {
        var run = await sessions.FindAsync(http.User.UserId(), sessionId, cancel);
        return run is { Lab.Program: not null } or { Lab.Download: not null } ? WriteCredential(http, run) : null;
    }

    private async Task<string> FindServersAsync(LabRun run, CancellationToken cancel)
    {
        if (!run.Cluster.IsHosted && run.Lab.Download is not null) return run.Servers;

        // These addresses work on the server's own computer. A starter uses them only if it has no tunnel.
        var bench = await benches.FindAsync(run.Session.Id, makesRoom: false, cancel);
        return (bench is null ? null : await bench.ServersAsync()) ?? StarterProject.DefaultServers;
    }

    private (string Name, byte[] Bytes)? WriteCredential(HttpContext http, LabRun run)
    {
        // The password can change the cluster, so a token that may only read does not get it.
        var scopes = http.User.FindAll(TokenAuthentication.ScopeClaim).Select(claim => claim.Value).ToList();
        if (scopes.Count > 0 && !scopes.Contains(TokenScope.Write)) return null;
        if (connection.Handle(run, http.Request) is not { } details) return null;

        http.Response.Headers.CacheControl = "no-store";
        string page = PublicAddress.Of(settings, http.Request, LabPages.Address(run.Session.LabId));
        string text = run.Lab.Download is { HasTunnelProgram: true }
            ? RelayProgram.Create(details.TunnelUrl, details.Password, Platform.Languages.Language.Current, RelayPurpose.PracticeCluster)
            : StarterSettings.Write(details, page);
        return (run.Lab.Download?.CredentialFile ?? StarterProject.TunnelFile, Encoding.UTF8.GetBytes(text));
    }
}
