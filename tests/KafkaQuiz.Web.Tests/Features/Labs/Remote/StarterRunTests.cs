using System.Diagnostics;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Labs.Remote;

/// <summary>A downloaded starter, run as a process with nothing but its own tunnel. <c>eng/test-starters.sh</c> runs all four.</summary>
[Trait("Category", "External")]
public sealed class StarterRunTests(RemoteSite site) : IClassFixture<RemoteSite>, IDisposable
{
    private const string Lab = "keep-order";

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-download-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Project => Path.Combine(_folder, $"{Lab}-python");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_starter_prints_its_counter_example_and_the_fixed_program_passes_and_reveals_the_model_solution()
    {
        var work = await DownloadAsync();

        await AssertRunAsync(1, "stored before the retry", "<-- violated here", "your score is at most 8%", "FAILED: 0.32 of 4 points");
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.NotNull(work.Browser.Page.QuerySelector("[data-run-failed]"));
        Assert.DoesNotContain("rounds were completed", work.Browser.Text, StringComparison.Ordinal);
        Assert.Null(work.Browser.Page.QuerySelector("#solution"));

        string solution = StarterProject.FindSolution(Repository.Root, TestSite.RealCourse.Lab(Lab)!, "python")!;
        File.Copy(solution, Path.Combine(Project, "app.py"), overwrite: true);
        await AssertRunAsync(0, "PASSED: 4 of 4 points", "#solution");
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.Null(work.Browser.Page.QuerySelector("[data-run-failed]"));
        Assert.Contains("idempotence", work.Browser.Page.QuerySelector("[data-solution=python]")!.TextContent, StringComparison.Ordinal);
        Assert.All(
            StarterProject.Languages.Keys,
            language => Assert.NotNull(work.Browser.Page.QuerySelector($"[data-solution={language}] .code-keyword")));
    }

    [Fact]
    public async Task A_password_opens_only_its_own_lab_and_a_renewed_file_works_again()
    {
        var work = await DownloadAsync();
        var other = await PracticeSession.StartAsync(site.Site, "at-least-once", work.Browser);
        await File.WriteAllTextAsync(Path.Combine(Project, "app.py"), "import lab\n", Cancel);

        await EditTunnelFileAsync($"{work.Session:N}", $"{other.Session:N}");
        await AssertRunAsync(2, "The credential has expired");

        using var renewed = await work.Browser.CallAsync(HttpMethod.Get, $"{work.Path}/starter/credential");
        await File.WriteAllTextAsync(Path.Combine(Project, "tunnel.properties"), await renewed.Content.ReadAsStringAsync(Cancel), Cancel);
        await AssertRunAsync(2, "A new run is ready", "neither joined the group nor wrote a result");
    }

    [Fact]
    public async Task A_starter_says_that_the_server_cannot_be_reached()
    {
        await DownloadAsync();
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

        await EditTunnelFileAsync(site.Address.Authority, $"{closed.LocalEndPoint}");

        await AssertRunAsync(2, "Cannot reach the lab's server");
    }

    [Fact]
    public async Task A_token_that_only_reads_gets_a_starter_without_a_password()
    {
        var browser = site.Browser();
        await browser.SignUpAsync();
        var work = await PracticeSession.StartAsync(site.Site, Lab, browser);
        string[] scopes = ["read"];
        using var created = await browser.CallAsync(HttpMethod.Post, "/api/v1/me/tokens", new { name = "reader", scopes });
        string? token = (await created.Content.ReadFromJsonAsync<JsonElement>(Cancel)).GetProperty("token").GetString();
        using var http = new HttpClient { BaseAddress = site.Address, Timeout = Patience.Limit };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token);

        var address = new Uri($"/api/v1/lab-sessions/{work.Session}/starter?language=java", UriKind.Relative);
        await using var zip = new ZipArchive(new MemoryStream(await http.GetByteArrayAsync(address, Cancel)));

        Assert.Contains(zip.Entries, entry => entry.Name == "App.java");
        Assert.DoesNotContain(zip.Entries, entry => entry.Name == StarterProject.TunnelFile);
    }

    [Fact]
    public void An_exam_never_shows_the_model_solution()
    {
        var lab = TestSite.RealCourse.Lab(Lab)!.For(1);
        var practice = new LabRun(new LabSession { LabId = Lab, LabHash = "" }, lab);
        var exam = practice with { Exam = new LabExam(default, IsRunning: false, IsRestricted: false) };
        var done = new TaskVerdict("in-order", TaskState.Done, 3, 3, null!, null, null, [], null);
        var passed = new LabVerdict(default, null, [done], 3, 3);

        Assert.True(ModelSolution.IsShown(practice, passed));
        Assert.False(ModelSolution.IsShown(exam, passed));
    }

    [Fact]
    public async Task At_least_once_is_listed_before_the_labs_that_build_on_it()
    {
        using var response = await site.Browser().CallAsync(HttpMethod.Get, "/labs");
        string page = await response.Content.ReadAsStringAsync(Cancel);

        var consumerLabs = TestSite.RealCourse.LabsOfKind(LabKind.Program).Where(lab => lab.For(1).Program!.Group is not null);
        Assert.Equal("at-least-once", consumerLabs.MinBy(lab => page.IndexOf($"/labs/{lab.Id}\"", StringComparison.Ordinal))!.Id);
    }

    private async Task<PracticeSession> DownloadAsync()
    {
        Assert.SkipUnless(Directory.Exists("/usr/lib/python3/dist-packages/confluent_kafka"), "python3-confluent-kafka is not installed");
        var work = await PracticeSession.StartAsync(site.Site, Lab, site.Browser());
        using var download = await work.Browser.CallAsync(HttpMethod.Get, $"{work.Path}/starter?language=python");
        await ZipFile.ExtractToDirectoryAsync(await download.Content.ReadAsStreamAsync(Cancel), _folder, Cancel);
        Assert.Contains(StarterProject.TunnelFile, await File.ReadAllLinesAsync(Path.Combine(Project, ".gitignore"), Cancel));

        // It names the cluster's local ports, which a learner's computer cannot reach.
        File.Delete(Path.Combine(Project, "client.properties"));
        return work;
    }

    private async Task EditTunnelFileAsync(string text, string replacement)
    {
        string file = Path.Combine(Project, StarterProject.TunnelFile);
        string settings = await File.ReadAllTextAsync(file, Cancel);
        await File.WriteAllTextAsync(file, settings.Replace(text, replacement, StringComparison.Ordinal), Cancel);
    }

    private async Task AssertRunAsync(int exitCode, params string[] texts)
    {
        var start = new ProcessStartInfo("/usr/bin/python3", [Path.Combine(Project, "run.py")])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            var reading = Task.WhenAll(process.StandardOutput.ReadToEndAsync(Cancel), process.StandardError.ReadToEndAsync(Cancel));
            await process.WaitForExitAsync(Cancel).WaitAsync(Patience.Limit, Cancel);
            string printed = string.Concat(await reading);
            bool hasTexts = texts.All(text => printed.Contains(text, StringComparison.Ordinal));
            Assert.True(process.ExitCode == exitCode && hasTexts, $"Exit code {process.ExitCode}:\n{printed}");
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }
}
