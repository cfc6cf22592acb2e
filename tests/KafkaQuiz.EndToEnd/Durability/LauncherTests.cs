using System.Diagnostics;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

public sealed class LauncherTests : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("kafkaquiz-home-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task A_second_start_leads_to_the_running_site_and_a_start_after_a_kill_keeps_its_port()
    {
        var address = new Uri($"http://localhost:{ServerProcess.FreePort()}");
        await using var first = await ServerProcess.StartAsync(Start("--listen", $"{address.Port}"), address, Token);

        var (code, output) = await RunAsync();
        Assert.Equal(0, code);
        string link = output.Split("Open this in a browser: ")[1].Trim();
        Assert.StartsWith($"{address}administrator/", link, StringComparison.Ordinal);
        await Patience.UntilAsync(() => first.Output.Contains(link, StringComparison.Ordinal), "the first start prints the same link");

        (code, output) = await RunAsync("--classroom");
        Assert.Equal(1, code);
        Assert.Contains("not in classroom mode", output, StringComparison.Ordinal);

        await first.KillAsync();
        await using var restarted = await ServerProcess.StartAsync(Start(), address, Token);
        await Patience.UntilAsync(() => restarted.Output.Contains("KafkaQuiz is running", StringComparison.Ordinal), "it has started");
        Assert.Equal(0, await restarted.StopAsync(Token));
        Assert.Single(Directory.GetFiles(_home, "kafkaquiz.db", SearchOption.AllDirectories));
    }

    private async Task<(int Code, string Output)> RunAsync(params string[] options)
    {
        using var process = Process.Start(Start(options))!;
        try
        {
            await process.WaitForExitAsync(Token).WaitAsync(Patience.Limit, Token);
            return (process.ExitCode, await process.StandardOutput.ReadToEndAsync(Token) + await process.StandardError.ReadToEndAsync(Token));
        }
        finally
        {
            process.Kill();
        }
    }

    private ProcessStartInfo Start(params string[] options)
    {
        var start = new ProcessStartInfo("dotnet", [Repository.CliDll, "--lang", "en", "start", "--no-browser", .. options])
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        // Only Linux lets a variable move the profile, and a test must never use the developer's own.
        start.Environment[OperatingSystem.IsLinux() ? "XDG_DATA_HOME" : "KAFKAQUIZ_DATA"] = _home;
        return start;
    }
}
