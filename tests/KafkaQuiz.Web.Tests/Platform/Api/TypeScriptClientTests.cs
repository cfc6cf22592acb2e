using System.Diagnostics;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Api;

/// <summary>Generates a client with openapi-typescript, compiles <c>TypeScriptClient/term.ts</c> against it in strict mode and runs it.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class TypeScriptClientTests : IDisposable
{
    private static readonly string Packages = Path.Combine(
        Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } cache
            ? cache
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache"),
        "kafkaquiz", "api-client", "node_modules");

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-api-client-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_small_term_runs_through_a_generated_client()
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        Assert.SkipUnless(path.Split(Path.PathSeparator).Any(folder => File.Exists(Path.Combine(folder, "node"))), "Node.js is not on the PATH");
        Assert.SkipUnless(Directory.Exists(Packages), "The TypeScript client generator is not installed: run eng/test-tools.sh once");
        using var site = new TestSite().With("KAFKAQUIZ_LISTEN", "http://127.0.0.1:0");
        site.UseKestrel();
        site.StartServer();
        var server = site.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First();
        foreach (var file in Directory.GetFiles(Path.Combine(Repository.Root, "tests/KafkaQuiz.Web.Tests/Platform/Api/TypeScriptClient")))
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        Directory.CreateSymbolicLink(Path.Combine(_folder, "node_modules"), Packages);
        var instructor = await CreateTokenAsync(site, server, Roles.Instructor, "read", "write", "admin");
        var learner = await CreateTokenAsync(site, server, Roles.Learner, "read", "write");
        await File.WriteAllTextAsync(Path.Combine(_folder, "settings.json"), JsonSerializer.Serialize(new { server, instructor, learner }), Token);

        await RunNodeAsync("node_modules/openapi-typescript/bin/cli.js", server + "/openapi/v1.json", "--output", "api.d.ts");
        await RunNodeAsync("node_modules/typescript/bin/tsc");
        var printed = await RunNodeAsync("term.js");

        var expected = await File.ReadAllTextAsync(Path.Combine(_folder, "term.expected.txt"), Token);
        Assert.Equal(expected, printed, ignoreLineEndingDifferences: true);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static async Task<string> CreateTokenAsync(TestSite site, string server, string role, params string[] scopes)
    {
        var browser = new TestBrowser(site, "en", server);
        await ClassPeople.AccountAsync(site, browser, role);
        using var answer = await browser.CallAsync(HttpMethod.Post, "/api/v1/me/tokens", new { name = "client", scopes, days = 30 });
        answer.EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("token").GetString()!;
    }

    private async Task<string> RunNodeAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("node", arguments)
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(Token);
            var errors = await process.StandardError.ReadToEndAsync(Token);
            await process.WaitForExitAsync(Token);
            Assert.True(process.ExitCode == 0, $"node {arguments[0]} failed:\n{await output}{errors}");
            return await output;
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }
}
